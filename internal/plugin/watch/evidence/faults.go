package evidence

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
)

// Some items say what runs were put through, and not what a check has examined.

const (
	ofKind  = "faults of the kind "
	offered = "injections of the offered fault "
	rested  = "runs were checked after a rest of "
)

// Faults returns the [Item.What] for the faults of a kind that have occurred.
func Faults(kind string) string { return ofKind + kind }

// Offered returns that for a fault which the code on a machine offers.
func Offered(name string) string { return offered + strconv.Quote(name) }

// Rested returns that for runs which have gone on for so long after their clients had finished.
func Rested(length time.Duration) string { return rested + length.String() }

// IsTreatment reports whether the item is one of those, or counts the uses of a [Request].
func (i Item) IsTreatment() bool {
	return i.countsFaults() || i.countsUses() || strings.HasPrefix(i.What, rested)
}

func (i Item) countsFaults() bool {
	return strings.HasPrefix(i.What, ofKind) || strings.HasPrefix(i.What, offered)
}

// FaultSummary counts the faults by kind, the most frequent first. It is "" if none was counted.
func (e *Evidence) FaultSummary() string {
	items := slices.DeleteFunc(slices.Clone(e.Items), func(i Item) bool { return !i.countsFaults() || i.Count == 0 })
	sorted.Func(items, func(a, b Item) int { return cmp.Or(cmp.Compare(b.Count, a.Count), cmp.Compare(a.What, b.What)) })
	var counts []string
	for _, item := range items {
		name := strings.TrimPrefix(strings.TrimPrefix(item.What, ofKind), offered)
		counts = append(counts, fmt.Sprint(name, " ", prose.Large(item.Count)))
	}
	return strings.Join(counts, ", ")
}

// NeverTaken returns the quoted names of the faults that were offered, and never injected.
func (e *Evidence) NeverTaken() (names []string) {
	for _, item := range e.Items {
		name, isOffer := strings.CutPrefix(item.What, offered)
		if isOffer && item.Count == 0 {
			names = append(names, name)
		}
	}
	return names
}
