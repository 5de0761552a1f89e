package faults

import (
	"slices"

	"seedbed.example/internal/core/faultkind"
)

// This file puts the generators of the rows into the groups of which profiles consist. Their order is a part of what a seed
// means. A new kind needs no line here, unless a profile for one subject, such as "network", is to draw it too.

var (
	networkGenerators = generatorsOf(
		Partition{}, Isolate{}, OneWay{}, Bridge{}, Ring{}, Mute{}, Loss{}, Duplicate{}, Corrupt{}, Reorder{}, Delay{}, Clog{},
		Bandwidth{}, Latency{}, Ordered{})
	crashGenerators      = generatorsOf(Crash{}, Point{}, PowerLoss{}, Pause{}, CrashLoop{}, Slow{})
	diskGenerators       = generatorsOf(DiskSlow{}, SyncFailure{}, DiskFull{}, BitRot{}, Unreadable{}, Misdirect{})
	clockGenerators      = generatorsOf(ClockJump{}, ClockOffset{}, ClockDrift{}, ClockFreeze{})
	connectionGenerators = generatorsOf(Reset{}, Stall{}, Lookup{})
	databaseGenerators   = generatorsOf(DBCommit{}, DBSlow{}, DBFull{}, DBRestart{})

	// These are kills, and disks that fail without losing data.
	recoveryGenerators = generatorsOf(Kill{}, WriteError{}, ReadError{}, DiskLimit{})

	// These are only for servers with versions. In a plan, rollbacks come from [draw.deployment].
	deployGenerators = generatorsOf(Stop{}, Upgrade{}, Rollback{})
)

// Styles and profiles also use these on their own.
var (
	powerLoss   = generatorOf(PowerLoss{})
	pauses      = generatorOf(Pause{})
	kills       = generatorOf(Kill{})
	stops       = generatorOf(Stop{})
	upgrades    = generatorOf(Upgrade{})
	preemptions = generatorOf(Preempt{})
	buggified   = generatorOf(Buggify{})
	apiFailures = generatorOf(API{})
	actions     = generatorOf(Action{})
)

// allGenerators are those of the profiles "chaos" and "swarm".
var allGenerators []generator

// collectGenerators returns the value of allGenerators. The kinds that are in no group come last.
func collectGenerators() []generator {
	all := slices.Concat(networkGenerators, crashGenerators, []generator{buggified}, diskGenerators, clockGenerators,
		deployGenerators, recoveryGenerators, connectionGenerators, []generator{preemptions}, databaseGenerators,
		[]generator{apiFailures})
	for i := range kinds {
		k := &kinds[i]
		needsActions := k.id == faultkind.Action // see [Allowance.withRequested]
		if k.generator.make != nil && !k.onRequest && k.drawnBy == "" && !needsActions && !hasGenerator(all, k.id) {
			all = append(all, k.generator)
		}
	}
	return all
}

func hasGenerator(generators []generator, kind faultkind.ID) bool {
	return slices.ContainsFunc(generators, func(g generator) bool { return g.kind == kind })
}

// generatorOf returns the generator in the row of a type of fault.
func generatorOf(sample Fault) generator {
	r := sample.row()
	r.generator.kind = r.id
	return r.generator
}

func generatorsOf(samples ...Fault) (all []generator) {
	for _, sample := range samples {
		all = append(all, generatorOf(sample))
	}
	return all
}

// requested returns generators that draw their kinds for each shape, as if its With had them.
func requested(generators []generator) []generator {
	generators = slices.Clone(generators)
	for i := range generators {
		generators[i].requested = true
	}
	return generators
}
