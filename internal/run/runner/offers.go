package runner

import (
	"slices"
	"time"

	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim/choice"
)

// Code on a machine offers faults of its own with package buggify. Few worlds do, and that shows only when they run. So a
// plan gets an entry for those faults in a second run, and the plans of all other worlds have none.

// lacksOffers reports whether the code has offered a fault, and the plan should have had an entry for that.
func (pl *planning) lacksOffers() bool {
	return ability.Any(pl.world, ability.OfferFaults) && !pl.takesOffers && pl.drawOffers() != nil
}

// withOffers adds that entry to the plan of a second run.
func (pl *planning) withOffers(plan faults.Plan) faults.Plan {
	if !pl.takesOffers {
		return plan
	}
	return slices.Concat(pl.drawOffers(), plan)
}

// drawOffers returns the entry, or none in half of the runs.
func (pl *planning) drawOffers() faults.Plan {
	if !pl.drawsPlan || pl.setup.ownPlan != nil || len(pl.servers) == 0 {
		return nil
	}
	draw := choice.NewStream(pl.source, "plan", "offers")
	if draw.N(2) == 0 {
		return nil
	}
	// One fault may hide another, so some runs have only half of them. A call may be made once in a run or a thousand times.
	entry := faults.React{
		Then: faults.ThenBuggify, On: faults.OnAll, Nodes: pl.servers, Pick: 1 + int(draw.N(1_000_000)),
		Share: choice.Always >> draw.N(2), Rate: 50 * choice.Percent >> draw.N(4),
		Lately: faults.Duration(time.Second), Lasts: faults.Duration(time.Second), // which it does not use
	}
	if !pl.allowance().Allows(entry) {
		return nil
	}
	return faults.Plan{{Fault: entry}}
}
