package compatibility_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/compatibility"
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

// outputs has commands and their exit codes. Together they bring out the fields that are left out when empty.
// $FROZEN is the directory of the release's files; a path below "file" cannot be written.
var outputs = []struct {
	code    int
	command string
}{
	{0, "list"},
	{0, "list raft"},
	{0, "list scenarios"}, {0, "list mistakes"}, {0, "list strategies"}, {0, "list profiles"},
	{0, "list faults"}, {0, "list checkers"}, {0, "list models"}, {0, "list levels"},
	{2, "run rafft"},
	{0, "run raft $SMALL"},
	{1, "run raft $SMALL $BUG --seed 1244 --explain --html file/run.html"},
	{3, "run undecided --faults calm"},
	{1, "view raft $SMALL $BUG --seed 1244 --explain --html run.html"},
	{0, "hunt raft $SMALL --seeds 2 --strategy pct"},
	{0, "hunt raft $SMALL --seeds 2 --strategy guided"},
	{1, "hunt failing --faults calm --set operations=2"},
	{1, "hunt raft $SMALL $BUG --from 1244 --seeds 1 --shrink=false --repros file/repros"},
	{1, "hunt raft $SMALL $BUG --from 1244 --seeds 1 --resume state"},
	{1, "hunt raft $SMALL $BUG --from 1244 --seeds 2 --resume state --shrink=false"},
	{0, "hunt raft $SMALL $BUG --from 1243 --seeds 3 --ignore linearizability"},
	{1, "hunt failing --corpus repros --shrink=false"},
	{1, "hunt failing --faults calm --set operations=2 --seeds 30 --keep-going"},
	{3, "hunt undecided --faults calm --seeds 2"},
	{1, "replay $FROZEN/repros/raft.sessionNotInSnapshot.repro.json --explain --html file/run.html"},
	{1, "replay edited.repro.json"},
	{1, "replay tests/testdata/seedbed/TestSaved/saved.repro.json"},
	{1, "shrink $FROZEN/repros/raft.sessionNotInSnapshot.repro.json --runs 20"},
	{1, "check $FROZEN/histories/raft.violated.jsonl --html file/history.html"},
	{0, "check $FROZEN/histories/transaction.holds.jsonl"},
	{0, "doctor raft $SMALL $BUG --seeds 1"},
	{1, "doctor changing --faults calm --seeds 1"},
	{1, "doctor ./threads --seeds 1"},
	{1, "doctor ./failing --seeds 1"},
	{2, "doctor ./missing"},
	{1, "vet ./node"},
	{0, "zoo --mistake raft.quorumOffByOne --starts 1 --shrinks 1 --correct 1"},
	{3, "zoo --mistake raft.commitOldTerm --starts 1 --limit 1ms --correct 1"},
	{0, "compare balancing"}, {0, "compare breaker"}, {0, "compare bulkhead"}, {0, "compare cap"},
	{0, "compare commit"}, {0, "compare compaction"}, {0, "compare cost"}, {0, "compare deadlines"},
	{0, "compare delivery"}, {0, "compare herd"}, {0, "compare identity"}, {0, "compare isolation"},
	{0, "compare migration"}, {0, "compare objectives"}, {0, "compare pacelc --design quorum/r1"},
	{0, "compare retries"}, {0, "compare rollout"}, {0, "compare sharding"},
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
	for _, o := range outputs {
		args := strings.Fields(expand.Replace(o.command))
		for i := range args {
			args[i] = strings.Replace(args[i], "$FROZEN", released, 1)
		}
		name := args[0]
		if name == "list" || name == "compare" { // the argument decides what they print
			name = strings.Join(args[:min(2, len(args))], " ")
		}
		out, _ := seedbed(t, dir, o.code, append(args, "--format", "json")...)
		facts = append(facts, compatibility.Fields(t, name, out)...)
	}
	compatibility.Offers(t, file, facts)
}
