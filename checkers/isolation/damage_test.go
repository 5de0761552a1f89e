package isolation

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/sim/history"
)

// A damage changes a history in a way that some levels forbid, and with them all that imply one of them.
type damage struct {
	name        string
	forbiddenBy []Level
	// apply reports whether it has found a place for the change.
	apply func(r *rand.Rand, all []history.Operation, lists bool) bool
}

var damages = []damage{
	{"a read of what nobody wrote", []Level{ReadUncommitted}, misread(unwritten)},
	{"an element twice", []Level{ReadUncommitted}, misread(elementTwice)},
	{"a read of a failed write", []Level{ReadCommitted}, misread(failedWrite)},
	{"a client misses its write", []Level{Causal}, misread(missedWrite(sessionOrder))},
	{"a read misses an acknowledged write", []Level{StrongSnapshotIsolation}, misread(missedWrite(realtimeOrder))},
	{"dirty write", []Level{ReadUncommitted},
		splice(anyOrder, "r a [2], append a 1, append b 1", "append a 2, r b [1], append b 2")},
	{"dirty write of three", []Level{ReadUncommitted}, splice(anyOrder,
		"append a 1, r c [3], append c 1", "append b 2, r a [1], append a 2", "append c 3, r b [2], append b 3")},
	{"a client's writes are swapped", []Level{StrongSessionReadUncommitted},
		splice(sessionOrder, "r a [2], append a 1", "append a 2")},
	{"a write replaces a later one", []Level{StrongReadUncommitted}, splice(realtimeOrder, "r a [2], append a 1", "append a 2")},
	{"intermediate read", []Level{ReadCommitted}, splice(anyOrder, "r a [1]", "?append a 1, append a 2")},
	{"circular information flow", []Level{ReadCommitted}, splice(anyOrder, "append a 1, r b [2]", "append b 2, r a [1]")},
	{"a client reads its next write", []Level{StrongSessionReadCommitted}, splice(sessionOrder, "r a [1]", "?append a 1")},
	{"a read of a later write", []Level{StrongReadCommitted}, splice(realtimeOrder, "r a [1]", "?append a 1")},
	{"lost update", []Level{CursorStability}, splice(anyOrder, "r a [1], append a 2", "r a [1], append a 3", "?append a 1")},
	{"a write after two versions", []Level{CursorStability, ReadAtomic},
		splice(anyOrder, "r a [1], r a [1 2], append a 3", "?append a 1", "?append a 2")},
	{"a transaction vanishes", []Level{MonotonicAtomicView}, splice(anyOrder, "r a [1], r b", "?append a 1, append b 1")},
	{"an older version comes back", []Level{MonotonicAtomicView},
		splice(anyOrder, "r a [2], r b [1]", "r b [1], append a 2, append b 2", "?append b 1")},
	{"read skew", []Level{ReadAtomic, ConsistentView}, splice(anyOrder, "r b, r a [1]", "?append a 1, append b 1")},
	{"a read misses its own write", []Level{ReadAtomic, ConsistentView}, splice(anyOrder, "append a 1, r a")},
	{"an effect without its cause", []Level{CausalCerone, ConsistentView},
		splice(anyOrder, "r b [2], r a", "r a [1], append b 2", "?append a 1")},
	{"long fork", []Level{Prefix}, splice(anyOrder, "r a [1], r b", "r b [1], r a", "?append a 1", "?append b 1")},
	{"write skew", []Level{RepeatableRead}, splice(anyOrder, "r a, append b 1", "r b, append a 1")},
	{"skew around a client's order", []Level{StrongSessionSerializable},
		splice(sessionOrder, "append a 1", "r b", "r a, append b 1")},
	{"skew around real time", []Level{StrictSerializable}, splice(realtimeOrder, "append a 1", "r b", "r a, append b 1")},
}

func (d damage) isForbiddenBy(l Level) bool {
	if l == RepeatableRead { // which is serializability in these histories
		l = Serializable
	}
	return slices.ContainsFunc(d.forbiddenBy, l.Implies)
}

// precedes reports whether an order requires that one transaction comes before another one.
func precedes(needs order, a, b *history.Operation) bool {
	return a.Outcome == history.OK && a.Returned < b.Invoked && (needs == realtimeOrder || a.Client == b.Client)
}

// setSteps changes the call of a transaction, and its answer if it has one.
func setSteps(op *history.Operation, steps []history.Step) {
	if op.Outcome == history.OK {
		op.Output = history.Answer(steps...)
	}
	call := slices.Clone(steps)
	for i := range call {
		if call[i].F == history.Read {
			call[i].Value, call[i].Found = "", false
		}
	}
	op.Input = history.Transaction(call...)
}

// splice returns a damage that gives some transactions more steps, on keys of their own. The first two are in an order.
// Steps that begin with a question mark may go to a transaction of unknown outcome. In a history of registers, an append
// is a write, and a list is its last element.
func splice(needs order, roles ...string) func(*rand.Rand, []history.Operation, bool) bool {
	return func(r *rand.Rand, all []history.Operation, lists bool) bool {
		for try := range 1000 {
			// Between transactions that are far apart, new edges mostly close worse cycles, which would hide this one.
			width := min(len(roles)+try/100, len(all))
			all := all[r.IntN(len(all)-width+1):][:width]
			chosen := r.Perm(width)
			fits := needs == anyOrder || precedes(needs, &all[chosen[0]], &all[chosen[1]])
			for i, role := range roles {
				outcome := all[chosen[i]].Outcome
				fits = fits && (outcome == history.OK || outcome == history.Unknown && role[0] == '?')
			}
			if !fits {
				continue
			}
			for i, role := range roles {
				op := &all[chosen[i]]
				setSteps(op, append(stepsOf(op), stepsOfRole(role, lists)...))
			}
			return true
		}
		return false
	}
}

func stepsOfRole(role string, lists bool) []history.Step {
	steps := history.Output{Value: strings.TrimPrefix(role, "?")}.Steps()
	for i := 0; i < len(steps) && !lists; i++ {
		s := &steps[i]
		if s.F == history.Append {
			s.F = history.Write
		} else if s.Found {
			elements := strings.Fields(strings.Trim(s.Value, "[]"))
			s.Value = elements[len(elements)-1]
		}
	}
	return steps
}

// A wrongValue returns what a read must not find, given the write of another transaction to its key; "" is no value.
type wrongValue func(reader, writer *history.Operation, read, write history.Step) (value string, ok bool)

// misread returns a damage that changes what one read has found.
func misread(wrong wrongValue) func(*rand.Rand, []history.Operation, bool) bool {
	return func(r *rand.Rand, all []history.Operation, _ bool) bool {
		for range 10_000 {
			reader, writer := &all[r.IntN(len(all))], &all[r.IntN(len(all))]
			if reader == writer || reader.Outcome != history.OK {
				continue
			}
			steps, others := stepsOf(reader), stepsOf(writer)
			read, write := &steps[r.IntN(len(steps))], others[r.IntN(len(others))]
			if read.F != history.Read || write.F == history.Read || read.Key != write.Key {
				continue
			}
			value, ok := wrong(reader, writer, *read, write)
			if ok {
				read.Value, read.Found = value, value != ""
				setSteps(reader, steps)
				return true
			}
		}
		return false
	}
}

// after returns what a read would have found after one more write.
func after(read, write history.Step) string {
	n := naive{read.Key: read.Value}
	n.apply(write)
	return n[read.Key]
}

func unwritten(_, _ *history.Operation, read, write history.Step) (string, bool) {
	write.Value = "garbage"
	return after(read, write), true
}

func elementTwice(_, _ *history.Operation, read, write history.Step) (string, bool) {
	elements := strings.Fields(strings.Trim(read.Value, "[]"))
	return after(read, write), write.F == history.Append && slices.Contains(elements, write.Value)
}

func failedWrite(_, writer *history.Operation, read, write history.Step) (string, bool) {
	return after(read, write), writer.Outcome == history.Failed
}

func missedWrite(needs order) wrongValue {
	return func(reader, writer *history.Operation, _, _ history.Step) (string, bool) {
		return "", precedes(needs, writer, reader)
	}
}

func TestEachLevelAcceptsCorrectHistoriesAndObjectsToDamage(t *testing.T) {
	seeds := slow.Seeds(4, 400)
	for _, l := range AllLevels() {
		t.Run(l.String(), func(t *testing.T) {
			applied, outcomes, holds := make(map[string]int), make(map[history.Outcome]int), 0
			for _, seed := range seeds {
				r, lists := rand.New(rand.NewPCG(seed, uint64(l))), seed%2 == 0
				h := correctHistory(r, l, lists, 40)
				for _, op := range h.Operations() {
					outcomes[op.Outcome]++
				}
				verdict, found := Check(h, l)()
				if verdict == checkers.Violated {
					t.Fatalf("seed %d: a correct history is violated: %v\n%s", seed, found, show(h))
				}
				if verdict == checkers.Holds {
					holds++
				}
				for _, d := range damages {
					if d.isForbiddenBy(l) && objects(t, r, h, lists, d, l) {
						applied[d.name]++
					}
				}
			}
			if len(outcomes) < 3 || holds < len(seeds)/2 {
				t.Errorf("%d of %d histories hold, with the outcomes %v, want half, and all outcomes", holds, len(seeds), outcomes)
			}
			t.Logf("%d of %d correct histories hold; %d kinds of damage", holds, len(seeds), len(applied))
			for _, d := range damages {
				if d.isForbiddenBy(l) && applied[d.name] == 0 {
					t.Errorf("%s: no history had a place for that", d.name)
				}
			}
		})
	}
}

// objects tests that a level is violated while a history has a damage. It returns false if that has no place in it.
func objects(t *testing.T, r *rand.Rand, h *history.History, lists bool, d damage, l Level) bool {
	t.Helper()
	correct := slices.Clone(h.Operations())
	defer copy(h.Operations(), correct)
	if !d.apply(r, h.Operations(), lists) {
		return false
	}
	verdict, found := Check(h, l)()
	if verdict != checkers.Violated || len(found) == 0 {
		t.Fatalf("%s: %v with %d violations, want violated\n%s", d.name, verdict, len(found), show(h))
	}
	return true
}

// The searches must not run out of steps where the weak levels are what a database has.
func TestLongCorrectHistoriesHold(t *testing.T) {
	for _, l := range []Level{ReadUncommitted, StrongReadCommitted, MonotonicAtomicView, CursorStability, Prefix} {
		for _, lists := range []bool{true, false} {
			h := correctHistory(rand.New(rand.NewPCG(1, 5)), l, lists, slow.Or(500, 5000))
			verdict, found := Check(h, l)()
			if verdict != checkers.Holds {
				t.Errorf("%v, with lists %t: %v %v, want holds", l, lists, verdict, found)
			}
		}
	}
}

// A database does not care which values it gets, so a correct history stays correct if different ones become equal.
func TestRepeatedValuesMakeNoCorrectHistoryViolated(t *testing.T) {
	number := regexp.MustCompile(`\b[0-9]+\b`)
	for _, seed := range slow.Seeds(20, 2000) {
		for _, l := range AllLevels() {
			r := rand.New(rand.NewPCG(seed, uint64(l)))
			h, different := correctHistory(r, l, seed%2 == 0, 4+r.IntN(12)), 2+r.IntN(20)
			for i := range h.Operations() {
				op := &h.Operations()[i]
				steps := stepsOf(op)
				for j := range steps {
					steps[j].Value = number.ReplaceAllStringFunc(steps[j].Value, func(text string) string {
						n, _ := strconv.Atoi(text)
						return strconv.Itoa(n % different)
					})
				}
				setSteps(op, steps)
			}
			verdict, found := Check(h, l)()
			if verdict == checkers.Violated {
				t.Fatalf("seed %d: %v is violated: %v\n%s", seed, l, found[0].Message, show(h))
			}
		}
	}
}
