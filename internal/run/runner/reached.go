package runner

import (
	"slices"
	"strings"

	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
)

// completesAction begins the name of the situation that Seedbed has for each action.
const completesAction = "the operator completes “"

// countActions adds how often the operator has completed each action.
func (r *run) countActions(all *evidence.Evidence) {
	for _, name := range r.setup.actionNames() {
		var times uint64
		for _, completed := range r.operator.completed {
			if completed == name {
				times++
			}
		}
		all.CountReach(evidence.Action, name, times)
	}
	all.Reached = slices.DeleteFunc(all.Reached, func(reach evidence.Reach) bool {
		return reach.Sort == evidence.Sometimes && strings.HasPrefix(reach.Name, completesAction)
	})
}

// namesUndrawnFaults reports whether the run finds out which faults its setup lacks. That is the same for most runs of a
// search, and takes a tenth of a short one, so only some do.
func (r *run) namesUndrawnFaults() bool {
	const oneIn = 8
	hasProfile := r.drawsPlan && r.setup.ownPlan == nil && r.setup.Faults != "calm" && len(r.servers) > 0
	return hasProfile && r.config.Seed%oneIn == 0
}

// undrawnFaults returns the kinds of [evidence.RealFaults] that could strike this world, and that its setup never draws.
func (r *run) undrawnFaults(usesDisks bool) (kinds []string) {
	shape := r.shape()
	profile, _ := faults.FindProfile(r.setup.Faults)
	has := map[evidence.Target]bool{
		evidence.AnyServer: true, evidence.Cluster: len(r.servers) > 1, evidence.Disks: usesDisks,
		evidence.Machines: shape.Machines, evidence.Databases: len(shape.Databases) > 0,
		evidence.Clients: r.clients != nil && !r.setup.readyMade(),
	}
	allowed := profile.Allowance(shape)
	drawn := allowed.Kinds()
	if mayLoseConnections(&r.setup, shape, allowed) {
		drawn = append(drawn, "blackhole")
	}
	for _, fault := range evidence.RealFaults {
		if has[fault.Target] && !slices.Contains(drawn, fault.Kind) {
			kinds = append(kinds, fault.Kind)
		}
	}
	return kinds
}
