package runner

import (
	"slices"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim/choice"
)

// Most fields of a Setup apply to every run. The others request something that only some runs have, and that a whole
// search may lack because of its strategy or its faults. Each run counts whether it has used those, and the judge reports
// a sum of 0. So no way to run has to declare what it leaves out.

// A request is a field of the [Setup] that a run may do without.
type request struct {
	field evidence.Field

	// names returns the elements of the field that are counted one by one, or [wholeField]. It returns none if the setup
	// does not make the request.
	names func(r *run) []string

	// used reports whether the run has used an element.
	used func(r *run, name string) bool
}

var requestTable = []request{
	{
		field: evidence.SetupFaults,
		names: wholeField(func(r *run) bool { return r.stated.id != "" }),
		used:  hadStatedProfile,
	},
	{
		field: evidence.SetupWith,
		names: func(r *run) []string { return r.setup.With },
		used:  hadFault,
	},
	{
		field: evidence.SetupActions,
		names: func(r *run) []string { return r.setup.actionNames() },
		used:  func(r *run, action string) bool { return slices.Contains(r.operator.completed, action) },
	},
	{
		field: evidence.SetupOperators,
		names: wholeField(func(r *run) bool { return r.setup.Operators > 1 }),
		used:  func(r *run, _ string) bool { return r.operator.overlapped },
	},
	{
		field: evidence.EnvBuggify,
		names: func(r *run) []string { return r.setup.Alternatives },
		used:  tookOffer,
	},
	{
		field: evidence.SetupKinds,
		names: wholeField(func(r *run) bool { return len(r.setup.Kinds) > 0 }),
		used:  func(r *run, _ string) bool { return r.injector.StruckAt(r.setup.Kinds, nil) },
	},
	{
		field: evidence.SetupPoints,
		names: wholeField(func(r *run) bool { return len(r.setup.Points) > 0 }),
		used:  func(r *run, _ string) bool { return r.injector.StruckAt(nil, r.setup.Points) },
	},
	{
		field: evidence.SetupInterleave,
		names: wholeField(func(r *run) bool { return r.setup.Interleave > 0 }),
		used:  func(r *run, _ string) bool { return r.world.Interleaved() },
	},
	{
		field: evidence.SetupCore,
		names: wholeField(func(r *run) bool { return r.setup.Core > 0 && r.cluster.spareServers() > 0 }),
		used:  func(r *run, _ string) bool { return r.core.isSmallest() },
	},
	{
		field: evidence.SetupRestDown,
		names: wholeField(func(r *run) bool { return r.setup.RestDown }),
		used:  func(r *run, _ string) bool { return r.core.isPartial() },
	},
	{
		field: evidence.SetupRest,
		names: wholeField(func(r *run) bool { return r.rest.planned() > 0 }),
		used:  func(r *run, _ string) bool { return r.rest.isComplete() },
	},
}

// wholeField returns the names of a field that is counted as a whole, if the setup makes the request.
func wholeField(requested func(*run) bool) func(*run) []string {
	whole := []string{""}
	return func(r *run) []string {
		if requested(r) {
			return whole
		}
		return nil
	}
}

// countUses adds an item for each request of the setup.
func (r *run) countUses(all *evidence.Evidence) {
	for _, request := range requestTable {
		for _, name := range request.names(r) {
			all.CountUse(request.field, name, request.used(r, name))
		}
	}
}

// A statedProfile is the [Setup.Faults] that the test has written, before a parameter or a default has replaced it.
type statedProfile struct {
	id       faults.ProfileID
	replaced bool // by a parameter, which a strategy may have set
	swept    bool // the run looks for the places at which the faults of its profile apply
}

func hadStatedProfile(r *run, _ string) bool {
	switch {
	case r.stated.replaced || r.setup.profile() != r.stated.id:
		return false
	case r.stated.id == faults.ProfileCalm:
		return r.drawsPlan || len(r.injector.Injected()) == 0
	default:
		return r.drawsPlan || r.stated.swept
	}
}

// hadFault also finds a fault that was aimed at a place, or that has reacted to the run.
func hadFault(r *run, kind string) bool {
	return r.injector.Injected()[kind] > 0 || slices.Contains(r.injector.Occurred(), faultkind.ID(kind))
}

// tookOffer is for the code on machines. The world itself counts the alternatives of nodes, declared or not.
func tookOffer(r *run, name string) bool {
	return ability.Any(r.world, ability.OfferFaults) && watch.Examined(r.world).Evidence.Count(evidence.Offered(name)) > 0
}

// terms are what a strategy must know of a setup if it makes plans and answers by itself.
type terms struct {
	Shape   faults.Shape
	Profile faults.ProfileID

	// Answers make a run use the requests that a single choice decides. They are for searches whose runs all have one seed.
	Answers []choice.Override
}

// Terms returns those of the run. They are the zero value if a test has driven it.
func (r *Result) Terms() terms {
	run, ok := runOf(r.World)
	if !ok {
		return terms{}
	}
	t := terms{Shape: run.planning.shape(), Profile: run.setup.profile()}
	t.Shape.Span -= run.phases.origin // from which the times of a plan count
	if run.rest.planned() > 0 {       // see rest.draw
		t.Answers = append(t.Answers, choice.Override{Key: choice.Key{Domain: "rest", Subject: "after the clients"}, Value: 1})
	}
	if run.setup.RestDown {
		// The core is drawn by two choices for each server that it leaves out: whether it does so, and which one that is.
		for i := range uint64(run.cluster.spareServers()) {
			t.Answers = append(t.Answers, choice.Override{Key: choice.Key{Domain: "core", Subject: "nodes", Index: 2 * i}, Value: 1})
		}
	}
	return t
}

// General reports whether the scenario of the run is: see [Scenario.SetGeneral].
func (r *Result) General() bool {
	run, ok := runOf(r.World)
	return ok && run.scenario.general
}
