package compatibility_test

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/dev/compatibility"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/builtin"
)

// compareNames compares what users write after commands and flags, and in plans.
func compareNames(t *testing.T, file string) {
	type parameter struct {
		ID, Default string
		OneOf       []string
	}
	type listed struct {
		ID, Scenario string
		Parameters   []parameter
	}
	out, _ := seedbed(t, ".", 0, "list", "--format", "json")
	var facts []string
	for section, all := range unmarshal[map[string][]listed](t, out) {
		for _, l := range all {
			if section == "scenarios" && !slices.ContainsFunc(builtin.All(), func(s *scenarios.Scenario) bool {
				return s.ID == l.ID
			}) {
				continue
			}
			name := strings.Join(strings.Fields(section+" "+l.Scenario+" "+l.ID), " ")
			facts = append(facts, name)
			for _, p := range l.Parameters {
				facts = append(facts, fmt.Sprintf("%s: %s, default %q", name, p.ID, p.Default))
				for _, value := range p.OneOf {
					facts = append(facts, fmt.Sprintf("%s: %s=%s", name, p.ID, value))
				}
			}
		}
	}
	compatibility.Offers(t, file, facts)
}

// outputs has commands that together bring out the fields that are left out when empty.
// $FROZEN is the directory of the release's files; a path below "file" cannot be written.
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
	"zoo --mistake " + slow.Or("outbox.dualWrite", "raft.quorumOffByOne") + " --starts 1 --shrinks 1 --correct 1",
	"zoo --mistake raft.commitOldTerm --starts 1 --limit 1ms --correct 1",
	"compare balancing", "compare breaker", "compare bulkhead", "compare cap",
	"compare commit", "compare compaction", "compare cost", "compare deadlines",
	"compare delivery", "compare herd", "compare identity", "compare isolation",
	"compare migration", "compare objectives", "compare pacelc --design quorum/r1",
	"compare retries", "compare rollout", "compare sharding",
}

// long are the commands that run only with the tag "slow".
var long = []string{
	// They print the type that "compare breaker" does.
	"compare balancing", "compare cost", "compare herd", "compare retries", "compare rollout",
	// The tests of package compare check their fields.
	"compare compaction", "compare delivery", "compare isolation", "compare sharding",
}

// compareJSON compares the fields of --format json. The commands of a fleet are tested in its module.
func compareJSON(t *testing.T, file string) {
	released, err := filepath.Abs(filepath.Dir(filepath.Dir(file)))
	if err != nil {
		t.Fatal(err)
	}
	dir := learnerModule(t)
	if err := os.CopyFS(dir, os.DirFS("testdata/inputs")); err != nil {
		t.Fatal(err)
	}
	// With a fault and a choice that the run does not use.
	write(t, filepath.Join(dir, "edited.repro.json"), strings.NewReplacer(
		`"plan": [`, `"plan": [{"at":"0s","fault":"loss","rate":"1%","kinds":["TimeoutNow"]},`,
		`"overrides": [`, `"overrides": [{"domain":"rand","subject":"nobody","index":0,"value":1},`,
	).Replace(string(read(t, released+"/repros/raft.sessionNotInSnapshot.repro.json"))))
	expand := strings.NewReplacer(
		"$SMALL", "--faults plan.json --nodes 3 --set clients=2 --set operations=20 --set span=1s",
		"$BUG", "--mistake raft.staleLeaderRead",
	)
	var facts []string
	for _, command := range outputs {
		if slices.Contains(long, command) && !slow.Enabled {
			text := regexp.MustCompile("(?m)^"+command+" .*\n").ReplaceAllString(string(read(t, file)), "")
			file = filepath.Join(t.TempDir(), "json.txt")
			write(t, file, text)
			continue
		}
		args := strings.Fields(expand.Replace(command))
		for i := range args {
			args[i] = strings.Replace(args[i], "$FROZEN", released, 1)
		}
		name := args[0]
		if name == "list" || name == "compare" { // the argument decides what they print
			name = strings.Join(args[:min(2, len(args))], " ")
		}
		c := exec.CommandContext(t.Context(), "seedbed", append(args, "--format", "json")...)
		c.Dir = dir
		if command == "doctor ./threads --seeds 1" && !slow.Enabled { // it runs go test ten times: link only once
			c.Env = append(os.Environ(), "GOFLAGS=-o=threads.test")
		}
		out, err := c.Output() // the exit code is the verdict, and a wrong one may be corrected
		if exit := new(exec.ExitError); err != nil && !errors.As(err, &exit) {
			t.Fatal(err)
		} else if c.ProcessState.ExitCode() == 2 {
			t.Logf("%s: %s", command, exit.Stderr)
		}
		facts = append(facts, compatibility.Fields(t, name, string(out))...)
	}
	compatibility.Offers(t, file, facts)
}
