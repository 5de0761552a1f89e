package conduct

import (
	"reflect"
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/sim/choice"
)

// An Outline says what a script has asked for.
type Outline struct {
	MayRefuse bool // it has called [Script.MayRefuse]

	// These are noted only with a guess, which plays a script to its end.
	Names          []string // of its messages and timers
	Calls, Skipped int      // how many steps it has, and how many of those could not be taken
}

// Outline returns that of the script of the run.
func (l *Log) Outline() Outline { return l.outline }

// A fitter plays a script with a [steplist.Guess], for code that may have changed since the script was written. It skips a
// step that can't be taken. Its guesser takes the extras, as it does for a list. But a script knows no causes, so the fitter
// finds a message or a timer by what it is.
type fitter struct {
	*guesser
	script *Script
	draw   *choice.Stream

	inputsBefore int // how many there were before the last step
}

func newFitter(s *Script, list *steplist.List) *fitter {
	f := &fitter{guesser: newGuesser(s.c, list), script: s}
	f.draw = choice.NewStream(choice.Seed(f.Seed), "renewal", "steps of a script")
	for _, name := range f.Script.Names {
		f.known[name] = true
	}
	return f
}

// skippedStep is the panic that leaves a step which can't be taken with a guess.
type skippedStep struct{}

// skipIfGuessing leaves the step if the run has a guess.
func (s *Script) skipIfGuessing() {
	if s.fitter != nil {
		panic(skippedStep{})
	}
}

// endCall is deferred by each step, and lets the script go on after one that is skipped.
func (s *Script) endCall() {
	if s.fitter == nil {
		return
	}
	outline := &s.c.log.outline
	outline.Calls++
	thrown := recover()
	if thrown == nil {
		return
	}
	if thrown != (skippedStep{}) {
		panic(thrown)
	}
	outline.Skipped++
	s.draws, s.crash = nil, nil
	const mostSkipped = 1000 // a loop of the script may wait for that step
	if !s.c.running() || outline.Skipped > mostSkipped {
		panic(endOfScript{})
	}
}

// noteName adds a name to the outline.
func (f *fitter) noteName(name string) {
	outline := &f.log.outline
	if name != "" && !slices.Contains(outline.Names, name) {
		outline.Names = append(outline.Names, name)
	}
}

// varies reports whether a loose guess changes the next detail. It leaves most as they are, since a failure needs many.
func (f *fitter) varies() bool { return f.Script.Loose && f.draw.N(8) == 0 }

// adjust gives a step the timeouts of the guess.
func (f *fitter) adjust(step *steplist.Step) {
	step.Draws = steplist.ScaleDurations(step.Draws, f.Script.Durations)
	if step.Do == steplist.Timer && f.Lag > 0 {
		step.At = f.after(f.Lag)
	}
}

// finish takes the extras of a step.
func (f *fitter) finish(step steplist.Step, inputsBefore int) {
	f.inputsBefore = inputsBefore
	f.takeExtras(inputsBefore, f.unusedDraws(step.Draws, step.ID))
}

// wait returns for how long a step waits in place of the time that it states.
func (f *fitter) wait(d time.Duration) time.Duration {
	percent := f.Script.Waits
	if f.varies() {
		percent = f.draw.N(400)
	}
	return steplist.Scale(d, percent)
}

// operation returns the one of a handler that a crash interrupts in place of the n-th, since others may have been added.
func (f *fitter) operation(n int) int {
	if !f.Script.Loose {
		return n
	}
	shifts := []int{0, 0, -1, 1, 1, 2, 3}
	return max(1, n+shifts[f.draw.N(uint64(len(shifts)))])
}

// message returns the message that stands in best for the one that is selected, or nil.
func (f *fitter) message(m Selection) *input {
	name := m.name()
	f.noteName(name)
	var in *input
	f.await(m.from, func() bool {
		in = f.bestMessage(m, name)
		return in != nil
	})
	if in != nil && !m.Fits(&in.packet) && !in.packet.Kind.Both().Is(name) {
		f.standIn(f.label(in), name)
	}
	return in
}

// hasStandIn reports whether a message waits that may be the selected one under a new name. Nodes that run until it is sent would
// otherwise lose it. A script does not name the other messages of those nodes, so each guess takes only some names for the new one.
func (f *fitter) hasStandIn(m Selection) bool {
	if m.matches == nil { // it selects a held message, or none
		return false
	}
	name := m.name()
	return slices.ContainsFunc(f.script.waiting(), func(in *input) bool {
		if in.held || !m.hasLinkOf(&in.packet) {
			return false
		}
		label := f.label(in)
		isNewName := f.Seed != 0 && !f.known[label] && f.Toss("awaited "+label)%2 == 0 // the first guesses have no seed
		mayBeIt := isNewName || in.packet.Kind.Both().Is(name)
		return mayBeIt && (m.matches(in.packet.Message) || m.matchesContentOf(in.packet.Message))
	})
}

// standIn notes that a new name has taken the place of one of the script.
func (f *fitter) standIn(today, old string) {
	if !f.known[today] {
		f.known[today], f.renamed[old] = true, today
	}
}

// name returns what a report calls the messages of a selection, or "" if they may have any type.
func (m Selection) name() string {
	if m.kind != "" || m.typ == nil {
		return m.kind
	}
	return withoutPointer(m.typ).Name()
}

func withoutPointer(t reflect.Type) reflect.Type {
	if t.Kind() == reflect.Pointer {
		return t.Elem()
	}
	return t
}

// bestMessage returns the waiting message that is most like the one that is selected, or nil.
func (f *fitter) bestMessage(m Selection, name string) *input {
	onLink := slices.DeleteFunc(f.script.waiting(), func(in *input) bool { return in.held || !m.hasLinkOf(&in.packet) })
	if m.newest {
		slices.Reverse(onLink)
	}
	newName := f.newName(onLink)
	fits := func(in *input) bool { return m.Fits(&in.packet) }
	hasName := func(in *input) bool {
		return fits(in) || in.packet.Kind.Both().Is(name) || f.label(in) == f.renamed[name]
	}
	isNew := func(in *input) bool { return f.label(in) == newName }
	isMerged := func(in *input) bool { return !slices.Contains(f.Script.Names, f.label(in)) } // it stands in for another name too
	resembles := func(in *input) bool { return (hasName(in) || isNew(in)) && m.matchesContentOf(in.packet.Message) }

	those := func(test func(*input) bool) []*input {
		return f.withoutRetries(slices.DeleteFunc(slices.Clone(onLink), func(in *input) bool { return !test(in) }))
	}
	if !f.varies() {
		for _, test := range []func(*input) bool{fits, resembles} {
			candidates := those(test)
			if len(candidates) > 0 {
				return candidates[min(m.skip, len(candidates)-1)]
			}
		}
	}
	for _, test := range []func(*input) bool{hasName, isNew, isMerged} {
		candidates := those(test)
		if len(candidates) > 0 {
			return f.anyOf(candidates, m.skip)
		}
	}
	return nil
}

// withoutRetries leaves out the messages that a new timer has sent, unless there are no others. The script does not expect
// them, so each would put its later selections out of place.
func (f *fitter) withoutRetries(messages []*input) []*input {
	isRetry := func(in *input) bool {
		for _, step := range slices.Backward(f.log.taken) {
			if step.ID == in.origin.by {
				return step.Do == steplist.Timer && !f.known[step.Name]
			}
		}
		return false
	}
	others := slices.DeleteFunc(slices.Clone(messages), isRetry)
	if len(others) == 0 {
		return messages
	}
	return others
}

// anyOf returns one of some messages whose contents say nothing, since the values of their fields may have changed.
func (f *fitter) anyOf(messages []*input, skip int) *input {
	last := len(messages) - 1
	switch {
	case !f.Script.Loose:
		return messages[min(skip, last)]
	case f.Toss("the last of several")%2 == 0: // a script has a condition only to pass over the first ones
		return messages[last]
	}
	return messages[f.draw.N(uint64(len(messages)))]
}

// newName returns one of the names of some inputs that the script lacks, or "".
func (f *fitter) newName(inputs []*input) (name string) {
	for _, in := range inputs {
		label := f.label(in)
		if !f.known[label] && (name == "" || f.Toss(label)/100 > f.Toss(name)/100) {
			name = label
		}
	}
	return name
}

// matchesContentOf reports whether a message of another type would be selected if it had the type of m. It may have the
// same fields under a new name, or be an envelope around such a message.
func (m Selection) matchesContentOf(message engine.Message) bool {
	if m.typ == nil || withoutPointer(m.typ).Kind() != reflect.Struct {
		return false
	}
	outer := content(reflect.ValueOf(message))
	values := []reflect.Value{outer}
	if outer.Kind() == reflect.Struct {
		for _, field := range outer.Fields() {
			values = append(values, content(field))
		}
	}
	want := withoutPointer(m.typ)
	return slices.ContainsFunc(values, func(v reflect.Value) bool {
		if !v.IsValid() || !v.CanInterface() || !v.CanConvert(want) {
			return false
		}
		converted := reflect.New(want) // a selection takes a pointer too
		converted.Elem().Set(v.Convert(want))
		return m.matches(converted.Interface())
	})
}

// content returns what is in an interface or behind a pointer. That is not valid if either is nil.
func content(v reflect.Value) reflect.Value {
	if v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return reflect.Indirect(v)
}

// timer returns the name of the timer of a node that stands in best for one of the script.
func (f *fitter) timer(node engine.NodeID, name string) string {
	f.noteName(name)
	b := f.script.running(node)
	isSet := func(name string) bool { return b.firstTimer(&steplist.Step{Do: steplist.Timer, Name: name}) != nil }
	today := name
	f.await(node, func() bool {
		for _, other := range []string{name, f.renamed[name], f.newName(b.pendingTimers())} {
			if other != "" && isSet(other) {
				today = other
				return true
			}
		}
		return name == ""
	})
	if !isSet(today) && f.Script.Loose { // two timers may have become one
		return ""
	}
	f.standIn(today, name)
	return today
}

// pendingTimers returns those that a step can fire, in the order in which they are due.
func (b *backlog) pendingTimers() []*input {
	anyTimer := &steplist.Step{Do: steplist.Timer}
	timers := slices.DeleteFunc(slices.Clone(b.owed), func(in *input) bool { return !b.offers(in, anyTimer) })
	slices.SortFunc(timers, byUrgency)
	return timers
}

// await takes steps that the script lacks, until a node has sent a message or set a timer, as isThere reports. The code may now
// need a further round trip or a further tick for that. The node 0 stands for any.
func (f *fitter) await(node engine.NodeID, isThere func() bool) {
	const most = 20
	for steps := 0; !isThere() && steps < most && f.running(); steps++ {
		b, in := f.nextOnTheWay(node)
		if in == nil {
			return
		}
		inputsBefore := f.inputs
		f.takeExtra(b, in, nil)
		f.takeExtras(inputsBefore, nil)
	}
}

// nextOnTheWay returns the input that await handles next, or nil.
func (f *fitter) nextOnTheWay(node engine.NodeID) (*backlog, *input) {
	if node == 0 {
		return nil, nil
	}
	b := f.backlog(node)
	if b.actor.Client == 0 && !f.Patient {
		return nil, nil
	}
	takesKnown := f.Patient && f.Script.Loose
	for _, in := range f.script.waiting() {
		if takesKnown && in.order > f.inputsBefore && !in.held && in.isPending() && f.world.Up(in.packet.To) {
			return f.backlog(in.packet.To), in
		}
	}
	for _, in := range b.pendingTimers() {
		if takesKnown || !f.known[f.label(in)] {
			return b, in
		}
	}
	return nil, nil
}
