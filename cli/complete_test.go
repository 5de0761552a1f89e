package cli

import (
	"strings"
	"testing"

	"seedbed.example/internal/teach/bundled"
)

// invoke runs the command in this process, and returns what it prints to both outputs.
func invoke(t *testing.T, code int, args ...string) string {
	t.Helper()
	var out strings.Builder
	if got := execute(t.Context(), bundled.All(), args, &out, &out); got != code {
		t.Errorf("%q: exit code %d, want %d:\n%s", args, got, code, &out)
	}
	return out.String()
}

func TestCompletion(t *testing.T) {
	// The last word tells the shell what else to do.
	const files, done, noSpace, directories = ":0", " :4", " :6", ":16"
	for line, want := range map[string]string{
		"comp":                                 "compare completion" + done,
		"hunt ra":                              "raft" + done,
		"hunt raft ":                           done,
		"view pax":                             "paxos" + done,
		"view repros/":                         files,
		"replay ":                              files,
		"list mo":                              "models" + done,
		"hunt raft --mistake raft.staleL":      "raft.staleLeaderRead" + done,
		"view raft --mistake=raft.staleL":      "raft.staleLeaderRead" + done,
		"hunt paxos --mistake raft":            done,
		"zoo --mistake raft.staleL":            "raft.staleLeaderRead" + done,
		"run raft --faults cha":                "chaos" + done,
		"run raft --faults plans/":             files,
		"run raft --set memb":                  "membership=" + noSpace,
		"run paxos --set memb":                 noSpace,
		"run raft --set node":                  "nodes=" + noSpace,
		"hunt raft --strategy exh":             "exhaustive" + done,
		"hunt raft --repros ":                  directories,
		"hunt raft --seeds ":                   done,
		"run raft --html ":                     files,
		"check ":                               files,
		"check x --model cas":                  "cas-register" + done,
		"check x --level strict":               "strict-serializable" + done,
		"check x --input jepsen":               "jepsen-log jepsen-edn jepsen-json" + done,
		"list --format ":                       "text json" + done,
		"learn check pro":                      "promise protocol" + done,
		"compare pac":                          "pacelc" + done,
		"compare pacelc --design primarybacku": "primarybackup/",
	} {
		output := invoke(t, exitHolds, append([]string{"__completeNoDesc"}, strings.Split(line, " ")...)...)
		output, _, _ = strings.Cut(output, "Completion ended")
		if got := strings.Join(strings.Fields(output), " "); !strings.HasPrefix(got, strings.TrimSpace(want)) {
			t.Errorf("%q: got %q, want %q", line, got, want)
		}
	}
}
