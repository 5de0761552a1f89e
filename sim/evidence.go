package sim

import (
	"fmt"
	"reflect"
	"strconv"

	"seedbed.example/internal/base/evidence"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/checklog"
	"seedbed.example/internal/tcp"
	"seedbed.example/sim/history"
)

// Examined says that a check of the test has examined n more things. What has the words that follow their number:
//
//	w.Examined("paid orders were compared with the ledger", len(paid))
//
// A test that passes prints the sum of all its runs. If that is 0, the check has tested nothing, and the verdict is
// unknown. For a check that may never be reached, also call Examined with 0 when the world is built.
func (w *World) Examined(what string, n int) {
	if what == "" || n < 0 {
		panic(fmt.Sprintf("sim: Examined(%q, %d): want words that say what was examined, and a number from 0", what, n))
	}
	friend.Of(w).Count(strconv.Quote(what), what, uint64(n))
}

// examination is what the checks of a world have examined so far.
type examination struct {
	evidence.Evidence
	history                  checklog.Log
	assertions               uint64                // apart from the items, since there may be one for each event
	byName                   [mostNames]namedCount // of those; an array, since the goroutines of machines must not allocate here
	answered                 bool                  // a server has sent something to a client
	firstFault, firstRestart mark
	asked                    []askedAlternative // apart from the items too
}

// A namedCount says how often an assertion was evaluated.
type namedCount struct {
	name  string
	count uint64
}

// mostNames is how many assertions of a run are counted one by one. Their names may be made of data.
const mostNames = 32

// An askedAlternative is a name that nodes have passed to [Env.Buggify].
type askedAlternative struct {
	name  string
	taken bool // the answer was true at least once
}

// noteAlternative is called with each answer of [Env.Buggify].
func (x *examination) noteAlternative(name string, taken bool) {
	for i := range x.asked {
		known := &x.asked[i]
		if known.name == name {
			known.taken = known.taken || taken
			return
		}
	}
	x.asked = append(x.asked, askedAlternative{name, taken})
}

// noteAnswer is called for each message from a server to a client. A kernel answers even if nobody listens, so of TCP
// only data counts.
func (w *World) noteAnswer(m Message) {
	segment, ok := m.(*tcp.Segment)
	if !ok || len(segment.Data) > 0 {
		w.examined.answered = true
	}
}

// noteStart is called with the new value of a node at each start. One that is returned again has all its memory.
func (a *actor) noteStart(node Node) {
	if isSameNode(node, a.lastNode) {
		a.world.examined.Omit("that a crash loses the memory of " + a.name + ", whose function returns the same node at each start")
	}
	a.lastNode = node
}

// isSameNode reports whether two nodes have their fields in the same memory.
func isSameNode(node, other Node) bool {
	v := reflect.ValueOf(node)
	return v.Kind() == reflect.Pointer && v.Type().Elem().Size() > 0 && node == other
}

// A mark divides what a run has examined into before and after.
type mark struct {
	passed     bool
	operations int // that had been invoked by then
	assertions uint64
}

// passMark sets a mark, unless it has been passed before.
func (w *World) passMark(m *mark) {
	if !m.passed {
		*m = mark{passed: true, operations: w.history.Len(), assertions: w.examined.assertions}
	}
}

// markFault is called when a fault takes effect, whether a plan has it or the test injects it by itself.
func (w *World) markFault() { w.passMark(&w.examined.firstFault) }

// HadFault reports whether markFault has been called.
func (w friendWorld) HadFault() bool { return w.examined.firstFault.passed }

// after returns n if the mark has been passed, and otherwise 0.
func (m *mark) after(n uint64) uint64 {
	if m.passed {
		return n
	}
	return 0
}

// countAssertion may be called by the goroutines of machines. They run one at a time, which the detector can't know.
//
//go:norace
func (w *World) countAssertion(name string) {
	x := &w.examined
	x.assertions++
	for i := range x.byName {
		known := &x.byName[i]
		if known.count == 0 || known.name == name {
			known.name = name
			known.count++
			return
		}
	}
}

// CountAssertion counts one evaluation of an invariant.
func (w friendWorld) CountAssertion(name string) { w.countAssertion(name) }

// CountUse is [evidence.Evidence.CountUse].
func (w friendWorld) CountUse(field evidence.Field, name string, used bool) {
	w.examined.CountUse(field, name, used)
}

// Count adds n things that were examined or excused now to an [evidence.Item].
func (w friendWorld) Count(check, what string, n uint64) {
	x := &w.examined
	x.AddItem(evidence.Item{
		Check: check, What: what, Count: n, AfterFault: x.firstFault.after(n), AfterRestart: x.firstRestart.after(n),
	})
}

// CountOne is Count for one thing, of which the check knows better whether a restart has put it to the test.
func (w friendWorld) CountOne(check, what string, afterRestart bool) {
	item := evidence.Item{Check: check, What: what, Count: 1, AfterFault: w.examined.firstFault.after(1)}
	if afterRestart {
		item.AfterRestart = 1
	}
	w.examined.AddItem(item)
}

// Omit adds to [evidence.Evidence.Omissions].
func (w friendWorld) Omit(what string) { w.examined.Omit(what) }

// Evidence returns what the checks of the world have examined.
func (w friendWorld) Evidence() evidence.Evidence {
	x := &w.examined
	var all evidence.Evidence
	all.Add(&x.Evidence)
	if x.assertions > 0 {
		all.AddItem(evidence.Item{
			What:         evidence.Assertions,
			Count:        x.assertions,
			AfterFault:   x.firstFault.after(x.assertions - x.firstFault.assertions),
			AfterRestart: x.firstRestart.after(x.assertions - x.firstRestart.assertions),
		})
	}
	if len(w.clients) > 0 && len(w.clients) < len(w.actors)-1 {
		answered := evidence.Item{What: evidence.Answered}
		if x.answered {
			answered.Count = 1
		}
		all.AddItem(answered)
	}
	for _, alternative := range x.asked {
		all.CountUse(evidence.EnvBuggify, alternative.name, alternative.taken)
	}
	for _, kind := range w.kinds.expected {
		all.CountUse(evidence.MessageKind, kind, w.HasSent(kind))
	}
	for _, assertion := range x.byName[:] {
		if assertion.count > 0 {
			all.CountReach(evidence.Assertion, assertion.name, assertion.count)
		}
	}
	for _, situation := range w.Situations() {
		all.CountReach(evidence.Sometimes, situation.Name, situation.Held)
	}
	w.addDamagedWrites(&all)
	w.addSlowdowns(&all)
	w.addAnswers(&all)
	w.addMeasured(&all)
	return all
}

// addDamagedWrites counts the run if a write of a node was torn or short. If no node has used its disk, it adds no item.
func (w *World) addDamagedWrites(all *evidence.Evidence) {
	used := false
	item := evidence.Item{What: evidence.DamagedWrites}
	for _, a := range w.actors[1:] {
		if a.disk == nil || a.client != 0 || a.isMachine() || a.disk.Idle() {
			continue
		}
		used = true
		if a.disk.Damaged() {
			item.Count = 1
		}
	}
	if used {
		all.AddItem(item)
	}
}

// addAnswers adds the evidence in the part of the history that a built-in check has examined.
func (w *World) addAnswers(all *evidence.Evidence) {
	check := w.examined.history.Answers
	if check.Name == "" {
		return
	}
	reads := evidence.Item{Check: check.Name, What: evidence.Reads}
	others := evidence.Item{Check: check.Name, What: evidence.Answers}
	for i := range w.history.Telling(check.Preloaded) {
		op := &w.history.Operations()[i]
		in, isInput := op.Input.(history.Input)
		switch {
		case op.Returned > check.Seen:
			all.Omit("the answers that came after the last call of the check " + check.Name)
		case !isInput && check.OnlyInputs:
			all.Omit("the operations that are no history.Input, which the check " + check.Name + " skips")
		case isInput && (in.F == history.Read || in.F == history.Txn):
			w.examined.countOperation(&reads, i)
		default:
			w.examined.countOperation(&others, i)
		}
	}
	all.AddItem(reads)
	if others.Count > 0 {
		all.AddItem(others)
	}
}

// addMeasured adds the evidence of each objective.
func (w *World) addMeasured(all *evidence.Evidence) {
	for n, window := range w.examined.history.Windows {
		measured := evidence.Item{Check: "objective " + strconv.Itoa(n+1), What: evidence.Measured}
		for i, op := range w.history.Operations() {
			if op.Invoked <= window.Seen && window.Has(op.Call) {
				w.examined.countOperation(&measured, i)
			}
		}
		all.AddItem(measured)
	}
}

// countOperation adds the operation with an index to an item.
func (x *examination) countOperation(item *evidence.Item, index int) {
	item.Count++
	if index >= x.firstFault.operations {
		item.AfterFault += x.firstFault.after(1)
	}
	if index >= x.firstRestart.operations {
		item.AfterRestart += x.firstRestart.after(1)
	}
}
