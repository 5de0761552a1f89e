package runner

import (
	"sync"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/realcode/host"
)

// Two shortcuts make real code fast: machines exchange only the package variables that are known to change, and a program
// may get the process of an earlier start. A failure counts when it has been repeated without them. If it then holds, a
// shortcut must explain that. Otherwise the code is not deterministic, and the failure was as real as any other.

// seenWithAllVariables has the kinds of failure that runs have shown which compare all variables. Such runs are slow, and
// a hunt that keeps going finds the same failure thousands of times, so only the first of each kind gets one.
var seenWithAllVariables sync.Map

type failureKind struct{ scenario, checker, kind string }

func kindOfFailure(r *Result) failureKind {
	return failureKind{r.Scenario, r.Violations[0].Checker, r.Violations[0].Kind}
}

// suspects reports which of the shortcuts may have caused a failure.
func (s *series) suspects(failed *Result) (variables, processes bool) {
	_, seen := seenWithAllVariables.Load(kindOfFailure(failed))
	variables = host.Of(failed.World).HasMachines() && !seen
	processes = host.Of(failed.World).Children().Reused() && s.latest.around.Purpose.NeedsNewProcesses()
	return variables, processes
}

// counts reports whether a run has a violation that somebody will be told of.
func (s *series) counts(r *Result) bool {
	return r.Verdict == checkers.Violated && s.latest.around.Purpose.RepeatsFailure() && !r.hurried
}

func (s *series) mayFailByShortcut(r *Result) bool {
	if s.confirmed || !s.counts(r) {
		return false
	}
	variables, processes := s.suspects(r)
	return variables || processes
}

// dropShortcuts repeats a failed run without the shortcuts that it has taken.
func (s *series) dropShortcuts(failed *Result) (*Result, error) {
	s.confirmed = true
	variables, processes := s.suspects(failed)

	// Nearly all failures are real, and then one run rules out both causes.
	withAllVariables := s.latest
	withAllVariables.around.AllVariables = s.latest.around.AllVariables || variables
	careful := withAllVariables
	careful.around.Processes.New = s.latest.around.Processes.New || s.latest.around.Purpose.NeedsNewProcesses()
	again, err := s.aside(careful, untilSettled)
	if err != nil {
		return nil, err
	}
	again.repeats = true

	switch {
	case again.Verdict != checkers.Holds:
	case !processes && failsOnlyOnce(failed, again):
		setNotRepeatable(again, failed, dependsOnOutside)
	case failsOnlyOnce(failed, again):
		setNotRepeatable(again, failed, dependsOnProcess)
	case processes: // either shortcut may have been the cause, and a run with only one of them tells which
		inUsedProcesses, err := s.aside(withAllVariables, untilSettled)
		if err != nil {
			return nil, err
		}
		if inUsedProcesses.Verdict == checkers.Violated {
			setNotRepeatable(again, inUsedProcesses, dependsOnProcess)
		}
	}
	return s.adopt(again)
}

// failsOnlyOnce reports whether a run has failed and its repetition holds, although the simulation has found nothing in
// between that its machines had wrongly shared.
func failsOnlyOnce(first, second *Result) bool {
	if first.Verdict != checkers.Violated || second.Verdict != checkers.Holds {
		return false
	}
	return !first.isolation.MayHaveLeaked(second.isolation)
}

// These say why a failure has not repeated.
const (
	dependsOnOutside = "the run failed, and holds when it runs again. It depends on something outside of its world, " +
		"such as a variable that the runs of the test share."
	dependsOnProcess = "the run failed in processes that had run their programs before, but holds in new ones. " +
		"A program depends on something outside of the simulation, such as addresses in memory."
)

// setNotRepeatable keeps a run that holds from hiding the failure that it was meant to repeat.
func setNotRepeatable(again, failed *Result, why string) {
	v := &failed.Violations[0]
	text := why + " The failure was: " + redact.Text(v.Checker+": "+v.Message)
	again.SetUnknown(reason.New(reason.NotRepeatable, text))
}
