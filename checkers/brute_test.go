package checkers

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"pgregory.net/rapid"

	"seedbed.example/models"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// linearizable tries every order of the operations, by the definition: an
// operation may come next if no remaining one returned before its call. One of
// unknown outcome may come at any time after its call, or never, and one that
// failed never comes. It uses neither Porcupine nor the independence of keys.
func linearizable(operations []history.Operation, model string) bool {
	done := make([]bool, len(operations))
	var try func(store map[string]history.Output) bool
	try = func(store map[string]history.Output) bool {
		finished := true
		for i, op := range operations {
			finished = finished && (done[i] || op.Outcome != history.OK || op.Returned == never)
		}
		if finished {
			return true
		}
		for i, op := range operations {
			if done[i] || op.Outcome == history.Failed || mustWait(op, operations, done) {
				continue
			}
			after := make(map[string]history.Output)
			for key, held := range store {
				after[key] = held
			}
			if out := answer(model, after, input(&op)); op.Outcome == history.OK && out != op.Output {
				continue
			}
			done[i] = true
			if try(after) {
				return true
			}
			done[i] = false
		}
		return false
	}
	return try(make(map[string]history.Output))
}

// mustWait reports whether a remaining operation must come before op.
func mustWait(op history.Operation, operations []history.Operation, done []bool) bool {
	for i, other := range operations {
		if !done[i] && other.Outcome == history.OK && other.Returned < op.Invoked {
			return true
		}
	}
	return false
}

// answer executes one operation on a store that implements a model. The store
// keeps the values of a queue on a line each, and the accounts of a bank by
// name.
func answer(model string, store map[string]history.Output, in history.Input) history.Output {
	at := store[in.Key]
	from, to := in.Key+" "+in.From, in.Key+" "+in.To
	switch {
	case in.F == history.Append && model == "append-list" && at.Found:
		in.Value = " " + in.Value
	case in.F == history.Enqueue:
		store[in.Key] = history.Output{Value: at.Value + in.Value + "\n"}
	case in.F == history.Dequeue:
		front, rest, found := strings.Cut(at.Value, "\n")
		store[in.Key] = history.Output{Value: rest}
		return history.Output{Value: front, Found: found}
	case in.F == history.Add:
		store[in.Key] = history.Output{Value: fmt.Sprint(amount(at) + in.Amount), Found: true}
	case in.F == history.Deposit:
		store[to] = history.Output{Value: fmt.Sprint(amount(store[to]) + in.Amount)}
	case in.F == history.Transfer && amount(store[from]) < in.Amount:
		return history.Output{}
	case in.F == history.Transfer:
		store[from] = history.Output{Value: fmt.Sprint(amount(store[from]) - in.Amount)}
		store[to] = history.Output{Value: fmt.Sprint(amount(store[to]) + in.Amount)}
		return history.Output{Applied: true}
	case in.F == history.Acquire && !at.Found:
		store[in.Key] = history.Output{Value: in.Value, Found: true}
		return history.Output{}
	case in.F == history.Release && at == history.Output{Value: in.Value, Found: true}:
		delete(store, in.Key)
		return history.Output{}
	case in.F == history.Acquire || in.F == history.Release:
		return refusal
	case in.F == history.Txn:
		return transact(store, in)
	case in.F == history.Read && model == "counter":
		return history.Output{Value: fmt.Sprint(amount(at)), Found: true}
	case in.F == history.Read && model == "bank":
		return models.Balances(map[string]int64{"a": amount(store[in.Key+" a"]), "b": amount(store[in.Key+" b"])})
	}
	return apply(store, in)
}

// refusal is the answer to an operation that is impossible.
var refusal = history.Output{Value: "impossible"}

// transact executes a transaction of steps such as "r x" and "w x 1".
func transact(store map[string]history.Output, in history.Input) history.Output {
	var answers []string
	for step := range strings.SplitSeq(in.Value, ", ") {
		words := strings.Fields(step)
		if name := in.Key + " " + words[1]; words[0] == "w" {
			store[name] = history.Output{Value: words[2]}
		} else if held, found := store[name]; found {
			step += " " + held.Value
		}
		answers = append(answers, step)
	}
	return history.Output{Value: strings.Join(answers, ", ")}
}

// amount returns the number at a key of the store, 0 if there is none.
func amount(held history.Output) int64 {
	n, _ := strconv.ParseInt(held.Value, 10, 64)
	return n
}

// drawHistory draws a history with many concurrent operations and few
// values, some of them part of others, so that about half of the histories are
// linearizable.
func drawHistory(t *rapid.T, model string, length int) *history.History {
	functions := map[string][]history.Function{
		"register":     {history.Read, history.Read, history.Write},
		"cas-register": {history.Read, history.Read, history.Write, history.CAS},
		"kv":           {history.Read, history.Read, history.Write, history.Append, history.CAS, history.Delete},
		"append-list":  {history.Read, history.Read, history.Append},
		"consensus":    {history.Read, history.Read, history.Propose, history.Propose},
		"queue":        {history.Enqueue, history.Dequeue, history.Dequeue},
		"counter":      {history.Read, history.Read, history.Add},
		"bank":         {history.Read, history.Read, history.Deposit, history.Transfer},
		"mutex":        {history.Acquire, history.Release},
		"transactions": {history.Txn},
	}[model]
	h := new(history.History)
	key := rapid.SampledFrom([]string{"x", "x", "x", "x", "y"})
	value := rapid.SampledFrom([]string{"1", "1", "2", "12", ""})
	wrongAnswers := []string{"1", "2", "12", "", "11", "21", "121", "1 1", "1 2", "2 1", "1 12"}
	switch model {
	case "counter":
		wrongAnswers = []string{"0", "1", "2", "-1"}
	case "bank":
		wrongAnswers = []string{"", "a=1", "a=2", "b=1", "a=1 b=1", "a=1 b=2"}
	}
	wrong, account := rapid.SampledFrom(wrongAnswers), rapid.SampledFrom([]string{"a", "b"})
	open := make(map[int]history.ID)
	store := make(map[string]history.Output)
	for h.Len() < length {
		client := rapid.IntRange(0, 3).Draw(t, "client")
		id, busy := open[client]
		if !busy {
			in := history.Input{F: rapid.SampledFrom(functions).Draw(t, "f"), Key: key.Draw(t, "key")}
			switch in.F {
			case history.CAS:
				in.Old, in.Value = value.Draw(t, "old"), value.Draw(t, "value")
			case history.Write, history.Append, history.Propose, history.Enqueue:
				in.Value = value.Draw(t, "value")
			case history.Add:
				in.Amount = rapid.Int64Range(-1, 2).Draw(t, "amount")
			case history.Acquire, history.Release:
				in.Value = account.Draw(t, "owner")
			case history.Txn:
				step := rapid.SampledFrom([]string{"r a", "r b", "w a 1", "w b 1", "w b 2"})
				in.Value = strings.Join(rapid.SliceOfN(step, 1, 2).Draw(t, "steps"), ", ")
			case history.Deposit:
				in.To, in.Amount = account.Draw(t, "to"), rapid.Int64Range(1, 2).Draw(t, "amount")
			case history.Transfer:
				in.From, in.To, in.Amount = account.Draw(t, "from"), account.Draw(t, "to"), 1
			}
			open[client] = h.Invoke(client, time.Duration(h.Len()), in)
			continue
		}
		delete(open, client)
		in := h.Operations()[id].Input.(history.Input)
		out := answer(model, store, in) // operations take effect in the order of their returns
		outcome := rapid.IntRange(0, 9).Draw(t, "outcome")
		if out == refusal {
			out, outcome = history.Output{}, outcome/2 // seldom a wrong answer
		}
		switch outcome {
		case 0, 1, 2:
			h.Return(id, time.Duration(h.Len()), history.Unknown, nil)
		case 3:
			h.Return(id, time.Duration(h.Len()), history.Failed, nil)
		case 4: // perhaps a wrong answer
			switch in.F {
			case history.CAS, history.Transfer:
				out.Applied = rapid.Bool().Draw(t, "applied")
			case history.Txn:
				out.Value = strings.Replace(out.Value, "r b 1", "r b", 1)
			case history.Read, history.Propose, history.Dequeue:
				out.Value = wrong.Draw(t, "wrong")
				out.Found = out.Value != "" || rapid.Bool().Draw(t, "found")
			}
			fallthrough
		default:
			h.Return(id, time.Duration(h.Len()), history.OK, out)
		}
	}
	return h
}

// For every model, the verdict is that of trying all orders. A counterexample
// is not linearizable by itself, and the history before the unexplained answer
// is. A linearizable history has no lost writes.
func TestLinearizableMatchesDefinition(t *testing.T) {
	forEachModel(t, func(t *rapid.T, model models.Model, h *history.History) Verdict {
		want := Violated
		if linearizable(h.Operations(), model.ID) {
			want = Holds
		}
		result := Linearizable(t.Context(), h, model, 0)
		if result.Verdict != want {
			t.Fatalf("%v, want %v\n%s", result, want, show(h))
		}
		if lost := Durable(h); len(lost) > 0 && want == Holds {
			t.Fatalf("writes of a linearizable history are called lost: %v\n%s", lost, show(h))
		}
		if want == Violated {
			checkCounterexample(t, result.Counterexample, h, model)
		}
		return want
	})
}

// forEachModel checks short histories for each model. It fails if fewer than
// ten of them are linearizable, or are not.
func forEachModel(t *testing.T, check func(*rapid.T, models.Model, *history.History) Verdict) {
	forEachOf(t, models.All(), check)
}

// forEachKnownModel is forEachModel for the models whose operations [search] knows.
func forEachKnownModel(t *testing.T, check func(*rapid.T, models.Model, *history.History) Verdict) {
	forEachOf(t, slices.DeleteFunc(models.All(), models.Model.General), check)
}

func forEachOf(t *testing.T, all []models.Model, check func(*rapid.T, models.Model, *history.History) Verdict) {
	for _, model := range all {
		t.Run(model.ID, func(t *testing.T) {
			t.Parallel()
			count := make(map[Verdict]int)
			rapid.Check(t, func(t *rapid.T) {
				for range 10 {
					count[check(t, model, drawHistory(t, model.ID, 7))]++
				}
			})
			t.Log(count)
			if count[Holds] < 10 || count[Violated] < 10 {
				t.Errorf("got %v, want at least 10 of each verdict", count)
			}
		})
	}
}

func checkCounterexample(t *rapid.T, c *Counterexample, h *history.History, m models.Model) {
	model, until := m.ID, knownAt
	if m.General() {
		until = begunAt
	}
	if linearizable(c.Operations, model) {
		t.Fatalf("the counterexample is linearizable: %v\n%s", c, show(h))
	}
	if !strings.Contains(c.Confirmation, "confirms") {
		t.Fatalf("the counterexample is not confirmed: %v\n%s", c, show(h))
	}
	if !m.General() {
		checkSourceIsTold(t, c, h)
		checkNamedAreListed(t, c, h)
	}
	if !slices.Contains(c.Operations, c.Unexplained) {
		t.Fatalf("the counterexample lacks the unexplained operation: %v", c)
	}
	if linearizable(until(h, c.Key, c.Unexplained.Returned), model) {
		t.Fatalf("the history is linearizable up to the unexplained answer: %v\n%s", c, show(h))
	}
	if !linearizable(until(h, c.Key, c.Unexplained.Returned-1), model) {
		t.Fatalf("the history is not linearizable before the unexplained answer: %v\n%s", c, show(h))
	}
}

// A reason names a contradiction, so no answer of a linearizable history has
// one.
func TestAnswersOfLinearizableHistoriesHaveNoContradiction(t *testing.T) {
	check := func(t *rapid.T, h *history.History) {
		for _, operations := range models.Partition(h) {
			for _, op := range operations {
				if op.Outcome != history.OK {
					continue
				}
				if _, why := contradiction(&Counterexample{Unexplained: op, Operations: operations}, operations); why != "" {
					t.Fatalf("%s%s\n%s", answerOf(&op), why, show(h))
				}
			}
		}
	}
	forEachKnownModel(t, func(t *rapid.T, model models.Model, h *history.History) Verdict {
		if !linearizable(h.Operations(), model.ID) {
			return Violated
		}
		if model.ID != "counter" { // its first value, 0, was never written
			check(t, h)
		}
		return Holds
	})
	t.Run("long", func(t *testing.T) {
		rapid.Check(t, func(t *rapid.T) {
			unknown := choice.Rate(rapid.IntRange(0, 50).Draw(t, "unknown")) * choice.Percent
			check(t, simulated(choice.Seed(rapid.Uint64().Draw(t, "seed")), 60, 4, 2, unknown))
		})
	})
}

// knownAt returns the operations on a key as they were known at one event.
func knownAt(h *history.History, key string, at uint64) []history.Operation {
	var begun []history.Operation
	for _, op := range h.Operations() {
		if op.Input.(history.Input).Key != key || op.Invoked > at {
			continue
		}
		if op.Outcome == history.OK && op.Returned > at {
			op.Outcome, op.Output = history.Unknown, nil
		}
		begun = append(begun, op)
	}
	return begun
}

// The minimized operations are not linearizable, and become linearizable if any
// of them is weakened.
func TestMinimizedOperationsAreAllNeeded(t *testing.T) {
	forEachKnownModel(t, func(t *rapid.T, model models.Model, h *history.History) Verdict {
		s := newSearch(unlimited(t.Context()), model)
		f, _ := s.decideAll(h.Operations(), byKey(h.Operations()), 1<<20)
		if f == nil {
			return Holds
		}
		m := newMinimizer(t.Context(), model, 1)
		few, at := m.bisect(*f)
		kept := m.reduce(few, at)
		if linearizable(fromPorcupine(kept), model.ID) {
			t.Fatalf("%v is linearizable\n%s", kept, show(h))
		}
		for i := range kept {
			less, changed := weaken(kept, i, i+1, func(op *porcupine.Operation) bool { return op.Return != at && known(op.Output) })
			if changed && !linearizable(fromPorcupine(less), model.ID) {
				t.Fatalf("%v is not needed in %v\n%s", kept[i], kept, show(h))
			}
		}
		return Violated
	})
}

func TestLinearizableWithoutOperationsThatHaveNoEffect(t *testing.T) {
	forEachKnownModel(t, func(t *rapid.T, model models.Model, h *history.History) Verdict {
		if !linearizable(h.Operations(), model.ID) {
			return Violated
		}
		all := forPorcupine(h.Operations())
		for i := range all {
			less := slices.DeleteFunc(slices.Clone(all), func(op porcupine.Operation) bool { return op.Call == all[i].Call })
			if hasNoEffect(&all[i]) && !linearizable(fromPorcupine(less), model.ID) {
				t.Fatalf("not linearizable without %v\n%s", all[i], show(h))
			}
		}
		return Holds
	})
}

// forPorcupine converts the operations that matter.
func forPorcupine(operations []history.Operation) (all []porcupine.Operation) {
	for i := range operations {
		if matters(&operations[i]) {
			all = append(all, converted(&operations[i]))
		}
	}
	return all
}

// fromPorcupine is the inverse of forPorcupine.
func fromPorcupine(operations []porcupine.Operation) []history.Operation {
	var back []history.Operation
	for _, op := range operations {
		b := history.Operation{Client: op.ClientId, Input: op.Input, Invoked: uint64(op.Call)}
		if known(op.Output) {
			b.Output, b.Outcome, b.Returned = op.Output, history.OK, uint64(op.Return)
		}
		back = append(back, b)
	}
	return back
}

// For histories that are too long to try every order, the verdict is that of
// Porcupine alone.
func TestLinearizableMatchesPorcupine(t *testing.T) {
	model, _ := models.Find("kv")
	count := make(map[Verdict]int)
	rapid.Check(t, func(t *rapid.T) {
		seed := choice.Seed(rapid.Uint64().Draw(t, "seed"))
		h := simulated(seed, 60, 4, 2, 20*choice.Percent)
		for range rapid.IntRange(0, 3).Draw(t, "wrong answers") {
			swapAnswer(t, h)
		}
		want := Violated
		if porcupine.CheckOperations(model.Porcupine, forPorcupine(h.Operations())) {
			want = Holds
		}
		count[want]++
		if result := Linearizable(t.Context(), h, model, 0); result.Verdict != want {
			t.Fatalf("%v, want %v\n%s", result, want, show(h))
		}
	})
	if count[Holds] < 10 || count[Violated] < 10 {
		t.Errorf("got %v, want at least 10 of each verdict", count)
	}
}

// swapAnswer gives a read the answer of another one, if there are any.
func swapAnswer(t *rapid.T, h *history.History) {
	var reads []*history.Operation
	for i := range h.Operations() {
		if op := &h.Operations()[i]; function(op.Input) == history.Read && op.Outcome == history.OK {
			reads = append(reads, op)
		}
	}
	if len(reads) > 0 {
		rapid.SampledFrom(reads).Draw(t, "to").Output = rapid.SampledFrom(reads).Draw(t, "from").Output
	}
}
