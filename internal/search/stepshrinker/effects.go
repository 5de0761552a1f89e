package stepshrinker

import (
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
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

// hasEffect reports whether a plan has a fault of a kind, or one with the same effect, as a partition has that of a loss.
func hasEffect(plan faults.Plan, kind string) bool {
	excluding := faults.Profile{}.Allowance(faults.Shape{Without: []string{kind}})
	return excluding.CheckEffects(plan) != nil
}
