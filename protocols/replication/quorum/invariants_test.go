package quorum

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestInvariantsReportEachViolation(t *testing.T) {
	one, two := Timestamp{1, Writer{4, 1}}, Timestamp{2, Writer{4, 1}}
	for _, test := range []struct {
		name string
		do   func(v *Invariants)
		want []string
	}{
		{"the same version on two replicas", func(v *Invariants) {
			v.onStored(1, "x", Version{one, "a"})
			v.onStored(2, "x", Version{one, "a"})
			v.onStored(2, "y", Version{one, "b"})
		}, nil},
		{"two values with one timestamp", func(v *Invariants) {
			v.onStored(1, "x", Version{one, "a"})
			v.onStored(2, "x", Version{one, "b"})
		}, []string{"unique timestamps"}},
		{"one query finds the propagated version, another one a newer version", func(v *Invariants) {
			v.onPropagated("x", one)
			v.onQueryBegan(1, PhaseID{1, 1}, "x")
			v.onQueryBegan(2, PhaseID{1, 1}, "x")
			v.onQueryEnded(1, PhaseID{1, 1}, "x", one)
			v.onQueryEnded(2, PhaseID{1, 1}, "x", two)
		}, nil},
		{"a query began earlier, or is for another key", func(v *Invariants) {
			v.onQueryBegan(1, PhaseID{1, 1}, "x")
			v.onPropagated("x", one)
			v.onQueryBegan(1, PhaseID{1, 2}, "y")
			v.onQueryEnded(1, PhaseID{1, 1}, "x", Timestamp{})
			v.onQueryEnded(1, PhaseID{1, 2}, "y", Timestamp{})
		}, nil},
		{"a query misses the newer of two versions", func(v *Invariants) {
			v.onPropagated("x", two)
			v.onPropagated("x", one)
			v.onQueryBegan(1, PhaseID{1, 1}, "x")
			v.onQueryEnded(1, PhaseID{1, 1}, "x", one)
		}, []string{"quorums meet"}},
	} {
		var found []string
		test.do(NewInvariants(func(_, property, _ string) { found = append(found, property) }))
		if diff := cmp.Diff(test.want, slices.Clip(found)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", test.name, diff)
		}
	}
}
