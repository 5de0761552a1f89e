package store

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/sorted"
)

// A Finding is a bug that a fleet has found: failures of one property that need similar faults.
type Finding struct {
	Scenario string   `json:"scenario"`
	Mistake  string   `json:"mistake,omitempty"`
	Checker  string   `json:"checker"`
	Kind     string   `json:"kind,omitempty"`
	Families []string `json:"families"` // of faults that are needed
	Message  string   `json:"message"`
	Seeds    []uint64 `json:"seeds"` // that were shrunk to it
	Size     int      `json:"size"`  // faults and operations of the smallest run
	Repro    string   `json:"repro"` // of that run: the content of its file

	First Sighting `json:"first"`
	Last  Sighting `json:"last"`
	Held  Sighting `json:"held,omitzero"` // the last time that the run held
}

// A Sighting is a hunt that has tried a finding.
type Sighting struct {
	Hunt string    `json:"hunt"`
	Code string    `json:"code"` // that was tested, if its version is known
	Time time.Time `json:"time"`
}

// Property identifies what is violated.
func (f *Finding) Property() string {
	return strings.Join([]string{f.Scenario, f.Mistake, f.Checker, f.Kind}, "\n")
}

// AddFinding adds a new failure to the findings that violate the same property. It belongs to one of them if its faults include
// all that the other needs, or the other way round. That says nothing if the other's run holds now: then it needs the same.
func AddFinding(all []Finding, found Finding) []Finding {
	for i := range all {
		f := &all[i]
		fixed := f.Status() == "fixed"
		if fixed && !slices.Equal(f.Families, found.Families) || !fixed && !includes(f.Families, found.Families) && !includes(found.Families, f.Families) {
			continue
		}
		if fixed || found.Size < f.Size {
			f.Size, f.Repro, f.Message, f.Families = found.Size, found.Repro, found.Message, found.Families
		}
		f.Seeds = append(f.Seeds, found.Seeds...)
		sorted.Func(f.Seeds, cmp.Compare)
		f.Seeds = slices.Compact(f.Seeds)
		f.Last = found.Last
		return all
	}
	return append(all, found)
}

// includes reports whether all of part are in whole.
func includes(whole, part []string) bool {
	return !slices.ContainsFunc(part, func(one string) bool { return !slices.Contains(whole, one) })
}

// Status returns "new" if only one hunt has found the bug, "known", "fixed" if its run holds now, or "back again".
func (f *Finding) Status() string {
	switch {
	case f.Held.Time.After(f.Last.Time):
		return "fixed"
	case !f.Held.Time.IsZero():
		return "back again"
	case f.First.Hunt == f.Last.Hunt:
		return "new"
	default:
		return "known"
	}
}

// Compare sorts findings by scenario, and then by time.
func (f *Finding) Compare(other *Finding) int {
	return cmp.Or(strings.Compare(f.Scenario, other.Scenario), strings.Compare(f.Mistake, other.Mistake), f.First.Time.Compare(other.First.Time), strings.Compare(f.Property(), other.Property()))
}
