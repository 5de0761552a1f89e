package runner

import (
	"seedbed.example/internal/run/faults"
)

// timeoutsInSpan is how many timeouts the span should have for a series of leaders.
const timeoutsInSpan = 12

// ofCluster returns [setupStyle.draw] for a style that nodes have too. Its lengths follow the timeout that the survey has shown.
func ofCluster(style faults.ClusterStyle) func(*planner) faults.Plan {
	return func(p *planner) faults.Plan {
		if !hasHeartbeats(p) {
			return nil
		}
		p.lengthenSpan(timeoutsInSpan*p.survey.timeout, 1)
		mix, _ := faults.FindProfile(faults.ProfileMix)
		plan := mix.Allowance(p.shape).DrawCluster(style, p.source, p.serversWithDisks(), p.survey.timeout)
		if plan == nil {
			return nil
		}

		// Each leader must get changes and reads. A burst would be refused as a whole while there is none.
		if p.sizes["span"] != "" {
			p.addLoad(2)
		}
		return append(plan, faults.Entry{Fault: faults.Steady{}})
	}
}
