package explain

import (
	"reflect"
	"slices"

	"seedbed.example/internal/base/friend"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// maxCrashes is how many lines there are about crashes, restarts and pauses.
const maxCrashes = 8

// addCrashes adds which nodes crashed, halted, restarted or were paused.
func (x *explainer) addCrashes() {
	x.omitRepeatedCrashes()
	var lines []line
	for i := range x.episodes {
		e := &x.episodes[i]
		if !e.overlaps(x.faultsFrom, x.to) || x.repeated[i] {
			continue
		}
		switch e.Kind {
		case DownEpisode:
			lines = append(lines, x.crash(e)...)
			if e.Ended != 0 && e.Ended <= x.to {
				lines = append(lines, x.restart(e)...)
			}
		case PauseEpisode:
			lines = append(lines, line{Line{At: e.Began, Text: x.name(e.Node) + " is paused" + x.until(e) + x.point(e)}, e.event})
		}
	}
	x.addLatest(lines, maxCrashes)
}

// omitRepeatedCrashes marks the crashes of a node that are neither its first nor its last, so
// that a crash loop takes only a few lines. Halts count separately, so that they don't hide the crash that caused them.
func (x *explainer) omitRepeatedCrashes() {
	type series struct {
		node  sim.NodeID
		halts bool
	}
	x.repeated = make([]bool, len(x.episodes))
	earlier := make(map[series][]int) // indexes of episodes
	for i := range x.episodes {
		e := &x.episodes[i]
		if e.Kind != DownEpisode || !e.overlaps(x.faultsFrom, x.to) {
			continue
		}
		s := series{e.Node, e.Text != ""}
		if n := len(earlier[s]); n > 1 {
			x.repeated[earlier[s][n-1]] = true
		}
		earlier[s] = append(earlier[s], i)
	}
}

// crash describes a crash. Nodes that crash at the same time share the line of the
// first.
func (x *explainer) crash(e *Episode) []line {
	if e.Text != "" {
		return []line{x.halt(e)}
	}
	var down []sim.NodeID
	for i := range x.episodes {
		if other := &x.episodes[i]; other.Kind == DownEpisode && other.Text == "" && other.Began == e.Began && !x.repeated[i] {
			if other.event < e.event {
				return nil
			}
			down = append(down, other.Node)
		}
	}
	slices.Sort(down)
	verb := " crashes"
	if len(down) > 1 {
		verb = " crash"
	}
	return []line{{Line{At: e.Began, Text: x.names(down) + verb + x.lostWrites(e, down) + x.point(e) + x.lastChanges(e, down) + x.sizes(e, down) + x.undone(e, down)}, e.event}}
}

// restart describes a restart with the notes that the node made. A role that it
// took has a line of its own. There is none if a crash has ended the episode.
func (x *explainer) restart(e *Episode) []line {
	at, text := e.Ended, x.name(e.Node)+" restarts"
	for i := range x.events {
		if next := &x.events[i]; next.ID > e.event && next.Kind == sim.CrashEvent && next.Node == e.Node {
			break
		}
		if boot := &x.events[i]; boot.Kind == sim.BootEvent && boot.Node == e.Node && boot.At == e.Ended {
			text += x.newVersion(boot)
			notes := slices.DeleteFunc(x.handled(boot, sim.NoteEvent), func(e *sim.TraceEvent) bool {
				return changesRole(e) || !x.relevant(e) || x.explained[e.ID]
			})
			if notes := x.join(notes); notes != "" {
				text += ": " + notes
			}
			return []line{{Line{At: at, Text: text}, boot.ID}}
		}
	}
	return nil
}

// point says at which point of its code a node crashed or was paused, if the plan
// names a point and not a time.
func (x *explainer) point(e *Episode) string {
	text, missed := "", x.result.NotInjected()
	for _, entry := range x.result.Plan {
		p, ok := entry.Fault.(faults.Point)
		begins := friend.Of(x.result).Timed(entry).At
		switch {
		case !ok && begins == e.Began:
			return ""
		case ok && (p.Then == "pause") != (e.Kind == PauseEpisode) || slices.ContainsFunc(missed, func(m faults.Entry) bool { return reflect.DeepEqual(m, entry) }):
		case ok && slices.Contains(p.Nodes, e.Node) && begins <= e.Began && (entry.For == 0 || e.Began <= begins+entry.For):
			text = ", as planned: " + Named(x.result, p)
		}
	}
	return text
}
