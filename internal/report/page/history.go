package page

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// A Check is the verdict on a recorded history. Its page is that of a run which has only clients.
type Check struct {
	File       string
	Property   string // that was checked
	History    *history.History
	Verdict    checkers.Verdict
	Summary    string // what the check has examined, or why its verdict is unknown
	Violations []checkers.Violation

	Model    models.Model        // for Porcupine's picture; the zero value if the check has no sequential model
	Notation func(string) string // respells the values in a text as the file has them

	Metadata func(*history.Operation) string // what else is known of an operation; it may be nil

	Faults  []Fault // that its file records
	Initial int     // how many operations History has before those of the file
}

// mostOperations is how many operations of a history the page has, besides those that show its violation.
const mostOperations = 2000

// Write writes the page.
func (c *Check) Write(out io.Writer) error {
	p := newHistoryData(c.heading())
	p.Orders = Orders(c.History, c.Model, 0, clientName)
	shown := c.shownOperations()
	p.Recorded = prose.LargeCount(c.History.Len(), "operation") + ", " + c.Summary
	if len(shown) < c.History.Len() {
		p.Recorded += fmt.Sprintf(". This page has %s of them", prose.Large(len(shown)))
	}
	c.addOperations(p, shown)
	c.addStory(p)
	return Viewer(p.Title, []*historyData{p}).Write(out)
}

func (c *Check) heading() Heading {
	h := Heading{
		Title: c.File + ": " + string(c.Verdict), Scenario: c.File + " as " + c.Property, Verdict: string(c.Verdict),
	}
	if c.Verdict == checkers.Unknown {
		h.Headline = c.Summary
	}
	h.AddViolations(c.Violations)
	return h
}

// counterexample returns that of the first violation. It is empty if there is none.
func (c *Check) counterexample() *checkers.Counterexample {
	if len(c.Violations) == 0 || c.Violations[0].Counterexample == nil {
		return new(checkers.Counterexample)
	}
	return c.Violations[0].Counterexample
}

// same reports whether two operations are one. A checker may have numbered the calls of its history in another way.
func same(a, b *history.Operation) bool {
	return a.Client == b.Client && a.Call == b.Call && a.Return == b.Return && fmt.Sprint(a.Input) == fmt.Sprint(b.Input)
}

// evidence returns the indexes of the operations of the counterexample in the history, and that of its wrong answer or -1.
func (c *Check) evidence() (indexes map[int]bool, wrong int) {
	all, proof := c.History.Operations(), c.counterexample()
	find := func(wanted *history.Operation) int {
		at, found := slices.BinarySearchFunc(all, wanted, func(op history.Operation, wanted *history.Operation) int {
			return cmp.Compare(op.Invoked, wanted.Invoked)
		})
		if found && same(&all[at], wanted) {
			return at
		}
		// Without times, a client's operations may look alike, and the nearest number decides.
		best := -1
		for i := range all {
			if same(&all[i], wanted) && (best < 0 || apart(&all[i], wanted) < apart(&all[best], wanted)) {
				best = i
			}
		}
		return best
	}
	indexes = make(map[int]bool)
	for i := range proof.Operations {
		indexes[find(&proof.Operations[i])] = true
	}
	delete(indexes, -1)
	if len(proof.Operations) == 0 {
		return indexes, -1
	}
	return indexes, find(&proof.Unexplained)
}

func apart(a, b *history.Operation) uint64 {
	return max(a.Invoked, b.Invoked) - min(a.Invoked, b.Invoked)
}

// A shownOperation is one that the page has.
type shownOperation struct {
	*history.Operation
	evidence, wrong bool
}

// shownOperations returns those of the counterexample, and those around its wrong answer or else the first ones.
func (c *Check) shownOperations() (shown []shownOperation) {
	const after = 100
	evidence, wrong := c.evidence()
	from := max(wrong+after-mostOperations, 0)
	all := c.History.Operations()
	for i := range all {
		if evidence[i] || i >= from && i < from+mostOperations {
			shown = append(shown, shownOperation{&all[i], evidence[i], i == wrong})
		}
	}
	return shown
}

// addOperations adds a lane for each client, and the events of the calls and returns, with the faults between them.
func (c *Check) addOperations(p *historyData, shown []shownOperation) {
	type moment struct {
		order     uint64
		operation int // an index of shown
		returns   bool
	}
	var moments []moment
	lanes := make(map[int]int64) // by client
	for i, op := range shown {
		lanes[op.Client] = 0
		moments = append(moments, moment{op.Invoked, i, false})
		if op.Returned != 0 {
			moments = append(moments, moment{op.Returned, i, true})
		}
		p.Operations = append(p.Operations, Operation{
			Text: c.request(op.Operation), Outcome: op.Outcome.String(), Wrong: op.wrong, Evidence: op.evidence,
		})
	}
	for _, client := range sorted.From(maps.Keys(lanes)) {
		p.Lanes = append(p.Lanes, Lane{Name: clientName(client), Client: true})
		lanes[client] = int64(len(p.Lanes))
	}
	sorted.Func(moments, func(a, b moment) int { return cmp.Compare(a.order, b.order) })
	origin, timed := timeOrigin(shown)

	waiting := c.shownFaults(shown)
	addFaultsBefore := func(order uint64) {
		for ; len(waiting) > 0 && waiting[0].After < order; waiting = waiting[1:] {
			p.addFault(waiting[0], origin, timed)
		}
	}
	for _, m := range moments {
		addFaultsBefore(m.order)
		op, drawn := shown[m.operation], &p.Operations[m.operation]
		id := uint64(len(p.Events) + 1)
		at, kind, name, cause := op.Call, invokeEvent, drawn.Text, uint64(0)
		if m.returns {
			at, kind, name, cause = op.Return, returnEvent, drawn.Outcome, drawn.Call
			drawn.Return, drawn.Answer = id, c.answer(op.Operation)
		} else {
			drawn.Call = id
		}
		// The order of the lines decides, as in the check, also if times go back or are missing.
		switch {
		case !timed:
			at = time.Duration(m.order)
		case at < origin || uint64(at-origin) >= exactTimes: // such as the return of an operation that never ends
			at = p.End
		default:
			at -= origin
		}
		p.End = max(p.End, at)
		none := p.IndexOf("")
		p.Events = append(p.Events, []int64{
			int64(p.End), p.IndexOf(kind), lanes[op.Client], 0, int64(cause), p.IndexOf(name), none, none,
		})
	}
	addFaultsBefore(math.MaxUint64)
}

// exactTimes is the number of nanoseconds up to which the script of a page can count.
const exactTimes = 1 << 53

// timeOrigin returns the time at which the page begins, and whether the operations have times. It begins at 0 unless
// they are negative or huge, as those since 1970 are.
func timeOrigin(shown []shownOperation) (origin time.Duration, timed bool) {
	timed = slices.ContainsFunc(shown, func(op shownOperation) bool { return op.Call != 0 || op.Return != 0 })
	if timed && (shown[0].Call < 0 || shown[0].Call >= exactTimes/2) {
		origin = shown[0].Call
	}
	return origin, timed
}

// request describes the call of an operation. A user's model can describe that only together with the answer.
func (c *Check) request(op *history.Operation) string {
	_, builtIn := op.Input.(history.Input)
	if !builtIn && c.Model.General() && op.Outcome == history.OK {
		return c.Model.Porcupine.DescribeOperation(op.Input, op.Output)
	}
	return c.Notation(fmt.Sprint(op.Input))
}

func (c *Check) answer(op *history.Operation) string {
	if op.Outcome != history.OK {
		return op.Outcome.String()
	}
	text := c.counterexample().Describe(op)
	if c.Model.General() {
		text = c.Model.Porcupine.DescribeOperation(op.Input, op.Output)
	}
	if c.Metadata != nil && c.Metadata(op) != "" {
		text += " (" + c.Metadata(op) + ")"
	}
	return c.Notation(text)
}

// addStory adds the lines about the operations of the counterexample. Without one, the diagram has all operations.
func (c *Check) addStory(p *historyData) {
	at := func(event uint64) time.Duration { return time.Duration(p.Events[event-1][0]) }
	hasEvidence := slices.ContainsFunc(p.Operations, func(o Operation) bool { return o.Evidence })
	for _, o := range p.Operations {
		if hasEvidence && !o.Evidence {
			continue
		}
		p.Story = append(p.Story, o.Call)
		if o.Return != 0 {
			p.Story = append(p.Story, o.Return)
		}
		if !o.Evidence {
			continue
		}
		client := p.Lanes[p.Events[o.Call-1][2]-1].Name
		p.Lines = append(p.Lines, line{At: at(o.Call), Event: o.Call, Text: client + " invokes: " + o.Text})
		if o.Return != 0 {
			text := client + ": " + o.Answer
			p.Lines = append(p.Lines, line{At: at(o.Return), Event: o.Return, Text: text, Violation: o.Wrong})
		}
	}
	p.addFaultLines(hasEvidence)
	sorted.Func(p.Lines, func(a, b line) int { return cmp.Compare(a.Event, b.Event) })
	if len(c.Violations) > 0 {
		sentence, _, _ := strings.Cut(c.Violations[0].Message, "\n")
		p.Lines = append(p.Lines, line{At: p.End, Text: sentence, Violation: true})
	}
}
