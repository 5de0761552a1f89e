package checkers

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"pgregory.net/rapid"

	"seedbed.example/sim/history"
)

// staleness measures by the definition: it compares all pairs.
func (n naiveVersions) staleness() Staleness {
	var s Staleness
	for i := range n.all {
		read := &n.all[i]
		seen, ok := n.writer(read)
		if !ok {
			continue
		}
		s.Reads++
		r := staleRead{read: read}
		for k := range n.all {
			op := &n.all[k]
			if input(op).F != history.Write || op.Outcome != history.OK || input(op).Key != input(read).Key || op.Returned > read.Invoked || !n.follows(op, seen) {
				continue
			}
			if r.versions++; r.versions == 1 || op.Returned < r.overwrittenBy.Returned {
				r.overwrittenBy, r.behind = op, read.Call-op.Return
			}
		}
		if r.versions > 0 {
			s.stale = append(s.stale, r)
			s.Stale = append(s.Stale, *read)
			s.MaxBehind = max(s.MaxBehind, r.behind)
		}
	}
	return s
}

func TestStalenessMatchesDefinition(t *testing.T) {
	compareVerdicts(t, func(t *rapid.T) (want bool, found []Violation) {
		h := drawRegisters(t, 14, equals)
		s, naive := MeasureStaleness(h), newNaive(h.Operations()).staleness()
		if diff := cmp.Diff(naive, s, cmp.AllowUnexported(Staleness{}, staleRead{}), cmpopts.IgnoreFields(staleRead{}, "old")); diff != "" {
			t.Fatalf("(-want +got):\n%s\n%s", diff, show(h))
		}
		for _, r := range s.stale {
			// The counterexample alone shows a read that is behind by a version.
			alone := newNaive(r.counterexample("", "").Operations).staleness()
			if n := len(alone.stale); n == 0 || alone.stale[n-1].versions < 1 || alone.stale[n-1].read.Invoked != r.read.Invoked {
				t.Fatalf("%v\n%s", r.counterexample("", ""), show(h))
			}
		}
		return !slices.ContainsFunc(naive.stale, func(r staleRead) bool { return r.versions > 1 }), s.FurtherThan(1)
	})
}

func TestOlderThanAllowsTheLimit(t *testing.T) {
	compareVerdicts(t, func(t *rapid.T) (want bool, found []Violation) {
		h := drawRegisters(t, 14, equals)
		naive := newNaive(h.Operations()).staleness()
		return naive.MaxBehind <= 2, MeasureStaleness(h).OlderThan(2)
	})
}

func TestLinearizableHistoryHasNoStaleReads(t *testing.T) {
	register, ordered := kv(), 0
	rapid.Check(t, func(t *rapid.T) {
		for range 20 {
			h := drawRegisters(t, 8, equals)
			if Linearizable(t.Context(), h, register, 0).Verdict != Holds {
				continue
			}
			ordered++
			if s := MeasureStaleness(h); len(s.Stale) > 0 {
				t.Fatalf("%v\n%s", s, show(h))
			}
			if found := Sessions(h, allGuarantees...); len(found) > 0 {
				t.Fatalf("%v\n%s", found, show(h))
			}
		}
	})
	if ordered < 100 {
		t.Errorf("only %d histories are linearizable, want 100", ordered)
	}
}
