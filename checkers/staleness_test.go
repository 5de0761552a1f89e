package checkers

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"pgregory.net/rapid"

	"seedbed.example/internal/base/stats"
	"seedbed.example/sim/history"
)

// staleness measures by the definition: it compares all pairs.
func (n naiveVersions) staleness() Staleness {
	var s Staleness
	var behind, versions []float64
	for i := range n.all {
		read := &n.all[i]
		seen, ok := n.writer(read)
		if !ok {
			continue
		}
		s.Reads++
		r := StaleRead{Read: *read}
		for k := range n.all {
			op := &n.all[k]
			if input(op).F != history.Write || op.Outcome != history.OK || input(op).Key != input(read).Key || op.Returned > read.Invoked || !n.follows(op, seen) {
				continue
			}
			if r.Versions++; r.Versions == 1 || op.Returned < r.OverwrittenBy.Returned {
				r.OverwrittenBy, r.Behind = *op, read.Call-op.Return
			}
		}
		behind, versions = append(behind, float64(r.Behind)), append(versions, float64(r.Versions))
		if r.Versions > 0 {
			s.Stale = append(s.Stale, r)
		}
	}
	if s.Reads > 0 {
		s.MaxBehind, s.MedianBehind = time.Duration(slices.Max(behind)), time.Duration(stats.Median(behind))
		s.MaxVersions, s.MedianVersions = int(slices.Max(versions)), stats.Median(versions)
	}
	return s
}

func TestStalenessMatchesDefinition(t *testing.T) {
	medians := 0
	compareVerdicts(t, func(t *rapid.T) (want bool, found []Violation) {
		h := drawRegisters(t, 14, equals)
		s, naive := MeasureStaleness(h), newNaive(h.Operations()).staleness()
		if diff := cmp.Diff(naive, s, cmpopts.IgnoreFields(StaleRead{}, "Evidence")); diff != "" {
			t.Fatalf("(-want +got):\n%s\n%s", diff, show(h))
		}
		for _, r := range s.Stale {
			// The counterexample alone shows a read that is behind by a version.
			alone := newNaive(r.counterexample("", "").Operations).staleness()
			if n := len(alone.Stale); n == 0 || alone.Stale[n-1].Versions < 1 || alone.Stale[n-1].Read.Invoked != r.Read.Invoked {
				t.Fatalf("%v\n%s", r.counterexample("", ""), show(h))
			}
		}
		if s.MedianVersions > 0 {
			medians++
		}
		return naive.MaxVersions <= 1, s.FurtherThan(1)
	})
	if medians < 20 {
		t.Errorf("only %d medians are not 0, want 20", medians)
	}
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
