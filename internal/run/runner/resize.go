package runner

import (
	"maps"
	"slices"
	"strconv"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/plugin/watch/figures"
	"seedbed.example/sim/choice"
)

// The search may choose the span and the numbers of clients and operations, if the test has left them open. They are then
// parameters of the run like any other, so files save them and shrinking makes them smaller.

// lengthenSpan makes the span as long as wanted, as far as that adds at most a multiple of the usual cost of a run.
func (p *planner) lengthenSpan(wanted time.Duration, costs uint64) {
	if !p.allowsOvertime(p.allowed) || !p.isParameter("span") {
		return
	}
	const cheapRun = 2_000 // events that take less time than it does to start the servers
	affordable := costs * max(p.survey.events, cheapRun) / max(p.survey.idleEvents, 1)
	span := min(wanted, p.shape.Span+time.Duration(affordable)*time.Second, longestOutage).Truncate(time.Second)
	if span > p.shape.Span {
		p.setSpan(span)
	}
}

// shortenSpan makes clients send their operations within a shorter time.
func (p *planner) shortenSpan(span time.Duration) {
	if !p.setup.spanIsSet && p.isParameter("span") {
		p.setSpan(span)
	}
}

func (p *planner) setSpan(span time.Duration) {
	p.shape.Span = span
	p.sizes["span"] = span.String()
}

// addLoad multiplies the operations, and reports whether the test allows that.
func (p *planner) addLoad(factor int) bool {
	l := &p.setup.Workload
	// A client of the test's own may count on the number, and so may a budget.
	isKnown := l.Store != nil && l.Client == nil || p.setup.readyMade()
	if !isKnown || !p.isOpen("operations") || figures.Of(p.world) != nil || p.usualLoad {
		return false
	}
	p.sizes["operations"] = strconv.Itoa(factor * l.Operations)
	return true
}

// isParameter reports whether the scenario has a parameter, and neither a default nor a value for it.
func (b *basis) isParameter(id string) bool {
	isOpen := func(declared Parameter) bool { return declared.ID == id && declared.Default == "" }
	return b.config.Parameters[id] == "" && slices.ContainsFunc(b.scenario.Parameters, isOpen)
}

// isOpen reports whether the setup has no value for such a parameter either.
func (b *basis) isOpen(id string) bool {
	return b.isParameter(id) && !slices.Contains(b.setup.stated, id)
}

// choose notes the value that the search has given a parameter.
func (pl *planning) choose(id, value string) {
	if pl.sizes == nil {
		pl.sizes = make(Values)
	}
	pl.sizes[id] = value
}

// Nodes have no survey, since their own runs are cheap and show their timers. If those are too long for the span, half of the
// seeds are made again with a longer one.

// mayLengthenSpan reports whether the search decides the span of such runs.
func (pl *planning) mayLengthenSpan() bool {
	return pl.isDefaultSearch() && pl.isParameter("span") && pl.allowsOvertime(pl.allowance()) && pl.setup.Script == nil
}

func (s *series) hasShortSpan(r *Result) bool {
	if r.Verdict != checkers.Holds || r.run == nil || r.run.wantedSpan == 0 || s.start.longerSpan > 0 {
		return false
	}
	return choice.NewStream(r.run.source, "plan", "longer span").N(2) == 1
}

func (s *series) takeLongerSpan(r *Result) (*Result, error) {
	s.start.longerSpan = min(r.run.wantedSpan, longestOutage).Truncate(time.Millisecond)
	return s.begin()
}

// takeLongerSpan must precede the plan, whose lengths are parts of the span.
func (pl *planning) takeLongerSpan() {
	if pl.longerSpan > 0 {
		pl.setup.Span, pl.phases.faultsEnd = pl.longerSpan, pl.longerSpan
		pl.choose("span", pl.longerSpan.String())
	}
}

// resize gives the run the sizes that its style has chosen. It is called before any client has started.
func (r *run) resize(result *Result) {
	sizes := r.planning.sizes
	if r.drawsPlan { // the configuration may have those of another seed
		result.Config.Drawn = sizes
	}
	if len(sizes) == 0 {
		return
	}
	maps.Copy(result.Values, sizes)
	if sizes["span"] != "" {
		r.setup.Span = sizes.Duration("span")
		r.phases.faultsEnd = r.setup.Span
		r.expectStarts()
	}
	if sizes["operations"] != "" {
		r.setup.Workload.Operations = sizes.Int("operations")
	}
	if r.clients != nil {
		r.clients.Operations, r.clients.faultTime = r.setup.Workload.Operations, r.setup.Span
	}
}

// isUndecidedUnderLoad reports whether a history may be too hard to check only because it has more operations than the test has
// asked for, or clients with habits. Such a run has shown no violation, so none is lost if it is made again without those.
func (s *series) isUndecidedUnderLoad(r *Result) bool {
	if r.reasonKind != reason.Undecided || r.run == nil {
		return false
	}
	return r.run.planning.sizes["operations"] != "" || r.run.planning.hasHabits
}

func (s *series) dropLoad(*Result) (*Result, error) {
	s.start.usualLoad = true
	return s.begin()
}
