package stepshrinker

import (
	"slices"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// absentFrom returns the [steplist.Implicit] kinds of fault whose effects a failing run does not have. Its list must do
// without them too. Otherwise it might be shorter by way of another bug, which violates the same property.
func absentFrom(failed *runner.Result) (absent []string) {
	if failed.Config.Steps != nil {
		return failed.Config.Steps.Without
	}
	plan := failed.PlainPlan()
	// The pause of a client counts as a pause and as a delay, but gives a list no right to those of servers and links.
	others := without(plan, func(kind faultkind.ID) bool { return kind == faultkind.ClientPause })
	for _, kind := range steplist.Implicit {
		present := hasEffect(others, kind)
		if kind == steplist.ClientPause {
			present = len(others) < len(plan)
		}
		if !present {
			absent = append(absent, kind)
		}
	}
	return absent
}

// neverPaused returns the servers that a failing run does not pause, if it pauses anything. Its list must not pause them either.
// Otherwise it would leave out their idle timers, and so need pauses that have never happened.
func neverPaused(failed *runner.Result) (servers []int) {
	if failed.Config.Steps != nil {
		return failed.Config.Steps.Punctual
	}
	if slices.Contains(absentFrom(failed), steplist.Pause) { // which says it for all
		return nil
	}
	var paused []sim.NodeID // a fault of a client adds none
	for _, e := range failed.PlainPlan() {
		if hasEffect(faults.Plan{e}, steplist.Pause) {
			paused = append(paused, faults.VictimsOf(e.Fault)...)
		}
	}
	if slices.Contains(paused, 0) { // which stands for any server
		return nil
	}
	for _, id := range failed.World.Servers() {
		if !slices.Contains(paused, id) {
			servers = append(servers, int(id))
		}
	}
	return servers
}

// hasEffect reports whether a plan has a fault of a kind, or one with the same effect, as a partition has that of a loss.
func hasEffect(plan faults.Plan, kind string) bool {
	excluding := faults.Profile{}.Allowance(faults.Shape{Without: []string{kind}})
	return excluding.CheckEffects(plan) != nil
}
