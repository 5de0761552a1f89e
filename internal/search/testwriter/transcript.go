package testwriter

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/sim"
)

// A transcript takes the steps of a failure with the methods that a user would call, and notes each call. A line is noted
// before its call, since the violation ends the script within that.
type transcript struct {
	*writer
	*outline
	*names
	script *sim.Script
	has    func(detail) bool

	lines    []string
	calls    int         // how many of the lines are no comments
	lineOf   map[int]int // the index of the line of each step, by its ID
	hasEnded bool        // the script has come to its end without a violation

	remarks map[place][]string     // those of the outline that have no line yet
	packets map[int]*engine.Packet // a copy of the message of each delivery that has a line, by the index of its step

	played   []playedStretch
	replaced []string // the needed faults among the steps of those stretches
	held     map[*engine.Packet]*heldMessage
}

func (w *writer) newTranscript(s *sim.Script, has func(detail) bool) *transcript {
	return &transcript{
		writer: w, outline: w.outline, names: newNames(w.pkg, w.ImportPath),
		script: s, has: has, lineOf: make(map[int]int), remarks: maps.Clone(w.outline.needs),
		packets: make(map[int]*engine.Packet), held: make(map[*engine.Packet]*heldMessage),
	}
}

func (t *transcript) inner() *conduct.Script { return (*conduct.Script)(t.script) }

func (t *transcript) log() *conduct.Log { return conduct.Of(t.inner().World()) }

// call notes the line of a call.
func (t *transcript) call(format string, args ...any) {
	t.lines = append(t.lines, fmt.Sprintf(format, args...))
	t.calls++
}

// giveUp ends the run of a script that is of no use.
func (t *transcript) giveUp() { t.script.Expect("the script leads to the failure", false) }

func (t *transcript) node(id int) string { return t.variable(t.script.World().Name(sim.NodeID(id))) }

// play plays the list of steps, with stretches in place of some. Unlike the written test it does not call MayRefuse, so that a
// refusal ends its run at once.
func (t *transcript) play(stretches []stretch) {
	t.dropLost(0)
	for i := 0; i < len(t.steps); i++ {
		if len(stretches) > 0 && stretches[0].start == i {
			t.runStretch(stretches[0])
			i, stretches = stretches[0].end-1, stretches[1:]
			continue
		}
		t.remark(place{step: i})
		if t.needsCall(i) {
			t.take(i)
		}
		t.remark(place{step: i, after: true})
		t.dropLost(t.steps[i].ID)
	}
	t.hasEnded = true
}

// needsCall reports whether the script has to ask for the step with an index.
func (t *transcript) needsCall(i int) bool {
	step := t.steps[i]
	switch {
	case step.Within != "", t.automatic[step.ID]: // a crash within a step was announced before that
		return false
	case step.Do == steplist.Timer && !t.sends[step.ID] && t.isFoldable(i):
		// A list has each tick of a node that is punctual. In a script, the node either gets its ticks unasked or is late.
		return t.has(detail{sort: "timer", index: i})
	case len(t.played) > 0 && (step.Do == steplist.Deliver || step.Do == steplist.Drop):
		return t.waits(step.Step) // a stretch may have delivered or lost the message
	}
	return true
}

// take takes the step with an index.
func (t *transcript) take(i int) {
	s, step := t.script, t.steps[i]
	node := sim.NodeID(step.Node)
	begin := func(earliest time.Duration) {
		t.wait(i, earliest)
		t.answer(i)
		t.interrupt(i + 1)
		t.inner().SetNextID(step.ID)
		t.lineOf[step.ID] = len(t.lines)
	}
	switch step.Do {
	case steplist.Deliver:
		if !t.waits(step.Step) { // the plan or the test will send it, between two steps
			t.wait(i, 0)
		}
		p, _, _, _ := t.inner().Locate(step.Step)
		if p != nil {
			t.packets[i] = new(*p)
		}
		m, text, earliest := t.selectMessage(step.Step)
		if !step.Again && t.duplicated[step.Sending()] {
			t.call("s.Duplicate(%s)", text)
			s.Duplicate(m)
		}
		begin(earliest)
		t.call("s.Deliver(%s)", text)
		s.Deliver(m)
	case steplist.Drop:
		t.drop(step.Step)
	case steplist.Timer:
		timer, due := t.inner().Due(node, step.Name)
		begin(due)
		name := step.Name
		if hasSecret(name) { // the next timer of the node is mostly the same one
			timer, name = nil, ""
		}
		t.call("s.Fire(%s, %s)", t.node(step.Node), t.timer(timer, name))
		s.Fire(node, name)
	case steplist.Operation:
		for n, operation := range t.operations[step.ID] {
			if n == 0 {
				begin(0)
			}
			t.operate(operation)
		}
	case steplist.Crash:
		begin(0)
		t.call("s.Crash(%s)", t.node(step.Node))
		s.Crash(node)
	case steplist.Kill:
		begin(0)
		t.call("s.Kill(%s)", t.node(step.Node))
		s.Kill(node)
	case steplist.Restart:
		if s.World().HaltReason(node) == nil {
			begin(s.World().Now() + steplist.ShortestDowntime)
		} else {
			begin(step.Time) // its supervisor decides when, so a wait could only miss the start
		}
		t.call("s.Restart(%s)", t.node(step.Node))
		s.Restart(node)
	}
}

// wait lets the time pass until that of a step, if the step would otherwise be taken earlier.
func (t *transcript) wait(i int, earliest time.Duration) {
	now, due := t.script.World().Now(), t.steps[i].Time
	if due > max(now, earliest) && t.has(detail{sort: "wait", index: i}) {
		t.call("s.Wait(%s)", t.duration(due-now))
		t.script.Wait(due - now)
	}
}

// answer gives a step its random numbers.
func (t *transcript) answer(i int) {
	draws := t.steps[i].Draws
	for first, draw := range draws {
		hasTopic := func(other steplist.Draw) bool { return other.Domain == draw.Domain && other.Subject == draw.Subject }
		if slices.IndexFunc(draws, hasTopic) < first || hasSecret(draw.Domain) || hasSecret(draw.Subject) {
			continue
		}
		if !t.has(detail{"draws", draw.Domain + " " + draw.Subject, i}) {
			continue
		}
		var values []uint64
		for _, other := range draws {
			if hasTopic(other) { // a list leaves out the benign answers
				values = append(values, make([]uint64, other.N-len(values))...)
				values = append(values, other.Value)
			}
		}
		list := strings.ReplaceAll(strings.Trim(fmt.Sprint(values), "[]"), " ", ", ")
		t.call("s.Answer(%q, %q, %s)", draw.Domain, draw.Subject, list)
		t.script.Answer(draw.Domain, draw.Subject, values...)
	}
}

// interrupt announces the step with an index, if that is a crash within the one before it.
func (t *transcript) interrupt(i int) {
	if i == len(t.steps) || t.steps[i].Within == "" || t.automatic[t.steps[i].ID] {
		return
	}
	crash, method, call := t.steps[i], "CrashIn", t.script.CrashIn
	if crash.Do == steplist.Kill {
		method, call = "KillIn", t.script.KillIn
	}
	t.remark(place{step: i})
	t.answer(i)
	t.call("s.%s(%s, %q, %d)", method, t.node(crash.Node), crash.Within, crash.N)
	call(sim.NodeID(crash.Node), string(crash.Within), crash.N)
}

func (t *transcript) operate(step steplist.Step) {
	client := sim.NodeID(step.Node)
	inputs, ofStore := t.Failure.Inputs(step)
	for _, in := range inputs {
		if slices.ContainsFunc([]string{in.Key, in.Value, in.Old, in.From, in.To}, hasSecret) {
			continue
		}
		t.call("s.Do(%s, %s)", t.node(step.Node), t.input(in))
		t.script.Do(client, in)
	}
	if !ofStore {
		t.call("s.Begin(%s, %d)", t.node(step.Node), step.N)
		t.script.Begin(client, step.N)
	}
}

// dropLost loses messages after a step, as the failing run has. A script that did not would deliver them when it ends.
func (t *transcript) dropLost(after int) {
	for _, lost := range t.lost[after] {
		if t.waits(lost.Delivery) && (lost.isNeeded || t.has(detail{sort: "loss", index: int(lost.Event)})) {
			t.drop(lost.Delivery)
		}
	}
}

// waits reports whether the message of a step does.
func (t *transcript) waits(step steplist.Step) bool {
	p, _, _, _ := t.inner().Locate(step)
	return p != nil
}

func (t *transcript) drop(step steplist.Step) {
	m, text, _ := t.selectMessage(step)
	t.call("s.Drop(%s)", text)
	t.script.Drop(m)
}

// remark notes the comments of a place.
func (t *transcript) remark(at place) {
	if len(t.remarks[at]) > 0 {
		t.lines = append(t.lines, "")
	}
	for _, text := range t.remarks[at] {
		t.lines = append(t.lines, comment(neededFault+text))
	}
	delete(t.remarks, at)
}
