//seedbed:allow this decides which runs are made, and nothing within one

package host

import (
	"maps"
	"sync"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/run/guests"
)

// This file has the causes for which a run of real code is made again: see docs/reference/repetitions.md.

var causes = []*guests.Cause{
	// A program can disturb every run, which is a violation, so this cause has a limit.
	{Stage: guests.Settling, Most: 9, Applies: isUnsettled, Repeat: settleMachines},
	{Stage: guests.Settling, Applies: hasObstacleInC, Repeat: buildWithoutC},
	{Stage: guests.Confirming, Most: 1, Applies: mayFailByShortcut, Repeat: dropShortcuts},
}

// Causes implements [guests.Shortcuts].
func (w *Host) Causes() []*guests.Cause { return causes }

// MayHaveLeaked implements [guests.Shortcuts].
func (w *Host) MayHaveLeaked(later *engine.World) bool {
	return w.isolation.MayHaveLeaked(Of(later).isolation)
}

// isUnsettled reports whether later runs with the same choices would differ from this one: see [Host.Repeat]. A
// program that has exceeded a limit would do so in them too.
func isUnsettled(r guests.Run) bool {
	w := Of(r.World())
	return w.Repeat() && w.endless == ""
}

func settleMachines(s guests.Series, unsettled guests.Run) (guests.Run, error) {
	again, err := s.Again(unsettled.Surroundings())
	if err != nil {
		return nil, err
	}
	if guests.FailsOnlyOnce(unsettled, again) {
		again.SetUnrepeated(unsettled, guests.DependsOnOutside)
	}
	return again, nil
}

// hasObstacleInC reports whether a program has done in C code what no simulated machine can. Many packages work without C.
// That is decided in each series anew, so that no run depends on those before it.
func hasObstacleInC(r guests.Run) bool {
	children := Of(r.World()).children
	if children == nil || children.ObstacleInC.Package == "" {
		return false
	}
	return r.Surroundings().Processes.WithoutC[children.ObstacleInC.Package] == ""
}

func buildWithoutC(s guests.Series, r guests.Run) (guests.Run, error) {
	obstacle := Of(r.World()).children.ObstacleInC
	around := r.Surroundings()
	around.Processes.WithoutC = maps.Clone(around.Processes.WithoutC)
	around.Processes.WithoutC[obstacle.Package] = obstacle.What
	return s.Again(around)
}

// Two shortcuts make real code fast: machines exchange only the package variables that are known to change, and a program
// may get the process of an earlier start. A failure counts when it has been repeated without them. If it then holds, a
// shortcut must explain that. Otherwise the code is not deterministic, and the failure was as real as any other.

// seenWithAllVariables has the kinds of failure that runs have shown which compare all variables. Such runs are slow, and
// a hunt that keeps going finds the same failure thousands of times, so only the first of each kind gets one.
var seenWithAllVariables sync.Map

// Learn implements [guests.Shortcuts].
func (w *Host) Learn(r guests.Run) {
	outcome := r.Outcome()
	if outcome.Failed && r.Surroundings().AllVariables && !w.Repeat() {
		seenWithAllVariables.Store(outcome.Kind, true)
	}
}

// suspects reports which of the shortcuts may have caused a failure.
func suspects(failed guests.Run) (variables, processes bool) {
	w := Of(failed.World())
	_, seen := seenWithAllVariables.Load(failed.Outcome().Kind)
	variables = w.machines && !seen
	processes = w.Children().Reused() && failed.Surroundings().Purpose.NeedsNewProcesses()
	return variables, processes
}

func mayFailByShortcut(r guests.Run) bool {
	variables, processes := suspects(r)
	return variables || processes
}

// dependsOnProcess says why a failure has not repeated.
const dependsOnProcess = "the run failed in processes that had run their programs before, but holds in new ones. " +
	"A program depends on something outside of the simulation, such as addresses in memory."

// dropShortcuts repeats a failed run without the shortcuts that it has taken.
func dropShortcuts(s guests.Series, failed guests.Run) (guests.Run, error) {
	variables, processes := suspects(failed)

	// Nearly all failures are real, and then one run rules out both causes.
	withAllVariables := failed.Surroundings()
	withAllVariables.AllVariables = withAllVariables.AllVariables || variables
	careful := withAllVariables
	careful.Processes.New = careful.Processes.New || careful.Purpose.NeedsNewProcesses()
	again, err := s.Confirm(careful)
	if err != nil {
		return nil, err
	}

	switch {
	case !again.Outcome().Holds:
	case !processes && guests.FailsOnlyOnce(failed, again):
		again.SetUnrepeated(failed, guests.DependsOnOutside)
	case guests.FailsOnlyOnce(failed, again):
		again.SetUnrepeated(failed, dependsOnProcess)
	case processes: // either shortcut may have been the cause, and a run with only one of them tells which
		inUsedProcesses, err := s.Confirm(withAllVariables)
		if err != nil {
			return nil, err
		}
		if inUsedProcesses.Outcome().Failed {
			again.SetUnrepeated(inUsedProcesses, dependsOnProcess)
		}
	}
	return again, nil
}
