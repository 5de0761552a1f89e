package runpage

import (
	"slices"
	"time"

	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/report/page"
	"seedbed.example/internal/report/steps"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// neededPauses returns the pauses that the failure of a list of steps needs. Its trace has no events for them: a node is
// paused while a timer or a message waits for it.
func neededPauses(r *runner.Result, neighbors []explain.Neighbor) (pauses []page.Span) {
	if r.Config.Steps == nil || len(r.Violations) == 0 {
		return nil
	}
	handlers := steps.Handlers(r.World)
	for _, n := range neighbors {
		if n.Event == 0 || !n.Passes() {
			continue
		}
		for _, event := range n.Events() {
			wait, ok := waitOf(r, handlers, event)
			if ok {
				pauses = withPause(pauses, longestSilence(wait, handlers))
			}
		}
	}
	return pauses
}

// waitOf returns the time for which a pause has held up the firing of a timer, or the message that an event sends.
func waitOf(r *runner.Result, handlers *steps.Run, event uint64) (wait page.Span, ok bool) {
	e := &r.World.Trace().Events[event-1]
	wait.Kind = string(explain.PauseEpisode)
	if e.Kind == sim.TimerEvent {
		late := record.Of(r.World).Fired(event).Late
		wait.Node, wait.Began, wait.Ended = uint64(e.Node.Node()), e.At-late, e.At
		return wait, late > 0
	}
	wait.Node, wait.Began, wait.Ended = uint64(e.Peer.Node()), e.At, r.Simulated
	if arrival := handlers.Arrival[event]; arrival != nil {
		wait.Ended = arrival.At
	}
	isHeldUp := func(m steplist.Mishap) bool { return m.Event == event && m.Kind == steplist.Pause }
	return wait, slices.ContainsFunc(conduct.Of(r.World).Account().Mishaps, isHeldUp)
}

// longestSilence returns the longest part of a wait in which its node makes no step. Before and after the pause, the node
// may handle what is ahead in its queue.
func longestSilence(wait page.Span, handlers *steps.Run) page.Span {
	times := []time.Duration{wait.Began, wait.Ended}
	for _, s := range handlers.Steps {
		if uint64(s.Node.Node()) == wait.Node && wait.Began < s.At && s.At < wait.Ended {
			times = append(times, s.At)
		}
	}
	slices.Sort(times)
	wait.Ended = wait.Began
	for i := 1; i < len(times); i++ {
		if times[i]-times[i-1] > wait.Ended-wait.Began {
			wait.Began, wait.Ended = times[i-1], times[i]
		}
	}
	return wait
}

// withPause adds a pause, or extends the one of its node that it overlaps, since one pause may hold up many things.
func withPause(pauses []page.Span, added page.Span) []page.Span {
	for i := range pauses {
		p := &pauses[i]
		if p.Node == added.Node && p.Began < added.Ended && added.Began < p.Ended {
			p.Began, p.Ended = min(p.Began, added.Began), max(p.Ended, added.Ended)
			return pauses
		}
	}
	return append(pauses, added)
}
