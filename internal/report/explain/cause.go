package explain

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/prose"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// Cause says in one line why a recorded run has failed, if the trace shows more than its violation says: an overload,
// a server that can't start, an error that recurs while clients wait, or a new version. Otherwise it returns "".
func Cause(r *scenarios.Result) string {
	if len(r.Violations) == 0 || r.World.Trace() == nil {
		return ""
	}
	if o := newOverload(r); o != nil {
		return o.cause()
	}
	x := newExplainer(r)
	if !x.stalled() {
		return x.changedVersions()
	}
	return cmp.Or(x.lastingHalt(), x.repeatedError(), x.changedVersions())
}

// changedVersions says which programs have started with another version, if the run has no other kind of fault.
func (x *explainer) changedVersions() string {
	other := func(e faults.Entry) bool {
		e = friend.Of(x.result).Timed(e)
		return e.At <= x.to && !slices.Contains([]string{"upgrade", "rollback"}, faults.KindOf(e.Fault))
	}
	if slices.ContainsFunc(x.result.Plan, other) || len(x.result.Plan) == 0 {
		return ""
	}
	var changes []string
	for i := range x.events {
		if e := &x.events[i]; e.Kind == sim.BootEvent && e.At <= x.to && x.newVersion(e) != "" {
			changes = append(changes, x.result.World.Name(e.Node)+" restarts"+x.newVersion(e))
		}
	}
	if changes == nil {
		return ""
	}
	return "a change of version, which is the only fault: " + someOf(changes)
}

// Lead returns the lines with which the report of a failure begins, before its violation: the [Cause], and the figures
// of an overload. It returns "" if there are none.
func Lead(r *scenarios.Result) string {
	var lines []string
	if cause := Cause(r); cause != "" {
		lines = append(lines, "Cause: "+cause)
	}
	if o := newOverload(r); o != nil && o.missed && (lines != nil || o.queue != nil) {
		if lines == nil {
			lines = append(lines, "Load:")
		}
		lines = append(lines, o.figures()...)
	}
	return strings.Join(lines, "\n")
}

// lastingHalt describes the server that was the first to halt by itself and has not stayed up since.
func (x *explainer) lastingHalt() string {
	type series struct {
		first, latest *Episode
		times         int
	}
	halts := make(map[sim.NodeID]series)
	for i := range x.episodes {
		e := &x.episodes[i]
		if e.Kind != DownEpisode || e.Text == "" || e.Began > x.to || x.result.World.Client(e.Node) > 0 {
			continue
		}
		if name := x.event(e.event).Name; name == "kill" || name == "stop" {
			continue
		}
		s := halts[e.Node]
		if s.first == nil || s.latest.Text != e.Text {
			s = series{first: e}
		}
		halts[e.Node] = series{s.first, e, s.times + 1}
	}
	var worst series
	for _, id := range x.result.World.Servers() {
		s := halts[id]
		// A program may take a while to exit, so it can be up at the end.
		recurs := s.times > 1 && s.latest.Began > (x.expectedSince()+x.to)/2
		if s.first == nil || !recurs && s.latest.Ended != 0 && s.latest.Ended <= x.to {
			continue
		}
		if worst.first == nil || s.first.Began < worst.first.Began {
			worst = s
		}
	}
	if worst.first == nil {
		return ""
	}
	verb, reason := "halted", prose.FirstLines(worst.latest.Text, 1)
	if output := x.printedBefore(x.event(worst.latest.event)); len(output) > 0 {
		verb, reason = "exited", fmt.Sprintf("%s (%s)", complaint(output), reason)
	}
	name, since := x.result.World.Name(worst.first.Node), worst.first.Began.Round(time.Millisecond)
	if worst.times == 1 {
		return fmt.Sprintf("%s %s at %v: %s", name, verb, since, reason)
	}
	return fmt.Sprintf("%s has %s %d times since %v: %s", name, verb, worst.times, since, reason)
}

var errorWords = regexp.MustCompile(`(?i)\b(err(or)?|fatal|fail(s|ed|ure)?|corrupt(ed|ion)?|cannot|unable|invalid)\b`)

// complaint returns the last line of a program's output that looks like an error, or else its last line.
func complaint(output []string) string {
	line := output[len(output)-1]
	for _, other := range output {
		if errorWords.MatchString(other) {
			line = other
		}
	}
	return prose.FirstLines(logTime.ReplaceAllString(line, ""), 1)
}

// repeatedError describes the error that a program has printed most often while clients made no progress.
func (x *explainer) repeatedError() string {
	if !x.result.World.HasMachines() {
		return ""
	}
	const often = 3
	var worst utterance
	times, since := make(map[utterance]int), x.expectedSince()
	for i := range x.events {
		e := &x.events[i]
		if e.Kind != sim.NoteEvent || isSQL(e) || e.At < since || e.At > x.to || x.result.World.Client(e.Node) > 0 ||
			!errorWords.MatchString(e.Detail) {
			continue
		}
		p := uttered(e.Node, prose.FirstLines(e.Detail, 1))
		if times[p]++; times[p] > times[worst] {
			worst = p
		}
	}
	if times[worst] < often {
		return ""
	}
	return fmt.Sprintf("%s has printed %d times since %v: %s",
		x.result.World.Name(worst.node), times[worst], since.Round(time.Millisecond), worst.text)
}
