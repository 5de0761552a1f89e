package primarybackup

import (
	"testing"
)

// known returns the function that [Invariants.onPrimaryBegan] gets for these
// digests.
func known(digests ...uint64) func(uint64) (uint64, bool) {
	return func(index uint64) (uint64, bool) {
		if index >= uint64(len(digests)) {
			return 0, false
		}
		return digests[index], true
	}
}

func TestInvariantsReportEachViolation(t *testing.T) {
	for _, test := range []struct {
		name string
		mode Mode
		do   func(v *Invariants)
		want []string
	}{
		{"two views with one primary each", Sync, func(v *Invariants) {
			v.onPrimaryBegan(2, 1, 1, known(0, 11))
			v.onAcknowledged(1, 1, 11)
			v.onPrimaryBegan(3, 2, 2, known(0, 11, 12))
			v.onPrimaryBegan(3, 2, 3, known(0, 11, 12, 13)) // again, after a restart
		}, nil},
		{"two primaries", Async, func(v *Invariants) {
			v.onPrimaryBegan(2, 1, 0, known(0))
			v.onPrimaryBegan(3, 1, 0, known(0))
		}, []string{"one primary"}},
		{"a primary without an acknowledged entry", SemiSync, func(v *Invariants) {
			v.onAcknowledged(1, 2, 12)
			v.onPrimaryBegan(3, 2, 2, known(0, 11, 99))
		}, []string{"primary completeness"}},
		{"a primary with too short a log", Sync, func(v *Invariants) {
			v.onAcknowledged(1, 2, 12)
			v.onPrimaryBegan(3, 2, 1, known(0, 11))
		}, []string{"primary completeness"}},
		{"a primary without an acknowledged entry, in async mode", Async, func(v *Invariants) {
			v.onAcknowledged(1, 2, 12)
			v.onPrimaryBegan(3, 2, 1, known(0, 11))
		}, nil},
		{"a replaced primary that restarts", Sync, func(v *Invariants) {
			v.onPrimaryBegan(3, 2, 1, known(0, 11))
			v.onAcknowledged(2, 2, 12)
			v.onPrimaryBegan(2, 1, 1, known(0, 11))
		}, nil},
		{"logs that differ before a common entry", Async, func(v *Invariants) {
			v.onStored(2, Position{Term: 1, Index: 2}, 12)
			v.onStored(3, Position{Term: 1, Index: 2}, 12)
			v.onStored(4, Position{Term: 1, Index: 2}, 99)
		}, []string{"log matching"}},
		{"entries of different epochs", Sync, func(v *Invariants) {
			v.onStored(2, Position{Term: 1, Index: 2}, 12)
			v.onStored(3, Position{Term: 2, Index: 2}, 22)
		}, nil},
		{"an applied entry is truncated", Sync, func(v *Invariants) {
			v.onTruncated(2, 5, 5)
			v.onTruncated(2, 4, 5)
		}, []string{"committed stays"}},
		{"an applied entry is truncated, in async mode", Async, func(v *Invariants) { v.onTruncated(2, 4, 5) }, nil},
		{"two replicas apply different entries", SemiSync, func(v *Invariants) {
			v.onApplied(2, 3, 13)
			v.onApplied(3, 3, 99)
		}, []string{"committed stays"}},
	} {
		t.Run(test.name, func(t *testing.T) {
			var got []string
			test.do(NewInvariants(test.mode, func(property, _ string) { got = append(got, property) }))
			expect(t, "broken", got, test.want)
		})
	}
}

func TestLossesAreThoseOfTheLatestPrimary(t *testing.T) {
	v := NewInvariants(Async, func(_, message string) { t.Error(message) })
	for index := uint64(1); index <= 3; index++ {
		v.onAcknowledged(1, index, 10+index)
	}
	expect(t, "before a failover", v.Losses(), Losses{Acknowledged: 3})
	v.onPrimaryBegan(3, 2, 2, known(0, 11, 22))
	expect(t, "after a failover", v.Losses(), Losses{Acknowledged: 3, Lost: 2})
	v.onPrimaryBegan(2, 1, 3, known(0, 11, 12, 13))
	expect(t, "when the old primary restarts", v.Losses(), Losses{Acknowledged: 3, Lost: 2})
	v.onPrimaryBegan(4, 3, 3, known(0, 11, 12, 13))
	expect(t, "when the next primary has them", v.Losses(), Losses{Acknowledged: 3})
}
