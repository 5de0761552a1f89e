package main

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/protocols/mistake"
	"seedbed.example/sim"
)

// essential has the parameters in the Needs of an injected bug without which it does not occur: they select the mode
// that has the bug, or turn off another defense. All other Needs only tune the search.
var essential = map[string][]string{
	"raft.leaseClock":               {"reads"},
	"raft.quorumOffByOne":           {"nodes"},
	"quorum.quorumsDontMeet":        {"nodes"},
	"quorum.readersAgree":           {"r", "w"},
	"dynamo.sloppyQuorum":           {"quorums"},
	"dynamo.lwwSkew":                {"conflicts"},
	"transaction.halfOfAcceptors":   {"commit"},
	"transaction.lastCommitterWins": {"isolation"},
	"delivery.commitFirst":          {"guarantee"},
	"service.retryStorm":            {"breaker", "shedding"},
	"service.noJitter":              {"load"},
	"service.deadlineNotPassed":     {"breaker", "capacity", "shedding"},
	"service.cacheExpiresTogether":  {"load"},
	"service.scalesByAnswers":       {"load"},
}

// splitNeeds returns the essential settings of a bug, and the others as text.
func splitNeeds(m mistake.Mistake) (needed []mistake.Setting, tuning []string) {
	for _, need := range m.Needs {
		if slices.Contains(essential[m.ID], need.Parameter) {
			needed = append(needed, need)
		} else {
			tuning = append(tuning, "`"+need.Parameter+"="+need.Value+"`")
		}
	}
	return needed, tuning
}

// withoutHints returns a copy of a scenario that tells the search no more than a user's would.
func withoutHints(original *runner.Scenario) *runner.Scenario {
	plain := *original
	plain.Mistakes = slices.Clone(original.Mistakes)
	for i, m := range plain.Mistakes {
		plain.Mistakes[i].Needs, _ = splitNeeds(m)
	}
	plain.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
		setup := original.Build(w, values, mistake)
		setup.Kinds = nil
		setup.Points = nil
		setup.Alternatives = nil
		return setup
	}
	return &plain
}

// unhinted makes the table of the runs that injected bugs need without hints. A bug has a row if it has settings that
// tune, or is hard to find.
func unhinted(ctx context.Context, b budget, starts int, match string) (string, error) {
	const easy = 100
	if starts < 1 {
		return "", fmt.Errorf("-starts %d: want at least 1", starts)
	}
	rows := table{{"bug", "settings that are left out", "runs without hints"}}
	others := 0
	err := eachMistake(match, func(scenario *runner.Scenario, m mistake.Mistake) error {
		runs, found, err := medianRuns(samplerOf(ctx, withoutHints(scenario), m.ID), b, starts)
		if err != nil {
			return err
		}
		median := count(runs)
		if !found {
			median = "> " + median
		}
		fmt.Fprintf(os.Stderr, "%s: %s runs\n", m.ID, median)

		_, tuning := splitNeeds(m)
		if found && runs <= easy && len(tuning) == 0 {
			others++
		} else {
			rows = append(rows, []string{"`" + m.ID + "`", strings.Join(tuning, " "), median})
		}
		return nil
	})
	rows = append(rows, []string{fmt.Sprint("the other ", others), "", fmt.Sprint("at most ", easy)})
	return rows.String(), err
}

// medianRuns returns the number of runs within which more than half of the hunts fail. They advance together, so that
// the slow ones need not finish. Of the budget's limits, only that of runs applies.
func medianRuns(next sampler, b budget, hunts int) (runs uint64, found bool, err error) {
	failed := make([]bool, hunts)
	failures := 0
	for run := range b.runs {
		for hunt := range uint64(hunts) {
			if failed[hunt] {
				continue
			}
			s, err := next(b.from+hunt*explore.SeedDistance+run, 1)
			if err != nil {
				return 0, false, err
			}
			if s.failures > 0 {
				failed[hunt] = true
				failures++
			}
		}
		if failures > hunts/2 {
			return run + 1, true, nil
		}
	}
	return b.runs, false, nil
}
