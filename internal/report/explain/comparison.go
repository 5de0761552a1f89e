package explain

import (
	"fmt"
	"regexp"
	"slices"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// A comparison is a neighbor that passes, prepared for finding the steps and notes that only one of the runs has.
type comparison struct {
	*explainer // of the neighbor
	has        map[string]bool
	received   map[string]int // how often servers have received each request, by [exchange.demand]
}

// longestCompared limits the events of the runs whose steps are compared, since each step needs its text.
const longestCompared = 200_000

// compare finds out what each neighbor shows.
func (x *explainer) compare(neighbors []Neighbor) {
	for _, n := range neighbors {
		c := Contrast{Without: n.Without, Outcome: outcomeOf(&x.run, n.Result)}
		if n.Passes() && max(len(x.events), len(n.Result.World.Trace().Events)) <= longestCompared {
			other := newComparison(n.Result)
			x.passing = append(x.passing, other)
			c.Instead = x.parting(other)
		}
		x.contrasts = append(x.contrasts, c)
	}
}

func newComparison(r *scenarios.Result) *comparison {
	c := &comparison{explainer: newExplainer(r), has: make(map[string]bool), received: make(map[string]int)}
	for _, s := range c.steps().all {
		if !c.hasPrograms() {
			c.has[c.content(s)] = true
		}
	}
	for i := range c.events {
		e := &c.events[i]
		if e.Kind == sim.NoteEvent {
			c.has[c.gist(e)] = true
		}
	}
	for _, e := range c.exchanges() {
		c.has[e.shape()] = true
		if e.received {
			c.received[e.demand]++
		}
	}
	return c
}

var numbers = regexp.MustCompile(`[0-9][0-9.]*(ns|µs|ms|s)?| +`)

// gist returns a note without its numbers, which are a time or a duration in the logs of most programs.
func (x *explainer) gist(note *sim.TraceEvent) string {
	return x.name(note.Node) + ": " + numbers.ReplaceAllString(note.Detail, "")
}

// lacking returns how many of the passing neighbors have no step or note with this text.
func (x *explainer) lacking(text string) (count int) {
	for _, c := range x.passing {
		if !c.has[text] {
			count++
		}
	}
	return count
}

// parting says where a passing neighbor does something else than the failing run. That is best a step on the way to the
// violation which gets the same message in both. Otherwise it is the first step that only the neighbor has.
func (x *explainer) parting(c *comparison) string {
	if x.hasPrograms() {
		return ""
	}
	instead := x.fork(c)
	if instead == nil {
		instead = x.firstOwnStep(c)
	}
	if instead == nil {
		return ""
	}
	text := fmt.Sprintf("at %v, %s", instead.At.Round(time.Microsecond), c.stepText(instead))
	if len(c.acts(instead, false)) == 0 {
		text += ", and sends nothing"
	}
	return text
}

// fork returns the step of a neighbor that corresponds to the earliest step of the chain which it makes otherwise.
func (x *explainer) fork(c *comparison) *step {
	const near = 100 * time.Millisecond
	for _, s := range slices.Backward(x.chain()) {
		if s.Kind != sim.DeliverEvent || c.has[x.content(s)] {
			continue
		}
		for _, other := range c.steps().all {
			sameMessage := other.Node == s.Node && other.Name == s.Name && c.trigger(other) == x.trigger(s)
			if sameMessage && (other.At-s.At).Abs() < near {
				return other
			}
		}
	}
	return nil
}

// firstOwnStep returns the first step of a neighbor that the failing run does not have. One that is loud
// says more than those just before it.
func (x *explainer) firstOwnStep(c *comparison) *step {
	const considered = 8
	own := make(map[string]bool)
	for _, s := range x.steps().all {
		own[x.content(s)] = true
	}
	var first []*step
	for _, s := range c.steps().all {
		if len(first) < considered && !s.idle() && !own[c.content(s)] {
			first = append(first, s)
		}
	}
	i := slices.IndexFunc(first, (*step).loud)
	if i >= 0 {
		return first[i]
	}
	i = slices.IndexFunc(first, func(s *step) bool { return s.Kind == sim.DeliverEvent })
	if i >= 0 {
		return first[i]
	}
	return nil
}

// until says when an episode ends.
func (x *explainer) until(e *Episode) string {
	switch {
	case e.Fault == "place", e.Fault == "clockstep", e.Fault == "action": // its text says how long it lasts
		return ""
	case e.Ended == 0:
		return ", from here on"
	case e.Kind == FaultEpisode && e.Ended == x.healed():
		return ", until the faults end"
	default:
		return fmt.Sprintf(", until %v", e.Ended.Round(time.Microsecond))
	}
}

// heal returns the event in which the faults end, nil if they do not.
func (x *explainer) heal() *sim.TraceEvent {
	for i := range x.events {
		if e := &x.events[i]; e.Kind == sim.FaultEvent && e.Name == faults.Heal {
			return e
		}
	}
	return nil
}

// healed returns when the faults end, 0 if they do not.
func (x *explainer) healed() time.Duration {
	if e := x.heal(); e != nil {
		return e.At
	}
	return 0
}
