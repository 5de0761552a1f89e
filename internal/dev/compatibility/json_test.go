//go:build slow

package compatibility_test

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"seedbed.example/internal/dev/compatibility"
)

// outputs has commands that together bring out the fields that are left out when empty.
// $FROZEN is the directory of the first release's files; a path below "file" cannot be written.
var outputs = []string{
	"list",
	"list raft",
	"list scenarios", "list mistakes", "list strategies", "list profiles",
	"list faults", "list checkers", "list models", "list levels",
	"run rafft",
	"run raft $SMALL",
	"run raft $SMALL $BUG --seed 1244 --explain --html file/run.html",
	"run undecided --faults calm",
	"view raft $SMALL $BUG --seed 1244 --explain --html run.html",
	"hunt raft $SMALL --seeds 2 --strategy pct",
	"hunt raft $SMALL --seeds 2 --strategy guided",
	"hunt failing --faults calm --set operations=2",
	"hunt raft $SMALL $BUG --from 1244 --seeds 1 --shrink=false --repros file/repros",
	"hunt raft $SMALL $BUG --from 1244 --seeds 1 --resume state",
	"hunt raft $SMALL $BUG --from 1244 --seeds 2 --resume state --shrink=false",
	"hunt raft $SMALL $BUG --from 1243 --seeds 3 --ignore linearizability",
	"hunt failing --corpus repros --shrink=false",
	"hunt failing --faults calm --set operations=2 --seeds 30 --keep-going",
	"hunt undecided --faults calm --seeds 2",
	"replay $FROZEN/repros/raft.sessionNotInSnapshot.repro.json --explain --html file/run.html",
	"replay $FROZEN/repros/raft.ackBeforeFsync.repro.json --explain",
	"replay edited.repro.json",
	"replay tests/testdata/seedbed/TestSaved/saved.repro.json",
	"shrink $FROZEN/repros/raft.sessionNotInSnapshot.repro.json --runs 20",
	"check $FROZEN/histories/raft.violated.jsonl --html file/history.html",
	"check $FROZEN/histories/transaction.holds.jsonl",
	"doctor raft $SMALL $BUG --seeds 1",
	"doctor changing --faults calm --seeds 1",
	"doctor ./threads --seeds 1",
	"doctor ./failing --seeds 1",
	"doctor ./missing",
	"vet ./node",
	"version",
	"hunt failing --strategy sweep --set operations=2 --shrink=false",
	"maelstrom test -w broadcast --bin $FROZEN/../723366e1/maelstrom/node --node-count 2 --time-limit 1 --seeds 1",
	"zoo --mistake raft.quorumOffByOne --starts 1 --shrinks 1 --correct 1",
	"zoo --mistake raft.commitOldTerm --starts 1 --limit 1ms --correct 1",
	"compare balancing", "compare breaker", "compare bulkhead", "compare cap",
	"compare commit", "compare compaction", "compare cost", "compare deadlines",
	"compare delivery", "compare herd", "compare identity", "compare isolation",
	"compare migration", "compare objectives", "compare pacelc --design quorum/r1",
	"compare retries", "compare rollout", "compare sharding",
}

// These are the fields that --format json really prints. A test of internal/dev/reference compares all that its types
// declare, and the commands of a fleet are tested in its module.
func TestJSONFieldsRemain(t *testing.T) {
	released := compatibility.Unpack(t, root, "") + "/ebdbc4f"
	dir := learnerModule(t)
	if err := os.CopyFS(dir, os.DirFS("testdata/inputs")); err != nil {
		t.Fatal(err)
	}
	// With a fault and a choice that the run does not use.
	write(t, filepath.Join(dir, "edited.repro.json"), strings.NewReplacer(
		`"plan": [`, `"plan": [{"at":"0s","fault":"loss","rate":"1%","kinds":["TimeoutNow"]},`,
		`"overrides": [`, `"overrides": [{"domain":"rand","subject":"nobody","index":0,"value":1},`,
	).Replace(string(read(t, released+"/repros/raft.ackBeforeFsync.repro.json"))))
	expand := strings.NewReplacer(
		"$SMALL", "--faults plan.json --nodes 3 --set clients=2 --set operations=20 --set span=1s",
		"$BUG", "--mistake raft.staleLeaderRead",
	)
	var facts []string
	for _, command := range outputs {
		args := strings.Fields(expand.Replace(command))
		for i := range args {
			args[i] = strings.Replace(args[i], "$FROZEN", released, 1)
		}
		name := args[0]
		if name == "list" || name == "compare" { // the argument decides what they print
			name = strings.Join(args[:min(2, len(args))], " ")
		}
		if name == "maelstrom" && !hasPrograms {
			for _, fact := range compatibility.Promised(t, root, "json.txt") {
				if strings.HasPrefix(fact, name+" ") {
					facts = append(facts, fact) // not compared here
				}
			}
			continue
		}
		c := exec.CommandContext(t.Context(), "seedbed", append(args, "--format", "json")...)
		c.Dir = dir
		out, err := c.Output() // the exit code is the verdict, and a wrong one may be corrected
		if exit := new(exec.ExitError); err != nil && !errors.As(err, &exit) {
			t.Fatal(err)
		} else if c.ProcessState.ExitCode() == 2 {
			t.Logf("%s: %s", command, exit.Stderr)
		}
		facts = append(facts, compatibility.Fields(t, name, string(out))...)
	}
	compatibility.Offers(t, root, "json.txt", facts)
}
