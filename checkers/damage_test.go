package checkers

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/dev/slow"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// A correctObject is one key of a correct store, for one of the models. All values that it is given differ.
type correctObject struct {
	model    string
	store    map[string]history.Output
	elements []string // of a list or a queue
	sum      int64
	balances map[string]int64
}

func (o *correctObject) execute(in history.Input) history.Output {
	switch {
	case in.F == history.Enqueue, in.F == history.Append && o.model == "append-list":
		o.elements = append(o.elements, in.Value)
	case in.F == history.Dequeue && len(o.elements) > 0:
		front := o.elements[0]
		o.elements = o.elements[1:]
		return history.Output{Value: front, Found: true}
	case in.F == history.Add:
		o.sum += in.Amount
	case in.F == history.Deposit:
		o.balances[in.To] += in.Amount
	case o.model == "append-list":
		return history.Output{Value: strings.Join(o.elements, " "), Found: len(o.elements) > 0}
	case o.model == "counter":
		return history.Output{Value: fmt.Sprint(o.sum), Found: true}
	case o.model == "bank":
		return models.Balances(o.balances)
	default:
		return apply(o.store, in)
	}
	return history.Output{}
}

// A faultyRun is a history of a correct object, in which operations fail, and time out with and without an effect.
// Client 0 ends it alone, with an update, a read, another update and two reads.
type faultyRun struct {
	*history.History
	order []int // of the operations that took effect
}

// numbered returns the request with a number. Its value is unlike all others, and its amount unlike any sum of them.
func numbered(f history.Function, number int) history.Input {
	in := history.Input{F: f}
	switch f {
	case history.Read, history.Dequeue:
	case history.Add:
		in.Amount = 1 << number
	case history.Deposit:
		in.To, in.Amount = "a", 1<<number
	default:
		in.Value = fmt.Sprintf("<%d>", number)
	}
	return in
}

func runWithFaults(seed uint64, model string, update, read history.Function) faultyRun {
	const clients, operations = 3, 14
	r := rand.New(rand.NewPCG(seed, 3))
	object := &correctObject{model: model, store: map[string]history.Output{}, balances: map[string]int64{}}
	run := faultyRun{History: new(history.History)}
	type pending struct {
		id       history.ID
		outcome  history.Outcome
		answer   any
		executed bool
	}
	var open [clients]*pending
	now := time.Duration(0)
	execute := func(id history.ID) history.Output {
		run.order = append(run.order, int(id))
		return object.execute(input(&run.Operations()[id]))
	}
	for ; run.Len() < operations || open != [clients]*pending{}; now += time.Millisecond {
		client := r.IntN(clients)
		p := open[client]
		switch {
		case p == nil && run.Len() < operations:
			in := numbered([]history.Function{update, read}[r.IntN(2)], run.Len())
			outcome := []history.Outcome{history.OK, history.OK, history.OK, history.Failed, history.Unknown}[r.IntN(5)]
			open[client] = &pending{id: run.Invoke(client, now, in), outcome: outcome}
		case p == nil:
		case p.executed:
			run.Return(p.id, now, p.outcome, p.answer)
			open[client] = nil
		case p.outcome == history.OK:
			p.answer, p.executed = execute(p.id), true
		default:
			p.executed = true
			if p.outcome == history.Unknown && r.IntN(2) == 0 {
				execute(p.id)
			}
		}
	}
	for _, f := range []history.Function{update, read, update, read, read} {
		id := run.Invoke(0, now, numbered(f, run.Len()))
		run.Return(id, now+time.Millisecond, history.OK, execute(id))
		now += 2 * time.Millisecond
	}
	return run
}

// fromEnd returns one of the last operations. The very last is 1.
func (run faultyRun) fromEnd(n int) *history.Operation { return &run.Operations()[run.Len()-n] }

// goBack gives the last read the answer from before the last update.
func goBack(run faultyRun) bool {
	run.fromEnd(1).Output = run.fromEnd(4).Output
	return run.fromEnd(1).Output != history.Output{} // an empty queue
}

// forgetLastUpdate does so for both last reads.
func forgetLastUpdate(run faultyRun) bool {
	run.fromEnd(2).Output = run.fromEnd(4).Output
	return goBack(run)
}

// failSeenUpdate says that an update has failed, although a read has seen it.
func failSeenUpdate(run faultyRun) bool {
	for i, op := range run.Operations() {
		in := input(&op)
		sawIt := func(other history.Operation) bool {
			out, _ := other.Output.(history.Output)
			return in.Value != "" && strings.Contains(out.Value, in.Value) && other != op
		}
		// A sum shows each amount that has taken effect.
		if slices.ContainsFunc(run.Operations(), sawIt) || in.Amount != 0 && op.Outcome == history.OK {
			run.Operations()[i].Outcome, run.Operations()[i].Output = history.Failed, nil
			return true
		}
	}
	return false
}

func TestDamageToACorrectHistoryIsFound(t *testing.T) {
	type damage = func(faultyRun) (possible bool)
	type test struct {
		name, model  string
		update, read history.Function
		objects      func(faultyRun) bool
		damages      []damage
	}
	ofRegister := func(name string, check func(*history.History) []Violation, damages ...damage) test {
		objects := func(run faultyRun) bool { return check(run.History) != nil }
		return test{name, "register", history.Write, history.Read, objects, damages}
	}
	session := func(g Guarantee) test {
		return ofRegister(string(g), func(h *history.History) []Violation { return Sessions(h, g) }, goBack)
	}
	// relayed lets another client make the last two reads, which learns of the last write from the first of them.
	relayed := func(test test) test {
		check := test.objects
		test.objects = func(run faultyRun) bool {
			run.fromEnd(1).Client, run.fromEnd(2).Client = 7, 7
			return check(run)
		}
		test.damages = []damage{func(run faultyRun) bool {
			run.fromEnd(1).Output = history.Output{}
			return true
		}}
		return test
	}
	tests := []test{
		ofRegister("written", Written, failSeenUpdate),
		ofRegister("staleness", func(h *history.History) []Violation { return MeasureStaleness(h).FurtherThan(0) }, goBack),
		session(ReadYourWrites), session(MonotonicReads),
		relayed(session(MonotonicWrites)), relayed(session(WritesFollowReads)),
		ofRegister("siblings", func(h *history.History) []Violation { return Siblings(h, 0, true) }, goBack, failSeenUpdate),
		{"durability", "kv", history.Append, history.Read, func(run faultyRun) bool { return Durable(run.History) != nil },
			[]damage{forgetLastUpdate}},
	}
	for _, m := range []struct {
		id           string
		update, read history.Function
		damages      []damage
	}{
		{"register", history.Write, history.Read, []damage{goBack, forgetLastUpdate}},
		{"kv", history.Append, history.Read, []damage{goBack, forgetLastUpdate}},
		{"append-list", history.Append, history.Read, []damage{goBack, forgetLastUpdate}},
		{"counter", history.Add, history.Read, []damage{goBack, forgetLastUpdate}},
		{"bank", history.Deposit, history.Read, []damage{goBack, forgetLastUpdate}},
		{"queue", history.Enqueue, history.Dequeue, []damage{goBack}},
		{"consensus", history.Propose, history.Read, nil},
	} {
		model, _ := models.Find(m.id)
		damages := append(m.damages, failSeenUpdate)
		tests = append(tests,
			test{"linearizability of " + m.id, m.id, m.update, m.read, func(run faultyRun) bool {
				return Linearizable(t.Context(), run.History, model, 0).Verdict == Violated
			}, damages},
			test{"serial order of " + m.id, m.id, m.update, m.read, func(run faultyRun) bool {
				return !SerialOrder(run.History, model, run.order)
			}, damages})
	}
	for _, test := range tests {
		damaged := make([]int, len(test.damages))
		for _, seed := range slow.Seeds(12, 300) {
			run := runWithFaults(seed, test.model, test.update, test.read)
			if test.objects(run) {
				t.Fatalf("%s, seed %d: it objects to a correct history\n%s", test.name, seed, show(run.History))
			}
			for i, apply := range test.damages {
				run := runWithFaults(seed, test.model, test.update, test.read)
				if !apply(run) {
					continue
				}
				damaged[i]++
				if !test.objects(run) {
					t.Fatalf("%s, seed %d: it accepts damage %d\n%s", test.name, seed, i, show(run.History))
				}
			}
		}
		if slices.Contains(damaged, 0) {
			t.Errorf("%s: the damages were applied %v times", test.name, damaged)
		}
	}
}

// These checks take no history. Their failed and unknown operations are the proposals that lose, the intents that are
// undecided, and the sagas that are compensated.
func TestDamageToACorrectOutcomeIsFound(t *testing.T) {
	for seed := range uint64(100) {
		r := rand.New(rand.NewPCG(seed, 4))
		want := func(kind string, found []Violation) {
			t.Helper()
			ofKind := func(v Violation) bool { return v.Kind == kind }
			if kind == "" && found != nil || kind != "" && !slices.ContainsFunc(found, ofKind) {
				t.Fatalf("seed %d: found %v, want the kind %q", seed, found, kind)
			}
		}
		names := []string{"a", "b", "c", "d", "e"}
		r.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
		n := 2 + r.IntN(3)
		some, others, one := names[:n], names[n:], r.IntN(n)

		var decisions []Decision
		var replicas []Replica
		var effects []Effect
		var records []SagaRecord
		parts, total := []Part{}, int64(0)
		for _, name := range some {
			decisions = append(decisions, Decision{Who: name, Value: names[0]})
			replicas = append(replicas, Replica{name, map[string]string{"x": names[0]}})
			effects = append(effects, Effect{Intent: name})
			parts = append(parts, Part{name, r.Int64N(9)})
			total += parts[len(parts)-1].Amount
			records = append(records, SagaRecord{"done", name, false})
		}
		if r.IntN(2) == 0 {
			effects = append(effects, Effect{Intent: others[0]})
		}
		records = append(records, SagaRecord{"undone", some[one], false}, SagaRecord{"undone", some[one], true})
		sagas := []Saga{{"done", some}, {"undone", some}}

		want("", Agreement(names, decisions))
		want("never proposed", Agreement(names[1:], decisions))
		decisions[one].Value = names[1]
		want("two values decided", Agreement(names, decisions))

		want("", Converged(replicas))
		replicas[one].State["x"] = names[1]
		want("different value", Converged(replicas))

		want("", Conserved(total, []Reading{{Parts: parts}}))
		parts[one].Amount--
		want("destroyed", Conserved(total, []Reading{{Parts: parts}}))

		want("", Effects(some, others, effects))
		want("doubled effect", Effects(some, others, append(effects, effects[r.IntN(len(effects))])))
		want("lost effect", Effects(some, others, slices.Delete(effects, one, one+1)))

		want("", AllOrCompensated(sagas, records))
		want("half done", AllOrCompensated(sagas, records[:len(records)-1]))
		want("done again", AllOrCompensated(sagas, append(records, records[len(records)-2])))
	}
}
