package selection

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// A Repeat says how often a task or an action has happened that is told once.
type Repeat struct {
	Times int
	Last  time.Duration
}

// longSeries is from how many attempts on their differences no longer count.
const longSeries = 10

// incidental matches what differs between two attempts: times, durations and the ports of clients.
var incidental = regexp.MustCompile(`\d\d:\d\d:\d\d[.\d]*|\b1[5-9]\d{8}[.\d]*|[\d.]+(ns|µs|ms|s)\b|\.\d+:\d{5}\b`)

// identityOf returns a text that only the repetitions of an action share with it.
func identityOf(a *steps.Action) string {
	content := a.Content()
	if a.Kind == steps.Prints || a.Kind == steps.Queries && !a.Changes() || a.Kind == steps.Invokes || a.Troubled() {
		content = incidental.ReplaceAllString(content, "")
	}
	if a.Kind == steps.Misses {
		content += a.Delay.Round(time.Millisecond).String()
	}
	return fmt.Sprintln(a.Kind, a.Node, a.Peer, content)
}

// shapeOf returns a text that similar actions share, also in another run.
func shapeOf(a *steps.Action) string {
	content := a.Content()
	if a.Kind == steps.UsesDisk {
		content = ""
		for _, o := range a.Disk[:min(len(a.Disk), alike)] {
			content += string(o.Op) + " " + o.File + " "
		}
	}
	return fmt.Sprintln(a.Kind, a.Node, a.Peer, gist(content))
}

// identityOfTask is identityOf for a task. Crash loops count their starts, and print other process IDs.
func identityOfTask(t *steps.Task) string {
	var b strings.Builder
	exits := !t.OfClient && t.Actions[len(t.Actions)-1].Kind == steps.Exits
	for _, a := range t.Actions {
		if exits && a.Kind == steps.Prints {
			b.WriteString(shapeOf(a))
		} else {
			b.WriteString(identityOf(a))
		}
	}
	return b.String()
}

// foldTasks returns the tasks that are no mere repetitions, and counts the others. The same request means something
// else after a crash or a write, so those begin anew.
func (s *Shown) foldTasks(service *steps.Service, focus *Focus, beats map[*steps.Action]bool) (kept []*steps.Task) {
	tasks, raced := service.Tasks, racing(service.Actions)
	futile := futileAttempts(tasks, focus)
	identities, total := make([]string, len(tasks)), make(map[string]int)
	for i, t := range tasks {
		identities[i] = identityOfTask(t)
		total[identities[i]]++
	}
	for i, t := range tasks {
		if futile[t] && total[identities[i]] < longSeries { // otherwise it folds as it is
			identities[i] = outcomeOfAttempt(t, focus)
			total[identities[i]]++
		}
	}
	for identity, series := range seriesOfHeartbeats(tasks, focus, beats) {
		if len(series) >= longSeries {
			for _, i := range series[:len(series)-1] { // the last one shows how far the numbers have come
				identities[i], total[identity] = identity, len(series)
			}
		}
	}
	sinceWrite, sinceCrash := make(map[string]*steps.Task), make(map[string]*steps.Task)
	for i, t := range tasks {
		first := t.Actions[0]
		changes := slices.ContainsFunc(t.Actions, func(a *steps.Action) bool {
			return a.Changes() && (a.Exchange == nil || !a.Exchange.Failed)
		})
		earlier := sinceCrash
		if t.OfClient || len(t.During) > 0 || changes && first.Kind != steps.Starts {
			earlier = sinceWrite
		}
		if first.Kind == steps.Crashes || first.Kind == steps.IsSignaled {
			clear(sinceWrite)
			clear(sinceCrash)
		}
		// A write that happens twice is a common bug, and its reader wants to see both.
		distinct := focus.Proves(t) || raced[t] && !(futile[t] && focus.Stalled) || changes && total[identities[i]] <= 3
		same := earlier[identities[i]]
		if same != nil && !distinct {
			s.Tasks[same] = Repeat{max(s.Tasks[same].Times, 1) + 1, first.At}
			s.ToldBy[t] = same
			continue
		}
		if changes && t.OfClient && !first.Troubled() {
			clear(sinceWrite)
		}
		earlier[identities[i]] = t
		kept = append(kept, t)
	}
	return kept
}

// number matches one that is no part of a name.
var number = regexp.MustCompile(`\b\d+\b`)

func withoutNumbers(text string) string { return number.ReplaceAllString(text, "#") }

// seriesOfHeartbeats returns the indexes of the tasks that have nothing but successful heartbeats, by all but their numbers.
func seriesOfHeartbeats(tasks []*steps.Task, focus *Focus, beats map[*steps.Action]bool) map[string][]int {
	isNews := func(a *steps.Action) bool { return !beats[a] || a.Troubled() || focus.Mentions(a.Content()) }
	series := make(map[string][]int)
	for i, t := range tasks {
		if slices.ContainsFunc(t.Actions, isNews) {
			continue
		}
		identity := ""
		for _, a := range t.Actions {
			identity += fmt.Sprintln(a.Node, a.Peer, withoutNumbers(a.Content()))
		}
		series[identity] = append(series[identity], i)
	}
	return series
}

// futileAttempts returns the middle of each long series of attempts that a node makes in vain, also of several servers in
// turn. Similar ones are repetitions even if each has another ID in it. In a stall, all clients together make one series.
func futileAttempts(tasks []*steps.Task, focus *Focus) map[*steps.Task]bool {
	const allClients = sim.NodeID(0)
	futile, series := make(map[*steps.Task]bool), make(map[sim.NodeID][]*steps.Task)
	end := func(node sim.NodeID) {
		attempts := series[node]
		series[node] = nil
		if len(attempts) < longSeries {
			return
		}
		// An attempt that the violation names may have had an effect, unless all have that name.
		isOther := func(t *steps.Task) bool { return !focus.Mentions(t.Actions[0].Content()) }
		allNamed := !slices.ContainsFunc(attempts, isOther)
		for _, t := range attempts[2 : len(attempts)-1] {
			futile[t] = allNamed || isOther(t)
		}
	}
	for _, t := range tasks {
		first := t.Actions[0]
		node := first.Node
		if focus.Stalled && t.OfClient {
			node = allClients
		}
		switch {
		case first.Exchange == nil, t.Head == nil && !focus.Stalled:
		case first.Troubled(), focus.Stalled && first.At >= focus.Calm: // "not the leader" need not be an error
			series[node] = append(series[node], t)
		case first.Changes(): // a read between two attempts may only ask who leads
			end(node)
		}
	}
	for node := range series {
		end(node)
	}
	return futile
}

// outcomeOfAttempt returns a text that the futile attempts share which are told as one. In a stall it does not matter what each
// has asked for, but only whom, and with which answer.
func outcomeOfAttempt(t *steps.Task, focus *Focus) string {
	a := t.Actions[0]
	if !focus.Stalled {
		return shapeOf(a)
	}
	method, _, _ := strings.Cut(a.Exchange.Asked.Title, " ")
	return fmt.Sprintln(t.OfClient, a.Peer, method, a.Exchange.Received, a.Exchange.Arrived, gist(a.Exchange.Said.Title+" "+a.Exchange.Said.Body))
}

// racing returns the tasks in the middle of which a fault strikes, or the request of another client changes something.
func racing(actions []*steps.Action) map[*steps.Task]bool {
	raced, previous := make(map[*steps.Task]bool), make(map[*steps.Task]int)
	disturbed := -1 // the last action before which or in which that has happened
	for i, a := range actions {
		before, begun := previous[a.Task]
		if begun && (a.AfterFault || disturbed > before) {
			raced[a.Task] = true
		}
		if a.AfterFault || a.Task.OfClient && a.Changes() && !a.Task.Actions[0].Troubled() {
			disturbed = i
		}
		previous[a.Task] = i
	}
	return raced
}

// Proves reports whether a task is an operation of the evidence, or the request that a client has made its assertion about.
func (f *Focus) Proves(t *steps.Task) bool {
	return t == f.LastRequest || t.Operation != nil && f.Evidence[t.Operation.Invoked]
}

// foldActions returns the actions of a task without those that repeat the one before, and without further losses of
// the same segment.
func (s *Shown) foldActions(t *steps.Task) (kept []*steps.Action) {
	latest := make(map[string]*steps.Action)
	for _, a := range t.Actions {
		identity := identityOf(a)
		same := latest[identity]
		if same != nil && (a.Kind == steps.Misses && a.Lost != "" || same == kept[len(kept)-1] && !a.Changes()) {
			s.Repeats[same] = Repeat{max(s.Repeats[same].Times, 1) + 1, a.At}
			continue
		}
		latest[identity] = a
		kept = append(kept, a)
	}
	return kept
}
