package maelstrom

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// A Log says which events of a run to list.
type Log struct{ Sent, Received, Stderr bool }

// Lines returns all those events of a recorded run.
func (l Log) Lines(r *runner.Result) (lines []string) {
	events := r.World.Trace().Events
	for _, e := range events {
		switch {
		case e.Kind == sim.SendEvent && l.Sent:
			lines = append(lines, stamp(e.At, "send "+describe(r.World, &e, len(e.Detail))))
		case e.Kind == sim.DeliverEvent && l.Received:
			sent := &events[e.Cause-1]
			lines = append(lines, stamp(e.At, "recv "+describe(r.World, sent, len(sent.Detail))))
		case e.Kind == sim.NoteEvent && l.Stderr:
			lines = append(lines, stamp(e.At, r.World.Name(e.Node)+": "+clip(e.Detail, len(e.Detail))))
		}
	}
	return lines
}

func stamp(at time.Duration, text string) string {
	return fmt.Sprintf("%12v  %s", at.Round(time.Microsecond), text)
}

func describe(w *engine.World, sent *sim.TraceEvent, longest int) string {
	return fmt.Sprintf("%s -> %s %s", w.Name(sent.Node), w.Name(sent.Peer), clip(sent.Detail, longest))
}

// How much a line of the story says about the violation, most first.
const (
	essential = iota // faults, and the requests and replies of the operations that show the violation
	related          // what those requests have caused, and what has caused those replies
	operation        // other messages of clients
	lost
	other
)

// A storyLine stands for an event, and for later ones that differ only in their IDs.
type storyLine struct {
	event  *sim.TraceEvent
	text   string
	rank   int
	times  int
	latest time.Duration
}

// messageIDs matches what differs between a message and its repetition.
var messageIDs = regexp.MustCompile(`"(msg_id|in_reply_to)": *\d+`)

// logTime matches the time with which package log begins a line.
var logTime = regexp.MustCompile(`^\d{4}/\d\d/\d\d \d\d:\d\d:\d\d(\.\d+)? `)

// Story returns the messages, faults and log lines that show how a recorded run has failed. It also returns how many
// further messages there were.
func Story(r *runner.Result) (lines []string, omitted int) {
	const most = 40
	all := storyLines(r, other+1)
	if len(all) > most {
		all = storyLines(r, lost)
	}
	slices.Reverse(all) // what is nearer to the failure says more
	slices.SortStableFunc(all, func(a, b *storyLine) int { return cmp.Compare(a.rank, b.rank) })
	for _, l := range all[min(len(all), most):] {
		if l.event.Kind == sim.SendEvent {
			omitted += l.times
		}
	}
	all = all[:min(len(all), most)]
	slices.SortFunc(all, func(a, b *storyLine) int { return cmp.Compare(a.event.ID, b.event.ID) })
	for _, l := range all {
		if l.times > 1 {
			l.text += fmt.Sprintf("  (%d times until %v)", l.times, l.latest.Round(time.Microsecond))
		}
		lines = append(lines, stamp(l.event.At, l.text))
	}
	return lines, omitted
}

// storyLines returns a line for each event. From a rank on, repetitions share one.
func storyLines(r *runner.Result, folded int) (all []*storyLine) {
	w, events := r.World, r.World.Trace().Events
	ranks, dropped := rankEvents(r), make(map[uint64]bool)
	if evidence := explain.Evidence(r); len(evidence) > 0 { // what follows the last of it can't be the cause
		events = events[:slices.Max(evidence)]
	}
	for _, e := range events {
		if e.Kind == sim.DropEvent {
			dropped[e.Cause] = true
		}
	}
	same := make(map[string]*storyLine)
	for i := range events {
		e := &events[i]
		l := &storyLine{event: e, rank: ranks[e.ID]}
		switch {
		case e.Kind == sim.FaultEvent && (e.Node == 0 || strings.Contains(e.Name, "pause")):
			l.text, l.rank = fault(w, e, l.rank)
		case e.Kind == sim.FaultEndEvent:
			l.text, l.rank = "the partition ends", essential
		case e.Kind == sim.NoteEvent:
			l.text = w.Name(e.Node) + " logs: " + clip(logTime.ReplaceAllString(e.Detail, ""), longestText/2)
		case e.Kind != sim.SendEvent, len(w.History().Operations()) > 0 && (w.Name(e.Node) == "c0" || w.Name(e.Peer) == "c0"):
		case dropped[e.ID]:
			l.text, l.rank = describe(w, e, longestText/2)+"  LOST", min(l.rank, lost)
		default:
			l.text = describe(w, e, longestText/2)
		}
		if l.text == "" {
			continue
		}
		key := fmt.Sprint(l.rank, messageIDs.ReplaceAllString(l.text, ""))
		if l.rank < folded || same[key] == nil {
			same[key], all = l, append(all, l)
		}
		same[key].times, same[key].latest = same[key].times+1, e.At
	}
	return all
}

// fault describes a partition, or the pause of a goroutine.
func fault(w *engine.World, e *sim.TraceEvent, rank int) (string, int) {
	switch {
	case e.Node != 0:
		return w.Name(e.Node) + ": " + e.Name, min(rank, related)
	case e.Name == "heal":
		return "", rank
	}
	return e.Detail, essential
}

// rankEvents returns the rank of each event by its ID.
func rankEvents(r *runner.Result) []int {
	w, events := r.World, r.World.Trace().Events
	ranks := slices.Repeat([]int{other}, len(events)+1)
	follows := make([]bool, len(events)+1) // from a request that shows the violation
	evidence := explain.Evidence(r)
	showing := make(map[sim.NodeID]bool) // clients that are in such an operation
	for _, e := range events {
		switch {
		case e.Kind == sim.InvokeEvent:
			showing[e.Node] = slices.Contains(evidence, e.ID)
		case e.Kind == sim.SendEvent && (w.Client(e.Node) != 0 || w.Client(e.Peer) != 0):
			ranks[e.ID] = operation
			if showing[e.Node] || showing[e.Peer] {
				ranks[e.ID], follows[e.ID] = essential, showing[e.Node]
			}
		case follows[e.Cause] && e.Kind != sim.TimerEvent: // a periodic timer would follow from everything
			ranks[e.ID], follows[e.ID] = related, true
		}
	}
	for _, e := range events {
		if e.Kind == sim.ViolationEvent || e.Kind == sim.ReturnEvent && slices.Contains(evidence, e.ID) {
			for id := e.Cause; id != 0 && events[id-1].Kind != sim.TimerEvent; id = events[id-1].Cause {
				ranks[id] = min(ranks[id], related)
			}
		}
	}
	return ranks
}
