package runner

import (
	"slices"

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
	{evidence.SetupFaults, wholeField((*run).statesProfile), (*run).hadStatedProfile},
	{evidence.SetupWith, func(r *run) []string { return r.setup.With }, (*run).hadFault},
	{evidence.SetupActions, func(r *run) []string { return r.setup.actionNames() }, (*run).completedAction},
	{evidence.SetupOperators, wholeField(func(r *run) bool { return r.setup.Operators > 1 }), (*run).overlappedActions},
	{evidence.EnvBuggify, func(r *run) []string { return r.setup.Alternatives }, (*run).tookOffer},
	{evidence.SetupKinds, wholeField(func(r *run) bool { return len(r.setup.Kinds) > 0 }), (*run).struckKinds},
	{evidence.SetupPoints, wholeField(func(r *run) bool { return len(r.setup.Points) > 0 }), (*run).struckPoints},
	{evidence.SetupInterleave, wholeField(func(r *run) bool { return r.setup.Interleave > 0 }), (*run).interleaved},
	{evidence.SetupCore, wholeField((*run).statesPartialCore), (*run).hadSmallestCore},
	{evidence.SetupRestDown, wholeField((*run).wantsServersDown), (*run).hadPartialCore},
	{evidence.SetupRest, wholeField(func(r *run) bool { return r.plannedRest() > 0 }), (*run).hadWholeRest},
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
	id       string
	replaced bool // by a parameter, which a strategy may have set
	swept    bool // the run looks for the places at which the faults of its profile apply
}

func (r *run) statesProfile() bool { return r.stated.id != "" }

func (r *run) hadStatedProfile(string) bool {
	switch {
	case r.stated.replaced || r.setup.Faults != r.stated.id:
		return false
	case r.stated.id == "calm":
		return r.drawsPlan || len(r.injector.Injected()) == 0
	default:
		return r.drawsPlan || r.stated.swept
	}
}

// hadFault also finds a fault that was aimed at a place, or that has reacted to the run.
func (r *run) hadFault(kind string) bool {
	return r.injector.Injected()[kind] > 0 || slices.Contains(r.injector.Occurred(), kind)
}

func (r *run) completedAction(name string) bool {
	return slices.Contains(r.operator.completed, name)
}

func (r *run) overlappedActions(string) bool { return r.operator.overlapped }

// tookOffer is for the code on machines. The world itself counts the alternatives of nodes, declared or not.
func (r *run) tookOffer(name string) bool {
	return ability.Any(r.world, ability.OfferFaults) && watch.Examined(r.world).Evidence.Count(evidence.Offered(name)) > 0
}

func (r *run) struckKinds(string) bool { return r.injector.StruckAt(r.setup.Kinds, nil) }

func (r *run) struckPoints(string) bool { return r.injector.StruckAt(nil, r.setup.Points) }

func (r *run) interleaved(string) bool { return r.world.Interleaved() }

// spareServers returns how many servers may be outside the core.
func (r *run) spareServers() int {
	if r.initialGroups != nil {
		core := r.servers
		for len(r.dispensable(r.initialGroups, core)) > 0 {
			core = except(core, r.dispensable(r.initialGroups, core)[0])
		}
		return len(r.servers) - len(core)
	}
	_, others := r.dependencies()
	return max(len(others)-r.setup.core(len(others)), 0)
}

func (r *run) statesPartialCore() bool { return r.setup.Core > 0 && r.spareServers() > 0 }

func (r *run) wantsServersDown() bool { return r.setup.RestDown }

// hadPartialCore reports whether the faults have ended, and not on all servers.
func (r *run) hadPartialCore(string) bool { return len(r.core) > 0 && len(r.core) < len(r.servers) }

// hadSmallestCore reports whether the core was no larger than it must be, and had to do without another server.
func (r *run) hadSmallestCore(string) bool {
	smallest := len(r.core) == len(r.servers)-r.spareServers()
	if r.groups != nil {
		smallest = len(r.core) > 0 && len(r.dispensable(r.groups, r.core)) == 0
	}
	return smallest && (r.setup.RestDown || r.injector.HasLastingFaults())
}

func (r *run) hadWholeRest(string) bool { return r.rest.isComplete() }

// terms are what a strategy must know of a setup if it makes plans and answers by itself.
type terms struct {
	Shape   faults.Shape
	Profile string

	// Answers make a run use the requests that a single choice decides. They are for searches whose runs all have one seed.
	Answers []choice.Override
}

// Terms returns those of the run. They are the zero value if a test has driven it.
func (r *Result) Terms() terms {
	run, ok := runOf(r.World)
	if !ok {
		return terms{}
	}
	t := terms{Shape: run.shape(), Profile: run.setup.Faults}
	t.Shape.Span -= run.origin // from which the times of a plan count
	if run.plannedRest() > 0 { // see drawRest
		t.Answers = append(t.Answers, choice.Override{Key: choice.Key{Domain: "rest", Subject: "after the clients"}, Value: 1})
	}
	if run.setup.RestDown {
		// The core is drawn by two choices for each server that it leaves out: whether it does so, and which one that is.
		for i := range uint64(run.spareServers()) {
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
