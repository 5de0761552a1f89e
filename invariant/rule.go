package invariant

import (
	"fmt"
	"strconv"

	"seedbed.example/internal/base/evidence"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/simdisk"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// An engine is what a world offers to invariants: see [friend.Of].
type engine interface {
	AtSends(func(from sim.NodeID, m sim.Message, kind, cause string))
	AfterHandlers(func(server sim.NodeID))
	AtAnswers(func(client sim.NodeID, servers int))
	LastNode(server sim.NodeID) sim.Node
	Life(node int) uint32
	Describe(value any) string
	Differences(node sim.NodeID, before, after any) []string

	Count(check, what string, n uint64)
	CountAssertion(name string)
	CountUse(field evidence.Field, name string, used bool)
	Omit(what string)

	WantSecondNodes()
	WithoutSecondNode(server sim.NodeID) string
	MayRot(server sim.NodeID) bool
	SecondNode(server sim.NodeID, disk *simdisk.Disk) (sim.Node, error)
	OwnSecondNode(server sim.NodeID, disk *simdisk.Disk) (sim.Node, error)
	RefuseSecondNodes(server sim.NodeID)
	SamplesInvariants() bool
	NoteSampledFailure()
}

// A checker is what all rules of a world share.
type checker struct {
	world  *sim.World
	engine engine

	salt    choice.Seed // decides which messages are sampled, and which bits flip; 0 until a rule needs it
	servers []*serverDisks
	spent   uint64 // on second nodes, in events of the run
}

func checkerOf(w *sim.World) *checker {
	engine := friend.Of(w)
	shared := engine.Invariants()
	if *shared == nil {
		*shared = &checker{world: w, engine: engine}
	}
	return (*shared).(*checker)
}

// hasFailed reports whether the run has a violation. The handler that has caused it runs to its end, and may repeat it.
func (c *checker) hasFailed() bool { return len(c.world.Violations()) > 0 }

// A rule is one invariant.
type rule struct {
	*checker
	name     string
	examined bool
}

// newRule declares an invariant, so that a test in which it examines nothing is unknown. Function is the caller.
func (c *checker) newRule(function, name string, isNil bool) *rule {
	if name == "" || isNil {
		panic(fmt.Sprintf("invariant.%s: the name is %q, or the function is nil: want both, and a name such as %q",
			function, name, "a vote is kept"))
	}
	r := &rule{checker: c, name: name}
	c.engine.Count(strconv.Quote(name), evidence.InvariantRuns, 0)
	return r
}

// count says that the rule has examined one more step.
func (r *rule) count() {
	r.engine.CountAssertion(r.name)
	if !r.examined {
		r.examined = true
		r.engine.Count(strconv.Quote(r.name), evidence.InvariantRuns, 1)
	}
}

func (r *rule) violate(format string, args ...any) {
	if !r.hasFailed() {
		r.world.Violate("invariant", r.name, "%q does not hold: %s", r.name, fmt.Sprintf(format, args...))
	}
}

// catchPanic is deferred around the function of a rule. The server in whose handler that runs is not to blame.
func (r *rule) catchPanic(server sim.NodeID) {
	thrown := recover()
	if thrown != nil {
		r.violate("its function panics at %s: %v", r.world.Name(server), thrown)
	}
}
