package watch

import (
	"reflect"
	"strconv"
	"time"

	"seedbed.example/internal/core/checklog"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/sim/history"
)

// An Examination is the observer that knows what the checks of a world have examined so far.
type Examination struct {
	evidence.Evidence
	world   *engine.World
	history checklog.Log

	optional []string // see [Examination.MakeOptional]

	answered                 bool   // a server has sent something to a client
	stopAnswers              func() // ends the search for that
	firstFault, firstRestart mark
}

func examine(w *engine.World) {
	x := &Examination{world: w}
	checklog.Of(w.History()).SetChecks(&x.history)
	w.Attach(x)
	w.Observe(engine.Booted|engine.Created|engine.Died|engine.Faulted|engine.Closing, x)
	x.stopAnswers = w.Observe(engine.Sent, x)
}

// Examined returns the examination of a world.
func Examined(w *engine.World) *Examination { return engine.Attached[Examination](w) }

// Observe implements [engine.Observer].
func (x *Examination) Observe(e engine.Event) {
	a := e.Actor
	switch e.Kind {
	case engine.Sent:
		x.noteAnswer(a, e.Packet)
	case engine.Faulted:
		x.passMark(&x.firstFault)
	case engine.Died:
		if e.Name != "halt" {
			x.passMark(&x.firstFault)
		}
	case engine.Booted:
		if a.Life() > 0 && a.Client == 0 {
			x.passMark(&x.firstFault) // it may have halted by itself
			x.passMark(&x.firstRestart)
		}
	case engine.Created:
		if IsSameNode(a.Node, a.LastNode) { // which has all its memory
			x.Omit("that a crash loses the memory of " + a.Name + ", whose function returns the same node at each start")
		}
	case engine.Closing:
		checklog.Of(x.world.History()).SetChecks(nil)
	}
}

// noteAnswer looks for a message from a server to a client. A kernel answers even if nobody listens, so of TCP only data
// counts.
func (x *Examination) noteAnswer(sender *engine.Actor, p *engine.Packet) {
	if sender.Client != 0 || x.world.Client(p.To) == 0 {
		return
	}
	if !IsForKernel(p.Message) {
		x.answered = true
		x.stopAnswers()
	}
}

// IsSameNode reports whether two nodes have their fields in the same memory.
func IsSameNode(node, other engine.Node) bool {
	v := reflect.ValueOf(node)
	return v.Kind() == reflect.Pointer && v.Type().Elem().Size() > 0 && node == other
}

// A mark divides what a run has examined into before and after.
type mark struct {
	passed     bool
	at         time.Duration
	operations int // that had been invoked by then
	assertions uint64
}

// passMark sets a mark, unless it has been passed before.
func (x *Examination) passMark(m *mark) {
	if !m.passed {
		assertions, _ := x.world.Assertions()
		*m = mark{passed: true, at: x.world.Now(), operations: x.world.History().Len(), assertions: assertions}
	}
}

// HadFault reports whether a fault has taken effect.
func (x *Examination) HadFault() bool { return x.firstFault.passed }

// FirstFault returns when that was.
func (x *Examination) FirstFault() (at time.Duration, ok bool) {
	return x.firstFault.at, x.firstFault.passed
}

// after returns n if the mark has been passed, and otherwise 0.
func (m *mark) after(n uint64) uint64 {
	if m.passed {
		return n
	}
	return 0
}

// Count adds n things that were examined or excused now to an [evidence.Item].
func (x *Examination) Count(check, what string, n uint64) {
	x.AddItem(evidence.Item{
		Check: check, What: what, Count: n, AfterFault: x.firstFault.after(n), AfterRestart: x.firstRestart.after(n),
	})
}

// CountOne is Count for one thing, of which the check knows better whether a restart has put it to the test.
func (x *Examination) CountOne(check, what string, afterRestart bool) {
	item := evidence.Item{Check: check, What: what, Count: 1, AfterFault: x.firstFault.after(1)}
	if afterRestart {
		item.AfterRestart = 1
	}
	x.AddItem(item)
}

// Sum returns what the checks of the world have examined.
func (x *Examination) Sum() evidence.Evidence {
	w := x.world
	var all evidence.Evidence
	all.Add(&x.Evidence)
	assertions, byName := w.Assertions()
	if assertions > 0 {
		all.AddItem(evidence.Item{
			What:         evidence.Assertions,
			Count:        assertions,
			AfterFault:   x.firstFault.after(assertions - x.firstFault.assertions),
			AfterRestart: x.firstRestart.after(assertions - x.firstRestart.assertions),
		})
	}
	if len(w.Clients()) > 0 && len(w.Clients()) < len(w.Actors()) {
		answered := evidence.Item{What: evidence.Answered}
		if x.answered {
			answered.Count = 1
		}
		all.AddItem(answered)
	}
	for _, alternative := range w.Asked() {
		all.CountUse(evidence.EnvBuggify, alternative.Name, alternative.Taken)
	}
	for _, kind := range w.ExpectedKinds() {
		all.CountUse(evidence.MessageKind, kind, w.HasSent(kind))
	}
	for _, assertion := range byName {
		if assertion.Count > 0 {
			all.CountReach(evidence.Assertion, assertion.Name, assertion.Count)
		}
	}
	for _, situation := range x.Situations() {
		all.CountReach(evidence.Sometimes, situation.Name, situation.Held)
	}
	x.addDamagedWrites(&all)
	x.addAnswers(&all)
	x.addMeasured(&all)
	x.excuseOptional(&all)
	return all
}

// addDamagedWrites counts the run if a write of a node was torn or short. If no node has used its disk, it adds no item.
func (x *Examination) addDamagedWrites(all *evidence.Evidence) {
	used := false
	item := evidence.Item{What: evidence.DamagedWrites}
	for _, a := range x.world.Actors() {
		if a.UsedDisk() == nil || a.Client != 0 || a.IsMachine() || a.UsedDisk().Idle() {
			continue
		}
		used = true
		if a.UsedDisk().Damaged() {
			item.Count = 1
		}
	}
	if used {
		all.AddItem(item)
	}
}

// addAnswers adds the evidence in the part of the history that a built-in check has examined.
func (x *Examination) addAnswers(all *evidence.Evidence) {
	check := x.history.Answers
	if check.Name == "" {
		return
	}
	reads := evidence.Item{Check: check.Name, What: evidence.Reads}
	others := evidence.Item{Check: check.Name, What: evidence.Answers}
	for i := range checklog.Of(x.world.History()).Telling(check.Preloaded) {
		op := &x.world.History().Operations()[i]
		in, isInput := op.Input.(history.Input)
		switch {
		case op.Returned > check.Seen:
			all.Omit("the answers that came after the last call of the check " + check.Name)
		case !isInput && check.OnlyInputs:
			all.Omit("the operations that are no history.Input, which the check " + check.Name + " skips")
		case isInput && (in.F == history.Read || in.F == history.Txn):
			x.countOperation(&reads, i)
		default:
			x.countOperation(&others, i)
		}
	}
	all.AddItem(reads)
	if others.Count > 0 {
		all.AddItem(others)
	}
}

// addMeasured adds the evidence of each objective.
func (x *Examination) addMeasured(all *evidence.Evidence) {
	for n, window := range x.history.Windows {
		measured := evidence.Item{Check: "objective " + strconv.Itoa(n+1), What: evidence.Measured}
		for i, op := range x.world.History().Operations() {
			if op.Invoked <= window.Seen && window.Has(op.Call) {
				x.countOperation(&measured, i)
			}
		}
		all.AddItem(measured)
	}
}

// countOperation adds the operation with an index to an item.
func (x *Examination) countOperation(item *evidence.Item, index int) {
	item.Count++
	if index >= x.firstFault.operations {
		item.AfterFault += x.firstFault.after(1)
	}
	if index >= x.firstRestart.operations {
		item.AfterRestart += x.firstRestart.after(1)
	}
}
