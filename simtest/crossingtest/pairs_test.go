package crossingtest

import (
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/examples/flaws"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// A pair is a correct system and a broken one. Whichever way runs them, and whatever is changed that must not matter, the first
// holds and the second does not.
type pair struct {
	name  string
	world func(w *sim.World, v variant) scenarios.Setup
	seeds uint64 // in which a search finds the bug several times

	want    checkers.Verdict // of the broken system
	because string           // a pattern for its violation, or for the reason why it is unknown
	traits  traits
}

// A variant says which system of a pair to build, and in which style. A pair has a trait for each style that it knows.
type variant struct {
	broken bool

	padding       int  // bytes that are added to its messages and values
	exits         bool // a node ends its process by a kill, in place of Halt
	asProgram     bool // in place of a machine
	furtherFields bool // in the answers that acknowledge
}

// traits say which changes and ways apply to a pair.
type traits uint

const (
	pads       traits = 1 << iota // it knows variant.padding
	halts                         // it knows variant.exits
	isService                     // it knows variant.asProgram and variant.furtherFields
	hasNodes                      // its servers are state machines
	ownClients                    // it needs no phases of a run, so a property of rapid can run it
	noFaults                      // its bug shows without any
	overTCP                       // its bug shows on ordered links too
)

func (p pair) has(wanted traits) bool { return p.traits&wanted == wanted }

func (p pair) build(v variant) func(*sim.World) scenarios.Setup {
	return func(w *sim.World) scenarios.Setup { return p.world(w, v) }
}

func (p pair) scenario(v variant) *runner.Scenario {
	return runner.Unwrap(scenarios.New(scenarioID, p.build(v)))
}

// verdict returns the right one for a variant.
func (p pair) verdict(v variant) checkers.Verdict {
	if v.broken {
		return p.want
	}
	return checkers.Holds
}

// pairsOfNodes has a row for each kind of check, and for each part of the models that could hide a bug.
var pairsOfNodes = []pair{
	{"late duplicate", lateDuplicate, 200, checkers.Violated, "linearizability", hasNodes | ownClients | pads},
	{"changed message", changedMessage, 20, checkers.Violated, "was changed after", hasNodes | ownClients | pads | noFaults | overTCP},
	{"second sync", secondSync, 20, checkers.Violated, "fsyncs/op is", hasNodes | ownClients | noFaults | overTCP},
	{"forgotten check", forgottenCheck, 20, checkers.Unknown, "nothing has called it", hasNodes | ownClients | noFaults | overTCP},
	{"no quorum", noQuorum, 200, checkers.Violated, "liveness", hasNodes | overTCP},
	{"failed sync", failedSync, 40, checkers.Violated, "what was served stays", hasNodes | halts | overTCP},
	{"late request", lateRequest, 200, checkers.Violated, "no request ends a later transaction", hasNodes | ownClients | overTCP},
	{"deaf watch", deafWatch, 20, checkers.Violated, "would wait for ever", overTCP},
	{"two votes", twoVotes, 40, checkers.Violated, "one value", hasNodes | overTCP},
	{"forgotten copy", forgottenCopy, 40, checkers.Violated, "lacks the entry", hasNodes | overTCP},
	published("threepc-timeout", 200),
}

// pairsOfRealCode is set by the file that has them, whose tests need a build tag.
var pairsOfRealCode []pair

// published returns the pair of a published flaw and its fix.
func published(name string, seeds uint64) pair {
	flaw := flaws.All[slices.IndexFunc(flaws.All, func(f flaws.Flaw) bool { return f.Name == name })]
	world := func(w *sim.World, v variant) scenarios.Setup { return flaw.World(w, !v.broken) }
	return pair{name, world, seeds, checkers.Violated, "", hasNodes}
}
