package scenarios

import (
	"context"
	"sync"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/guest/surroundings"
)

// A failure counts only when it has been repeated without shortcuts: see [surroundings.Purpose]. That is done here, and
// not by the executor, because users who call [Scenario.Run] must get the same verdict.

// RunIn is [Scenario.Run] in given surroundings.
func (s friendScenario) RunIn(ctx context.Context, config Config, around surroundings.Run) (*Result, error) {
	if config.Record { // somebody will read this run
		around.AllVariables, around.Processes.New = true, true
	}
	result, around, err := s.settleWithControl(ctx, &config, around)
	if err != nil || result.Verdict != checkers.Violated {
		return result, err
	}
	if !around.Purpose.RepeatsFailure() || friend.Of(result.World).Hurried() {
		return result, nil
	}
	result, err = s.confirm(ctx, config, around, result)
	if err != nil {
		return nil, err
	}
	return s.reviewed(ctx, config, around, result)
}

// settle repeats a run with machines until it is the same as later ones will be: see [sim.World.Repeat].
func (s *Scenario) settle(ctx context.Context, config Config, around surroundings.Run) (*Result, error) {
	const most = 10 // a program can disturb every run, which is a violation
	for attempt := 1; ; attempt++ {
		result, err := s.runOnce(ctx, config, around)
		if err != nil {
			return nil, err
		}
		if result.World.Repeat() && attempt < most {
			continue
		}
		if around.AllVariables && result.Verdict == checkers.Violated {
			seenWithAllVariables.Store(kindOfFailure(result), true)
		}
		return result, nil
	}
}

// seenWithAllVariables has the kinds of failure that runs have shown which compare all variables. Such runs are slow, and
// a hunt that keeps going finds the same failure thousands of times, so only the first of each kind gets one.
var seenWithAllVariables sync.Map

type failureKind struct{ scenario, checker, kind string }

func kindOfFailure(r *Result) failureKind {
	return failureKind{r.Scenario, r.Violations[0].Checker, r.Violations[0].Kind}
}

// confirm repeats a failed run without the shortcuts that it has taken, if there were any.
func (s *Scenario) confirm(ctx context.Context, config Config, around surroundings.Run, failed *Result) (*Result, error) {
	_, seen := seenWithAllVariables.Load(kindOfFailure(failed))
	suspectVariables := failed.World.HasMachines() && !seen
	suspectProcesses := friend.Of(failed.World).Children().Reused() && around.Purpose.NeedsNewProcesses()
	if !suspectVariables && !suspectProcesses {
		return failed, nil
	}

	// Nearly all failures are real, and then one run rules out both causes.
	careful := around
	careful.AllVariables = around.AllVariables || suspectVariables
	careful.Processes.New = around.Processes.New || around.Purpose.NeedsNewProcesses()
	again, err := s.settle(ctx, config, careful)
	if err != nil {
		return nil, err
	}
	again.repeats = true
	if again.Verdict != checkers.Holds || !suspectProcesses {
		return again, nil
	}

	// If the variables were the cause, the failure was an artifact of the simulation, and the run holds. If the
	// processes were, the program is not deterministic. A run with only that shortcut tells which it was.
	if suspectVariables {
		around.AllVariables = true
		failed, err = s.settle(ctx, config, around)
		if err != nil || failed.Verdict != checkers.Violated {
			return failed, err
		}
	}
	friend.Of(again).SetUnknown(reason.New(reason.NotRepeatable,
		"the run failed in processes that had run their programs before, but holds in new ones. "+
			"A program depends on something outside of the simulation, such as addresses in memory. "+
			"The failure was: "+failed.Violations[0].Message))
	return again, nil
}
