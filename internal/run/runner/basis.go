package runner

import (
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/claims"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A basis is what all parts of a run share, and each of them embeds it. Its fields are set while the world is built and its
// setup is resolved. Afterwards they stay as they are, with the one exception of [scripts.playSteps].
type basis struct {
	scenario *Scenario
	attempt
	spec

	world  *engine.World
	source choice.Source // of the world's choices
	setup  Setup         // with its defaults and the parameters of the run
	claims claims.Claims // what that setup promises

	// servers are those that faults may strike, which are all unless [Setup.SetFaults] says otherwise. Their IDs count from 1.
	servers []sim.NodeID

	// injector carries out the plan. It has no faults until [run.inject] is called.
	injector *faults.Injector

	steps *steplist.List // the list that the run follows or fills, or nil: see [Config.Steps]
}

// choosesFaults reports whether it is the search that has chosen the faults of the run. A test asks for all that a given
// plan, a list of steps or a script does.
func (b *basis) choosesFaults() bool {
	return b.drawsPlan && b.setup.ownPlan == nil && b.config.Steps == nil && b.around.Script == nil
}

// isDefaultSearch reports whether the profile "mix" draws the plan.
func (b *basis) isDefaultSearch() bool {
	isSteered := b.followsList() || b.around.Script != nil || b.config.Script != nil
	return b.drawsPlan && b.setup.ownPlan == nil && !isSteered && b.setup.profile() == faults.ProfileMix && len(b.servers) > 0
}

// followsList reports whether a list of steps decides the fault phase.
func (b *basis) followsList() bool { return b.steps != nil && !b.steps.Observe }

// extent returns how much of the run is made.
func (b *basis) extent() steplist.Extent {
	if b.steps == nil || b.steps.Trial == nil {
		return steplist.WholeRun
	}
	return b.steps.Trial.Extent
}
