package explore_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/teach/bundled"
)

// searching lists all strategies but replay.
var searching = []string{"random", "swarm", "any", "pct", "guided", "exhaustive"}

// smallRaft returns a hunt with short runs.
func smallRaft(strategy, mistake string) explore.Hunt {
	raft, _ := bundled.Find("raft")
	config := runner.Config{Mistake: mistake, Parameters: map[string]string{"nodes": "3", "operations": "12", "span": "500ms"}}
	return explore.Hunt{Scenario: raft, Config: config, Strategy: strategy, From: 5, Seeds: 150, KeepGoing: true}
}

func TestCorrectProtocolPassesWithAllStrategies(t *testing.T) {
	for _, strategy := range searching {
		t.Run(strategy, func(t *testing.T) {
			t.Parallel()
			if report := run(t, smallRaft(strategy, "")); len(report.Failures) > 0 || len(report.Unknown) > 0 {
				t.Errorf("failures %v, unknown %v", report.Failures, report.Unknown)
			}
		})
	}
}

func TestExplicitFaultsTakePrecedenceOverStrategy(t *testing.T) {
	partitions := func(strategy, profile string) int {
		hunt := smallRaft(strategy, "")
		hunt.Seeds = 30
		if profile != "" {
			hunt.Config.Parameters["faults"] = profile
		}
		return run(t, hunt).Injected["partition"]
	}
	swarm, random, calm := partitions("swarm", ""), partitions("random", ""), partitions("random", "calm")
	if swarm == 0 || random <= swarm || calm != 0 {
		t.Errorf("partitions: %d in swarm, %d in random, %d in random without faults: want some, more than in swarm, and none", swarm, random, calm)
	}
}

func TestUnknownStrategyReturnsError(t *testing.T) {
	_, err := explore.Hunt{Scenario: coin(nil), Strategy: "luck", Seeds: 1}.Run(t.Context())
	var unknown *runner.UnknownError
	if !errors.As(err, &unknown) || unknown.Name != "luck" || !slices.Contains(unknown.Known, "guided") {
		t.Errorf("the error is %v", err)
	}
}

// Priorities only have an effect if every message asks for its delay, which takes
// the fault DelayAll.
func TestPCTAddsDelaysToEveryPlan(t *testing.T) {
	delays := func(plan faults.Plan) int {
		return len(slices.DeleteFunc(slices.Clone(plan), func(e faults.Entry) bool { return !cmp.Equal(e, runner.DelayAll) }))
	}
	own := faults.Plan{{Fault: faults.Isolate{Node: 1}, For: 1}}
	for name, given := range map[string]faults.Plan{"drawn plan": nil, "given plan": own} {
		t.Run(name, func(t *testing.T) {
			hunt := explore.Hunt{Scenario: letters(), Config: runner.Config{Plan: given}, Strategy: "pct", Depth: 5, Seeds: 2, KeepGoing: true}
			config := run(t, hunt).Failures[1].Config() // the first run is an ordinary one
			result, err := hunt.Scenario.Run(t.Context(), config)
			if err != nil {
				t.Fatal(err)
			}
			if delays(result.Plan) != 1 || !strings.HasPrefix(config.Choices.String(), "pct 5/") {
				t.Errorf("choices %v, plan:\n%v", config.Choices, result.Plan)
			}
		})
	}
	if len(own) != 1 {
		t.Errorf("the given plan has changed to %v", own)
	}
}
