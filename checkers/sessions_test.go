package checkers

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/sim/history"
)

// violates reports whether a read violates a guarantee, by its definition.
func (n naiveVersions) violates(g Guarantee, read *history.Operation) bool {
	seen, ok := n.writer(read)
	if !ok {
		return false
	}
	// newer reports whether a client had written, or read, something newer than
	// seen before a moment.
	newer := func(client int, moment uint64) bool {
		for i := range n.all {
			op := &n.all[i]
			if op.Client != client || input(op).Key != input(read).Key || op.Outcome != history.OK || op.Returned > moment {
				continue
			}
			known := op
			if input(op).F == history.Read {
				known, _ = n.writer(op)
			}
			wrote := g == ReadYourWrites || g == MonotonicWrites
			if wrote == (input(op).F == history.Write) && n.alwaysBefore(seen, known) {
				return true
			}
		}
		return false
	}
	if g == ReadYourWrites || g == MonotonicReads {
		return newer(read.Client, read.Invoked)
	}
	for i := range n.all {
		if heard, ok := n.writer(&n.all[i]); ok && heard != nil && n.all[i].Client == read.Client && n.all[i].Returned < read.Invoked &&
			heard.Client != read.Client && newer(heard.Client, heard.Invoked) {
			return true
		}
	}
	return false
}

func TestSessionsMatchDefinitions(t *testing.T) {
	for g, roles := range map[Guarantee][]role{ReadYourWrites: equals, MonotonicReads: equals, MonotonicWrites: hearsay, WritesFollowReads: hearsay} {
		t.Run(string(g), func(t *testing.T) {
			compareVerdicts(t, func(t *rapid.T) (correct bool, found []Violation) {
				h := drawRegisters(t, 18*len(roles)-22, roles)
				var want, got []string
				n := newNaive(h.Operations())
				for i := range n.all {
					if n.violates(g, &n.all[i]) {
						want = append(want, new(Counterexample).line(&n.all[i], time.Microsecond))
					}
				}
				found = Sessions(h, g)
				for _, v := range found {
					got = append(got, v.Counterexample.line(&v.Counterexample.Unexplained, time.Microsecond))
					if v.Kind != string(g) {
						t.Fatalf("got a violation of %s, want only %s", v.Kind, g)
					}
				}
				if !slices.Equal(want, got) {
					t.Fatalf("got %v, want %v\n%s", got, want, show(h))
				}
				return want == nil, found
			})
		})
	}
}

// The operations of a counterexample alone violate the guarantee.
func TestSessionCounterexamplesAreSufficient(t *testing.T) {
	count := 0
	rapid.Check(t, func(t *rapid.T) {
		for _, v := range Sessions(drawRegisters(t, 30, hearsay), allGuarantees...) {
			count++
			n := newNaive(v.Counterexample.Operations)
			last := slices.IndexFunc(n.all, func(op history.Operation) bool { return op.Invoked == v.Counterexample.Unexplained.Invoked })
			if last < 0 || !n.violates(Guarantee(v.Kind), &n.all[last]) {
				t.Fatalf("%v", v.Counterexample)
			}
		}
	})
	if count < 50 {
		t.Errorf("only %d violations, want 50", count)
	}
}

func TestOnlyTheGivenGuaranteesAreChecked(t *testing.T) {
	h := script(t, "1 write x a\n1 ok\n1 read x\n1 ok nothing")
	for _, g := range allGuarantees {
		if found := Sessions(h, g); (len(found) > 0) != (g == ReadYourWrites) {
			t.Errorf("%s: %v", g, found)
		}
	}
	if found := Sessions(h); found != nil {
		t.Errorf("no guarantee was given, and these are violated: %v", found)
	}
	if len(Sessions(h, allGuarantees...)) != 1 {
		t.Error("want one violation of all guarantees")
	}
}

var allGuarantees = []Guarantee{ReadYourWrites, MonotonicReads, MonotonicWrites, WritesFollowReads}
