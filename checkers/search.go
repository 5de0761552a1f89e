package checkers

import (
	"math"
	"slices"
	"strings"

	"github.com/anishathalye/porcupine"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// A direct check decides whether operations on one key are linearizable without trying
// orders, in nearly linear time. Its result may be unknown. If they are not linearizable,
// it also returns operations that show it, few if possible.
type direct interface {
	decide(operations []porcupine.Operation) (porcupine.CheckResult, []porcupine.Operation)
}

func directFor(model models.Model) direct {
	switch model.ID {
	case "register", "cas-register", "kv":
		return newZones("")
	case "append-list":
		return newZones(" ")
	case "consensus":
		return consensus{}
	default:
		return nil
	}
}

// A search decides whether the operations on one key are linearizable. It
// limits the steps of the model that Porcupine takes, not the time, so that the
// same history gives the same result on every machine.
type search struct {
	*allowance
	direct   direct // nil if there is none for the model
	model    porcupine.Model
	counting porcupine.Model // model with step as its Step
	marked   []porcupine.Operation
	texts    []string // sorted: what the operations have observed
	hidden   any      // represents all states that no operation has observed

	// The current question:
	taken, limit int   // steps
	exhausted    bool  // more steps were needed
	kept, entry  int64 // bytes in the cache of Porcupine, and of its last entry
	reached      int64 // the latest call among the operations tried
}

func newSearch(a *allowance, model models.Model) *search {
	s := &search{allowance: a, direct: directFor(model), model: model.Porcupine, counting: model.Porcupine}
	if z, ok := s.direct.(*zones); ok {
		z.ctx = a.ctx
	}
	s.counting.Partition = nil // the operations are on one key already
	s.counting.Step, s.counting.Equal = s.step, s.equal
	return s
}

// entryOverhead is the bytes of an entry in the cache of Porcupine, with a short state.
const entryOverhead = 200

// step counts a step of the model. After the limit no operation fits any more,
// which soon ends Porcupine's search.
func (s *search) step(state, input, output any) (bool, any) {
	const checkTime = 1 << 10 // steps between two looks at the context
	if s.work <= 0 || s.kept > s.memory || s.taken%checkTime == 0 && s.expired() {
		s.limit = 0
	}
	if s.taken >= s.limit {
		s.exhausted = true
		return false, state
	}
	s.taken++
	op := input.(*porcupine.Operation)
	s.reached = max(s.reached, op.Call)
	fits, after := s.model.Step(state, op.Input, output)
	after = s.canonical(after)
	s.spend(1, sizeOf(state))
	if fits { // Porcupine remembers the state with the set of operations so far
		bytes := len(s.marked)/8 + sizeOf(after)
		s.spend(1, bytes)
		s.entry = int64(entryOverhead + bytes)
		s.kept += s.entry
	}
	return fits, after
}

// equal compares the state after a step with one that Porcupine remembers.
func (s *search) equal(a, b any) bool {
	s.spend(1, 0)
	same := s.model.Equal(a, b)
	if same { // so it adds no entry
		s.kept -= s.entry
	}
	return same
}

// canonical returns the state, or s.hidden if the state is a text that no
// operation has observed. Appending to such a text gives another one, until the
// next write or delete, so Porcupine needs to search only one of them.
// Otherwise it would try appends of unknown outcome in every order, not only in
// the order in which they were read.
func (s *search) canonical(state any) any {
	text, ok := state.(history.Input)
	if !ok {
		return state
	}
	if i, _ := slices.BinarySearch(s.texts, text.Value); i < len(s.texts) && strings.HasPrefix(s.texts[i], text.Value) {
		return state
	}
	return s.hidden
}

// observe sets the texts that the operations have observed.
func (s *search) observe(operations []porcupine.Operation) {
	s.texts = evidenceOf(operations).texts
	sorted.Strings(s.texts)
	last := ""
	if n := len(s.texts); n > 0 {
		last = s.texts[n-1]
	}
	s.hidden = history.Input{Value: last + "?"} // sorts after all texts, so it is a prefix of none
}

// A searchResult is the answer to one question of a search.
type searchResult struct {
	result  porcupine.CheckResult
	steps   int   // steps taken
	reached int64 // everything that returned before this call is linearizable

	stale *staleAnswer // that shows a violation, which need not be the first; or nil
}

// check decides whether operations on one key are linearizable, within a number
// of steps and its allowance.
//
// If there is no direct answer, it has to search for an order.
// Operations of unknown outcome make this hard, because each may take effect at
// any time after its call. So check first leaves out those that no other
// operation has observed. If the rest is linearizable, the whole is too, with
// the others at the end.
func (s *search) check(operations []porcupine.Operation, steps int) searchResult {
	if s.expired() {
		return searchResult{result: porcupine.Unknown}
	}
	s.pass(operations)
	if s.direct != nil {
		if result, _ := s.direct.decide(operations); result != porcupine.Unknown {
			return searchResult{result: result}
		}
	}
	if found := s.checkRegister(operations, steps); found.result != porcupine.Unknown {
		return found
	}
	rest, equivalent := withoutUnobserved(operations, s.allowance)
	found := s.checkAll(rest, steps)
	if found.result == porcupine.Illegal && !equivalent {
		return s.checkAll(operations, steps)
	}
	return found
}

// checkRegister is check for a register on which values repeat. It looks first for what two operations prove.
func (s *search) checkRegister(operations []porcupine.Operation, steps int) searchResult {
	undecided := searchResult{result: porcupine.Unknown}
	if z, ok := s.direct.(*zones); !ok || z.separator != "" {
		return undecided
	}
	all, values, ok := accessesOf(operations)
	if !ok {
		return undecided
	}
	if stale, found := findStale(all, values); found {
		return searchResult{result: porcupine.Illegal, steps: len(all), stale: &stale}
	}
	sweep := newSweep(all)
	if sweep == nil {
		return undecided
	}
	return sweep.decide(steps, s.allowance)
}

// pass counts the work of looking at each operation once.
func (s *search) pass(operations []porcupine.Operation) {
	for i := range operations {
		s.spend(1, sizeOf(operations[i].Output))
	}
}

// checkAll asks Porcupine, unless the greedy search finds a linearization.
func (s *search) checkAll(operations []porcupine.Operation, steps int) searchResult {
	if linearizeGreedily(s.model, operations, s.allowance) {
		return searchResult{result: porcupine.Ok}
	}
	s.marked = append(s.marked[:0], operations...)
	for i := range s.marked {
		s.marked[i].Input = &operations[i] // step needs the operation, not only its input
	}
	s.observe(operations)
	s.taken, s.limit, s.exhausted, s.kept, s.reached = 0, steps, false, 0, 0
	result := porcupine.Illegal
	if porcupine.CheckOperations(s.counting, s.marked) {
		result = porcupine.Ok
	} else if s.exhausted {
		result = porcupine.Unknown
	}
	return searchResult{result: result, steps: s.taken, reached: s.reached}
}

// never is the return time of an operation of unknown outcome.
const never = math.MaxInt64

// matters reports whether an operation says anything about linearizability. Failed
// operations did not happen, and reads of unknown outcome show nothing.
func matters(op *history.Operation) bool {
	return op.Outcome == history.OK || op.Outcome != history.Failed && function(op.Input) != history.Read
}

// converted converts an operation that has not failed. Times are the positions of events in the
// history, because virtual times can be equal. Operations of unknown outcome never
// return: they may take effect at any time after their call. Their output is as [models.New] describes.
func converted(op *history.Operation) porcupine.Operation {
	c := porcupine.Operation{ClientId: op.Client, Input: op.Input, Output: history.Unknown, Call: int64(op.Invoked), Return: never}
	if op.Outcome == history.OK {
		c.Output, c.Return = op.Output, int64(op.Returned)
	}
	return c
}

func function(input any) history.Function { return input.(history.Input).F }

// known reports whether an output is an answer. Operations of unknown outcome
// have none.
func known(output any) bool {
	_, ok := output.(history.Output)
	return ok
}

// refused reports whether an operation is a compare-and-swap that found another
// value, or a transfer without sufficient funds.
func refused(input, output any) bool {
	out, known := output.(history.Output)
	f := function(input)
	return known && !out.Applied && (f == history.CAS || f == history.Transfer)
}
