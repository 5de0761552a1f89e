package runner

import (
	"slices"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
)

// namesUndrawnFaults reports whether the run finds out which faults its setup lacks. That is the same for most runs of a
// search, and takes a tenth of a short one, so only some do.
func (pl *planning) namesUndrawnFaults() bool {
	const oneIn = 8
	hasProfile := pl.drawsPlan && pl.setup.ownPlan == nil && pl.setup.profile() != faults.ProfileCalm && len(pl.servers) > 0
	return hasProfile && pl.config.Seed%oneIn == 0
}

// undrawnFaults returns the kinds of [evidence.RealFaults] that could strike this world, and that its setup never draws.
func (pl *planning) undrawnFaults(usesDisks bool) (kinds []string) {
	shape := pl.shape()
	profile, _ := faults.FindProfile(pl.setup.profile())
	has := map[evidence.Target]bool{
		evidence.AnyServer: true, evidence.Cluster: len(pl.servers) > 1, evidence.Disks: usesDisks,
		evidence.ClusterWithDisks: len(pl.servers) > 1 && usesDisks,
		evidence.Machines:         shape.Connections, evidence.Databases: len(shape.Databases) > 0,
		evidence.Clients: pl.setup.Workload.used() && !pl.setup.readyMade(),
	}
	allowed := profile.Allowance(shape)
	drawn := allowed.Kinds()
	if mayLoseConnections(&pl.setup, shape, allowed) {
		drawn = append(drawn, faultkind.Blackhole)
	}
	for _, fault := range evidence.RealFaults {
		if has[fault.Target] && !slices.Contains(drawn, fault.Kind) {
			kinds = append(kinds, string(fault.Kind))
		}
	}
	return kinds
}
