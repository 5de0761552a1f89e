package explain

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/report/chart"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/history"
)

// An overload describes a run by its load, retries and queues.
type overload struct {
	*load
	*pool                  // the bottleneck
	end      time.Duration // of the last request
	from, to time.Duration // the period that the figures describe
	latency  time.Duration // the median of its successful operations
	faulty   bool          // there were faults before from
	missed   bool          // the run has missed an objective
}

// newOverload returns nil unless a recorded run has missed an objective, or has held and has servers that report their
// queues.
func newOverload(r *runner.Result) *overload {
	trace, missed := r.World.Trace(), len(r.Violations) > 0 && checkname.Is(r.Violations[0].Checker, checkname.Objectives)
	if trace == nil || !missed && (r.Verdict != checkers.Holds || len(trace.Statuses) == 0) {
		return nil
	}
	l := measureLoad(r.World)
	p := l.bottleneck()
	if p == nil || len(l.offered) < 2 || !missed && p.queue == nil {
		return nil
	}
	o := &overload{load: l, pool: p, end: slices.Max(l.offered), missed: missed}
	if last := slices.Max(p.sent); last > o.end+o.end/4 { // clients that only repeat requests begin no operations
		o.end = last
	}
	if o.end == 0 {
		return nil
	}
	o.choosePeriod(r)
	return o
}

// choosePeriod chooses the time after the last fault or, if an objective was missed, the part of it in which operations
// failed.
func (o *overload) choosePeriod(r *runner.Result) {
	o.to = o.end
	for _, e := range Episodes(r) {
		if e.Kind != RoleEpisode && e.Ended != 0 && e.Ended < o.end {
			o.from, o.faulty = max(o.from, e.Ended), true
		}
	}
	var failed, took []time.Duration
	operations := r.World.History().Operations()
	for i := range operations {
		if op := &operations[i]; op.Outcome != history.OK && op.Call >= o.from {
			failed = append(failed, op.Call)
		}
	}
	if o.missed && len(failed) > 0 && slices.Max(failed)-slices.Min(failed) >= o.step() {
		o.from, o.to = slices.Min(failed), slices.Max(failed)
	}
	for i := range operations {
		if op := &operations[i]; op.Outcome == history.OK && op.Return >= o.from && op.Return < o.to {
			took = append(took, op.Return-op.Call)
		}
	}
	sorted.Func(took, cmp.Compare)
	if len(took) > 0 {
		o.latency = took[len(took)/2]
	}
}

func (o *overload) rate(times []time.Duration) float64 { return perSecond(times, o.from, o.to) }

// storms reports whether retries have raised the load by half, and a queue shows that the servers can't bear it.
func (o *overload) storms() bool {
	mean, _ := o.waiting(o.from, o.to)
	return o.retried() && mean >= float64(len(o.servers))
}

func (o *overload) retried() bool { return 3*o.rate(o.retries) >= o.rate(o.sent) && o.rate(o.sent) > 0 }

// cause says in one sentence what the figures show, or "" if they show no cause.
func (o *overload) cause() string {
	mean, _ := o.waiting(o.from, o.to)
	sent, after := o.rate(o.sent), ""
	if o.faulty {
		after = " after the faults have ended"
	}
	switch factor := sent / (sent - o.rate(o.retries)); {
	case !o.missed:
		return ""
	case o.storms() && factor > 100:
		return fmt.Sprintf("a retry storm: retries alone keep the queue of %s full%s", o.name, after)
	case o.storms():
		return fmt.Sprintf("a retry storm: retries multiply the load on %s by %.1f, and keep the queue full%s",
			o.name, factor, after)
	case mean >= float64(len(o.servers)):
		return fmt.Sprintf("an overload: requests queue up at %s%s", o.name, after)
	case o.retried():
		return fmt.Sprintf("%.0f%% of the requests to %s are retries%s", 100*o.rate(o.retries)/sent, o.name, after)
	case 4*sent < 3*o.rate(o.offered) && 4*o.rate(o.good) <= 5*sent: // with more answers, a cache has given them
		return fmt.Sprintf("%.0f%% of the requests are not passed on to %s%s",
			100-100*sent/o.rate(o.offered), o.name, after)
	}
	return ""
}

// figures returns a sentence each about the clients, the requests to the bottleneck, and its queue.
func (o *overload) figures() []string {
	rate := func(times []time.Duration) string { return number(o.rate(times)) }
	latency := ""
	if o.latency > 0 {
		latency = fmt.Sprintf(", in a median of %v", o.latency.Round(100*time.Microsecond))
	}
	lines := []string{
		fmt.Sprintf("From %v to %v, clients made %s requests a second, and %s a second succeeded%s.",
			o.from.Round(time.Millisecond), o.to.Round(time.Millisecond), rate(o.offered), rate(o.good), latency),
		fmt.Sprintf("Each second, %s requests were sent to %s, %s of them retries, and %s were answered or refused.",
			rate(o.sent), o.name, rate(o.retries), rate(o.answered)),
	}
	if o.queue != nil {
		mean, longest := o.waiting(o.from, o.to)
		lines = append(lines, fmt.Sprintf("The queue there had %s requests on average, and %d at most.",
			number(mean), longest))
	}
	return lines
}

func number(n float64) string {
	if n < 0.05 {
		return "0"
	}
	return prose.Rate(n)
}

// overloadLines says when retries began to matter, and when the queue was longest.
func overloadLines(r *run) (lines []*faultLine) {
	if !r.missedObjective() {
		return nil
	}
	o := newOverload(r.result)
	if o == nil || o.queue == nil {
		lines = unansweredLines(r)
	}
	if o == nil {
		return lines
	}
	step := o.step()
	for at := time.Duration(0); at < o.end && o.retried(); at += step {
		sent, retries := perSecond(o.sent, at, at+step), perSecond(o.retries, at, at+step)
		if 3*retries >= sent && sent > 0 {
			i := slices.IndexFunc(o.retries, func(t time.Duration) bool { return t >= at })
			text := fmt.Sprintf("retries raise the load on %s from %s to %s requests a second",
				o.name, number(sent-retries), number(sent))
			lines = append(lines, &faultLine{Line: Line{At: o.retries[i], Text: text}})
			break
		}
	}
	if _, longest := o.waiting(0, r.to); longest > len(o.servers) {
		i := slices.IndexFunc(o.queue, func(q queueLength) bool { return q.length == longest })
		text := fmt.Sprintf("the queue of %s is at its longest: %d requests wait", o.name, longest)
		lines = append(lines, &faultLine{Line: Line{At: o.queue[i].at, Text: text}})
	}
	return lines
}

// missedObjective reports whether the violation is a matter of quantities, as that of a budget is too.
func (r *run) missedObjective() bool {
	return r.violation != nil && (checkname.Is(r.violation.Checker, checkname.Objectives) || checkname.Is(r.violation.Checker, checkname.Budget))
}

// unansweredLines has the last operations that have not succeeded.
func unansweredLines(r *run) (lines []*faultLine) {
	const most = 3
	for _, op := range r.result.World.History().Operations() {
		if op.Outcome != history.OK && op.Call <= r.to {
			lines = append(lines, &faultLine{Line: Line{At: op.Call, Text: fmt.Sprintf("client %d has no success with: %v", op.Client, op.Input)}})
		}
	}
	return lines[max(0, len(lines)-most):]
}

// step returns a round time in which clients make about ten requests or more, and of which a run has at most 100.
func (o *overload) step() time.Duration {
	least := max(o.end/100, o.end/time.Duration(max(len(o.offered)/10, 1)))
	for unit := time.Millisecond; ; unit *= 10 {
		for _, step := range []time.Duration{unit, 2 * unit, 5 * unit} {
			if step >= least {
				return step
			}
		}
	}
}

// series returns a value for each step of the run, at its middle. The last step also takes what is left.
func (o *overload) series(name string, tone chart.Tone, value func(from, to time.Duration) float64) chart.Series {
	s, step := chart.Series{Name: name, Tone: tone}, o.step()
	for from, to := time.Duration(0), step; from < o.end; from, to = to, to+step {
		if to+step/2 > o.end {
			to = o.end
		}
		s.Points = append(s.Points, chart.Point{(from + (to-from)/2).Seconds(), math.Round(10*value(from, to)) / 10})
	}
	return s
}

// Sections returns charts of the load, the retries and the queue, if a recorded run has missed an objective, or has
// held and has servers that report their queues.
func Sections(r *runner.Result) []chart.Section {
	o := newOverload(r)
	if o == nil {
		return nil
	}
	rates := func(name string, tone chart.Tone, times []time.Duration) chart.Series {
		return o.series(name, tone, func(from, to time.Duration) float64 { return perSecond(times, from, to) })
	}
	figure := func(name string, times []time.Duration) chart.Figure {
		return chart.Figure{Name: name, Value: number(o.rate(times)) + "/s"}
	}
	requests := chart.Axis{Label: "requests", Unit: "/s"}
	s := chart.Section{
		Title: "Load, retries and queues", Text: strings.Join(o.figures(), " "), Explains: o.missed,
		Figures: []chart.Figure{figure("offered load", o.offered), figure("goodput", o.good), figure("retries", o.retries)},
		Charts: []chart.Chart{
			{Title: "What clients ask for and get", X: chart.RunTime(), Y: requests, Series: []chart.Series{
				rates("offered load", chart.Muted, o.offered), rates("goodput", chart.Good, o.good),
			}},
			{Title: "Requests to " + o.name, X: chart.RunTime(), Y: requests, Series: []chart.Series{
				rates("all requests", "", o.sent), rates("retries", chart.Bad, o.retries),
				rates("answered or refused", chart.Muted, o.answered),
			}},
		},
	}
	if o.queue != nil {
		mean, _ := o.waiting(o.from, o.to)
		s.Figures = append(s.Figures, chart.Figure{Name: "mean queue", Value: number(mean)})
		s.Charts = append(s.Charts, chart.Chart{
			Title: "Queue of " + o.name, X: chart.RunTime(), Y: chart.Axis{Label: "waiting requests"},
			Series: []chart.Series{o.series("queue length", "", func(from, to time.Duration) float64 {
				mean, _ := o.waiting(from, to)
				return mean
			})},
		})
	}
	return []chart.Section{s}
}
