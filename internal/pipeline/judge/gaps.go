package judge

import (
	"maps"
	"slices"
)

// NeverHeld returns the situations that nodes asked about with Sometimes and
// that never occurred. The hunt has not tested them.
func (t *Tally) NeverHeld() []string {
	var names []string
	for _, s := range t.Situations {
		if s.Held == 0 {
			names = append(names, s.Name)
		}
	}
	return names
}

// MostlyLate returns how many faults there were, if more than half of them began when all
// clients had finished, and so tested little.
func (t *Tally) MostlyLate() (faults uint64, ok bool) {
	for _, kind := range slices.Sorted(maps.Keys(t.Injected)) {
		faults += uint64(t.Injected[kind])
	}
	return faults, 2*t.Late > faults
}

// NeverInjected returns the kinds of fault that were never injected, although at least
// this many runs could have drawn them. The hunt has not tested them.
func (t *Tally) NeverInjected(runs int) []string {
	var kinds []string
	for _, kind := range slices.Sorted(maps.Keys(t.Injected)) {
		if t.Injected[kind] == 0 && t.Missed[kind] >= runs {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}
