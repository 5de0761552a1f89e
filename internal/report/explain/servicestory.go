package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/report/selection"
	"seedbed.example/internal/report/steps"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/history"
)

// isService reports whether a run is told by the requests of its clients, and not by the handlers of its nodes.
func isService(r *run) bool { return r.result.Inventory().Machines }

func serviceOf(result *runner.Result, until time.Duration) *steps.Service {
	return steps.ReadService(result.World, result.Origin(), until)
}

// serviceStory tells a run with machines, programs or databases.
func serviceStory(r *run, neighbors []Neighbor) *Explanation {
	var passing []*steps.Service
	for _, n := range neighbors {
		if n.Passes() && n.Result.World.Trace() != nil {
			passing = append(passing, serviceOf(n.Result, n.Result.Simulated))
		}
	}
	service, focus := serviceOf(r.result, r.to), focusOf(r)
	r.focusOnAssertion(focus, service)
	r.focusOnLastRequest(focus, service)
	teller := &actionTeller{r, diskTeller{focus, selection.DamagedFiles(service.Actions), selection.Losses(service.Actions, focus)}}
	if r.sought != "" {
		return teller.tellMentions(service)
	}
	shown := selection.Service(service, focus, passing)
	for _, n := range neighbors { // the line of a tested choice must find its place between the actions
		next := slices.IndexFunc(service.Actions, func(a *steps.Action) bool { return a.Event >= n.Event })
		if next >= 0 && service.Actions[next].Kind != steps.Misses {
			service.Actions[next].AfterFault = true
		}
	}
	o := newOutline(teller, service, shown)
	leftOut := o.countHidden()
	return &Explanation{Lines: o.lines, LeftOut: leftOut, Headline: o.headline()}
}

// An outline has the actions of a service in the order of time. The first of each task is a numbered step, and the others
// are nested below it until something else comes between.
type outline struct {
	*actionTeller
	shown     *selection.Shown
	lines     []Line
	numbered  []*steps.Task       // by their numbers, from 1
	firstLine map[*steps.Task]int // its index
	violating *steps.Action
}

func newOutline(teller *actionTeller, service *steps.Service, shown *selection.Shown) *outline {
	o := &outline{actionTeller: teller, shown: shown, firstLine: make(map[*steps.Task]int)}
	o.violating = o.violatingAction(service)
	final := make(map[*steps.Task]*steps.Action)
	for _, a := range shown.Actions {
		final[a.Task] = a
	}
	var open *steps.Task // below whose line the next action can go
	rest := shown.Actions
	for _, a := range service.Actions {
		if a.AfterFault { // whose line will come between
			open = nil
		}
		if len(rest) == 0 || rest[0] != a {
			continue
		}
		rest = rest[1:]
		ends := a.Kind == steps.Answers || a.Kind == steps.Returns
		switch {
		case ends && open == a.Task && final[a.Task] == a: // its place goes without saying
		case a.Kind == steps.Returns && a.Task.Operation.Outcome != history.OK:
			continue
		case open == a.Task:
			last := &o.lines[len(o.lines)-1]
			last.Nested = append(last.Nested, o.line(a))
		case o.number(a.Task) > 0:
			l := o.line(a)
			l.Text = fmt.Sprintf("step %d goes on: %s", o.number(a.Task), l.Text)
			o.lines = append(o.lines, l)
		case a.Kind == steps.Misses: // nobody does that, so it is no step
			l := o.line(a)
			l.Text = withRepeats(l.Text, shown.Tasks[a.Task])
			o.lines = append(o.lines, l)
			open = nil
			continue
		default:
			o.addStep(a)
		}
		open = a.Task
	}
	return o
}

// number returns that of the step with which a task begins, or 0.
func (o *outline) number(t *steps.Task) int { return slices.Index(o.numbered, t) + 1 }

// cite returns words such as "steps 1 and 4", or "" if none of the tasks has a step.
func (o *outline) cite(tasks []*steps.Task) string {
	var names []string
	for i, t := range o.numbered {
		if slices.Contains(tasks, t) {
			names = append(names, fmt.Sprint("step ", i+1))
		}
	}
	return plural(names)
}

func (o *outline) line(a *steps.Action) Line {
	l := Line{At: a.At, Text: withRepeats(o.text(a), o.shown.Repeats[a]), Event: a.Event, Violation: a == o.violating}
	// The event is only the one before.
	if a.Write != nil || a.Kind == steps.Receives || a.Kind == steps.UsesDisk && a.Disk[0].Op == opkind.Open {
		l.Event = 0
	}
	return l
}

func (o *outline) addStep(a *steps.Action) {
	t := a.Task
	o.numbered = append(o.numbered, t)
	o.firstLine[t] = len(o.lines)
	l := o.line(a)
	l.Step = len(o.numbered)
	l.Text = withRepeats(l.Text, o.shown.Tasks[t])
	during := o.cite(t.During)
	if during != "" {
		l.Text = "during " + during + ": " + l.Text
	}
	if o.focus.Proves(t) && t != o.focus.LastRequest {
		l.Violation = t.Operation.Invoked == o.counterexample().Unexplained.Invoked
		if a.Kind == steps.Asks {
			l.Text += "\nas an operation: " + o.operation(t)
		}
	}
	o.lines = append(o.lines, l)
}

// withRemark adds words in parentheses to the first line of a text.
func withRemark(text, remark string) string {
	first, _, _ := strings.Cut(text, "\n")
	return first + " (" + remark + ")" + text[len(first):]
}

func withRepeats(text string, r selection.Repeat) string {
	if r.Times == 0 {
		return text
	}
	return withRemark(text, fmt.Sprintf("%d times until %v", r.Times, moment(r.Last)))
}

// countHidden says in each step what is left out of it, and returns the counts of all else that is.
func (o *outline) countHidden() []string {
	ofTask := make(map[*steps.Task][]*steps.Action)
	var others []*steps.Action
	for _, a := range o.shown.Hidden {
		if o.number(a.Task) > 0 {
			ofTask[a.Task] = append(ofTask[a.Task], a)
			continue
		}
		for range max(o.shown.Tasks[a.Task].Times, 1) {
			others = append(others, a)
		}
	}
	for t, hidden := range ofTask {
		l := &o.lines[o.firstLine[t]]
		l.Text = withRemark(l.Text, "not shown: "+strings.Join(o.counts(hidden), ", "))
	}
	return o.counts(others)
}

// counts returns phrases such as "12 statements".
func (o *outline) counts(actions []*steps.Action) (phrases []string) {
	counts := make(map[string]int)
	for _, a := range actions {
		if a.Kind != steps.Starts || a.At > 0 {
			counts[nounOf(a)] += max(o.shown.Repeats[a].Times, 1) * max(len(a.Disk), 1)
		}
	}
	for _, noun := range sorted.Keys(counts) {
		phrases = append(phrases, prose.LargeCount(counts[noun], noun))
	}
	return phrases
}

func nounOf(a *steps.Action) string {
	switch a.Kind {
	case steps.Asks:
		if a.Task.Early {
			return "start-up request"
		}
		if a == a.Task.Head {
			return "client request"
		}
		if a.Exchange.Protocol == "Redis" {
			return "Redis command"
		}
		return "request"
	case steps.Invokes:
		return "operation"
	case steps.Queries:
		return "statement"
	case steps.UsesDisk:
		return "disk call"
	case steps.Prints:
		return "log line"
	case steps.Sends:
		return "message"
	case steps.Refuses:
		return "refused connection"
	case steps.Misses, steps.Receives:
		return "lost or late packet"
	case steps.Starts:
		return "restart"
	case steps.IsSignaled:
		return "signal"
	}
	return "stop"
}
