package workload

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/sim/history"
)

// A damage changes a correct history in a way that the definition of a property forbids.
type damage struct {
	name, kind string
	apply      func(v victim) (possible bool)
}

// A victim is the operations of a correct history. The last two clients have only final operations.
type victim struct {
	r   *rand.Rand
	all []operation
}

// any returns a random operation that is such; nil if there is none.
func (v victim) any(such func(op operation) bool) *operation {
	for _, i := range v.r.Perm(len(v.all)) {
		if such(v.all[i]) {
			return &v.all[i]
		}
	}
	return nil
}

// of returns a random operation with a function and an outcome; nil if there is none.
func (v victim) of(f history.Function, outcome history.Outcome) *operation {
	return v.any(func(op operation) bool { return in(op).F == f && op.Outcome == outcome })
}

// final returns the last operation of the first or the second of the final clients.
func (v victim) final(which int) *operation {
	for i := len(v.all) - 1; ; i-- {
		if v.all[i].Client == workingClients+which {
			return &v.all[i]
		}
	}
}

func TestDamageToACorrectHistoryIsFound(t *testing.T) {
	for _, test := range []struct {
		p       Property
		system  func(*rand.Rand) correctSystem
		damages []damage
	}{
		{Counter{}, correctCounter(false), []damage{shift("too high", 1000), shift("too low", -1000)}},
		{Counter{Eventual: true}, correctCounter(true), []damage{oddSum, failedAddCounts}},
		{Set{}, correctSet(true), []damage{loseElement(1), invent(1), keepFailed(history.Insert, 1)}},
		{SetFull{}, correctSet(true), []damage{loseElement(1), invent(0), keepFailed(history.Insert, 0), repeatElement}},
		{SetFull{Linearizable: true}, correctSet(false), []damage{{"a read is behind", "stale", loseElement(0).apply}}},
		{SetFull{Duplicates: true, Eventual: true}, correctSet(true), []damage{loseElement(0), loseElement(1), invent(0)}},
		{Comments{}, correctSet(true), []damage{loseEarlierElement, invent(0), keepFailed(history.Insert, 1)}},
		{Sequential{}, correctSequence, []damage{loseFirstKey}},
		{Queue{}, correctQueue, []damage{deliverTwice, invent(0), keepFailed(history.Enqueue, 0)}},
		{TotalQueue{}, correctQueue, []damage{loseBacklog, invent(0), keepFailed(history.Enqueue, 0)}},
		{Bank{Total: new(int64(bankTotal))}, correctBank, []damage{
			misread("wrong total", bankTotal, 1), misread("negative balance", -1, bankTotal+1),
		}},
		{UniqueIDs{}, correctIDs, []damage{repeatID}},
		{LongFork{}, correctSnapshots, []damage{fork, readFailedWrite}},
		{Kafka{}, correctLogs, kafkaDamages()},
	} {
		t.Run(fmt.Sprintf("%T", test.p), func(t *testing.T) {
			seeds := slow.Seeds(25, 1000)
			generate := func(seed uint64) (*history.History, victim) {
				r := rand.New(rand.NewPCG(seed, 2))
				h := test.system(r).run(r)
				return h, victim{r, h.Operations()}
			}
			held := 0
			for _, seed := range seeds {
				h, v := generate(seed)
				got, err := Check(t.Context(), h, test.p)
				if err != nil || got.Verdict == checkers.Violated {
					t.Fatalf("seed %d: a correct history has the result %+v, %v\n%s", seed, got, err, describe(h))
				}
				has := func(o history.Outcome) bool { return v.any(func(op operation) bool { return op.Outcome == o }) != nil }
				if got.Verdict == checkers.Holds && has(history.Failed) && has(history.Unknown) {
					held++
				}
			}
			if held < len(seeds)/5 {
				t.Errorf("only %d of %d histories hold and have operations of each outcome", held, len(seeds))
			}
			for _, d := range test.damages {
				damaged := 0
				for _, seed := range seeds {
					h, v := generate(seed)
					if !d.apply(v) {
						continue
					}
					damaged++
					got, err := Check(t.Context(), h, test.p)
					ofKind := func(v checkers.Violation) bool { return d.kind == "" || v.Kind == d.kind }
					if err != nil || !slices.ContainsFunc(got.Violations, ofKind) {
						t.Fatalf("seed %d, %s: got %+v, %v; want the kind %q\n%s", seed, d.name, got, err, d.kind, describe(h))
					}
				}
				if damaged < len(seeds)/10 {
					t.Errorf("%s: only %d of %d histories allow this", d.name, damaged, len(seeds))
				}
			}
		})
	}
}

func valueOf(read *operation) (n int64) {
	fmt.Sscan(out(*read).Value, &n)
	return n
}

func shift(kind string, by int64) damage {
	return damage{"a read is far off", kind, func(v victim) bool {
		read := v.of(history.Read, history.OK)
		read.Output = number(valueOf(read) + by)
		return true
	}}
}

var oddSum = damage{"a final read is odd, although all amounts are even", "", func(v victim) bool {
	read := v.final(v.r.IntN(2))
	read.Output = number(valueOf(read) + 1)
	return true
}}

var failedAddCounts = damage{"a large add fails and takes effect", "too high", func(v victim) bool {
	add, read := v.of(history.Add, history.Failed), v.final(0)
	if add == nil {
		return false
	}
	add.Input = history.Input{F: history.Add, Amount: 1000}
	read.Output = number(valueOf(read) + 1000)
	return true
}}

func addElement(op *operation, element string) {
	op.Output = history.Elements(append(elements(*op), element)...)
}

func removeElement(op *operation, element string) {
	op.Output = history.Elements(slices.DeleteFunc(elements(*op), func(e string) bool { return e == element })...)
}

func loseElement(final int) damage {
	return damage{"a final read lacks an acknowledged element", "lost", func(v victim) bool {
		insert := v.of(history.Insert, history.OK)
		if insert != nil {
			removeElement(v.final(final), in(*insert).Value)
		}
		return insert != nil
	}}
}

func invent(final int) damage {
	return damage{"a value comes from nowhere", "unexpected", func(v victim) bool {
		addElement(v.final(final), "invented")
		return true
	}}
}

func keepFailed(f history.Function, final int) damage {
	return damage{"a failed operation takes effect", "unexpected", func(v victim) bool {
		failed := v.of(f, history.Failed)
		if failed != nil {
			addElement(v.final(final), in(*failed).Value)
		}
		return failed != nil
	}}
}

var repeatElement = damage{"a read has an element twice", "duplicate", func(v victim) bool {
	insert := v.of(history.Insert, history.OK)
	if insert != nil {
		addElement(v.final(0), in(*insert).Value)
	}
	return insert != nil
}}

var loseEarlierElement = damage{"a read lacks the earlier of two elements", "gap", func(v victim) bool {
	first, second := v.of(history.Insert, history.OK), v.of(history.Insert, history.OK)
	if first == nil || !before(*first, *second) {
		return false
	}
	removeElement(v.final(0), in(*first).Value)
	return true
}}

var loseFirstKey = damage{"a read finds later keys, and not the first", "gap", func(v victim) bool {
	values := elements(*v.final(0))
	values[len(values)-1] = "nil"
	v.final(0).Output = history.Elements(values...)
	return slices.Contains(values, "1")
}}

var deliverTwice = damage{"a value comes out again", "duplicate", func(v victim) bool {
	dequeue := v.any(func(op operation) bool { return answered(&op, history.Dequeue) && out(op).Found })
	if dequeue != nil {
		addElement(v.final(0), out(*dequeue).Value)
	}
	return dequeue != nil
}}

var loseBacklog = damage{"more values vanish than dequeues of unknown outcome can have taken", "lost", func(v victim) bool {
	dequeues := with(v.all, history.Dequeue)
	excused := len(dequeues) - len(succeeded(dequeues))
	for _, enqueue := range succeeded(with(v.all, history.Enqueue)) {
		if excused >= 0 && slices.Contains(elements(*v.final(0)), in(enqueue).Value) {
			removeElement(v.final(0), in(enqueue).Value)
			excused--
		}
	}
	return excused < 0
}}

func misread(kind string, a, b int64) damage {
	return damage{"a read has wrong balances", kind, func(v victim) bool {
		v.of(history.Read, history.OK).Output = balances(a, b)
		return true
	}}
}

var repeatID = damage{"an ID is generated again", "duplicate", func(v victim) bool {
	first, second := v.of(history.Generate, history.OK), v.of(history.Generate, history.OK)
	second.Output = first.Output
	return first != second
}}

// setFound changes whether a snapshot has found the key of a write.
func setFound(snapshot, write *operation, found bool) {
	steps := out(*snapshot).Steps()
	for i := range steps {
		if steps[i].Key == in(*write).Steps()[0].Key {
			steps[i].Value, steps[i].Found = "1", found
		}
	}
	snapshot.Output = history.Answer(steps...)
}

func (v victim) write(outcome history.Outcome) *operation {
	return v.any(func(op operation) bool { return op.Outcome == outcome && in(op).Steps()[0].F == history.Write })
}

var fork = damage{"two snapshots each lack another write", "long fork", func(v victim) bool {
	first, second := v.write(history.OK), v.write(history.OK)
	if first == second {
		return false
	}
	setFound(v.final(0), first, false)
	setFound(v.final(1), second, false)
	return true
}}

var readFailedWrite = damage{"a failed write takes effect", "aborted read", func(v victim) bool {
	failed := v.write(history.Failed)
	if failed != nil {
		setFound(v.final(0), failed, true)
	}
	return failed != nil
}}
