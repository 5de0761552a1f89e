package shrinker

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/internal/pipeline/store"
	"seedbed.example/scenarios"
	"seedbed.example/sim/faults"
)

// A Group is failures that are likely the same bug: when shrunk, they violate
// the same property and need faults of the same families.
type Group struct {
	Checker  string   `json:"checker"`
	Kind     string   `json:"kind,omitempty"` // of violation
	Families []string `json:"families"`       // of faults that are needed: "links", "machines", ...
	Count    int      `json:"count"`          // number of failures, among those that were shrunk
	First    uint64   `json:"first"`          // seed of the first of them
	Smallest *Shrunk  `json:"-"`              // the smallest of them
}

// A Grouping shrinks the failures of a hunt and groups them.
type Grouping struct {
	Shrink      Shrink // options for each shrink; the default of Runs is lower here
	PerProperty int    // max number of failures to shrink for each property; 0 means [DefaultPerProperty]

	// Progress, if not nil, is called after each shrink.
	Progress func(done, total int)
}

// DefaultPerProperty is the default number of failures that are shrunk for each
// violated property.
const DefaultPerProperty = 12

// groupingHaste is the [Shrink.Haste] for one failure of many.
const groupingHaste = 10

// Ungrouped counts failures that were not shrunk and so belong to no group.
type Ungrouped struct {
	Checker string
	Kind    string
	Count   int
}

// Groups returns the groups in the order of their first failures, and the
// numbers of other failures. When ctx ends it returns the groups found so far.
func (g Grouping) Groups(ctx context.Context, failures []store.Failure) (groups []*Group, ungrouped []Ungrouped, err error) {
	if g.PerProperty == 0 {
		g.PerProperty = DefaultPerProperty
	}
	g.Shrink.Haste = groupingHaste
	var selected []store.Failure
	for _, same := range byProperty(failures) {
		some := spread(same, g.PerProperty)
		selected = append(selected, some...)
		ungrouped = addUngrouped(ungrouped, same[0].Violations[0], len(same)-len(some))
	}
	stuck := false // so no further run can begin
	for i, f := range selected {
		var shrunk *Shrunk
		if ctx.Err() == nil && !stuck {
			shrunk, err = g.Shrink.Run(ctx, f.Config())
			switch {
			case ctx.Err() != nil:
			case errors.Is(err, ErrNothing): // from a resumed session; fixed since then
				ungrouped = addUngrouped(ungrouped, f.Violations[0], 1)
				continue
			case err != nil && executor.Blocked() != nil: // a candidate that outlasted an earlier shrink
				stuck = true
			case err != nil:
				return nil, nil, err
			}
		}
		if ctx.Err() != nil || stuck { // the shrink may be incomplete
			for _, rest := range selected[i:] {
				ungrouped = addUngrouped(ungrouped, rest.Violations[0], 1)
			}
			break
		}
		groups = addToGroup(groups, f, shrunk)
		_, stuck = errors.AsType[*executor.StuckError](shrunk.Abandoned)
		if g.Progress != nil {
			g.Progress(i+1, len(selected))
		}
	}
	slices.SortStableFunc(groups, func(a, b *Group) int { return cmp.Compare(a.First, b.First) })
	return groups, ungrouped, nil
}

// addUngrouped adds n failures with the property of v.
func addUngrouped(ungrouped []Ungrouped, v checkers.Violation, n int) []Ungrouped {
	if n == 0 {
		return ungrouped
	}
	i := slices.IndexFunc(ungrouped, func(u Ungrouped) bool { return u.Checker == v.Checker && u.Kind == v.Kind })
	if i < 0 {
		return append(ungrouped, Ungrouped{v.Checker, v.Kind, n})
	}
	ungrouped[i].Count += n
	return ungrouped
}

// byProperty splits failures by the property that they violate, which is
// identified by the checker and the kind of the violation.
func byProperty(failures []store.Failure) [][]store.Failure {
	type property struct{ checker, kind string }
	index := make(map[property]int)
	var split [][]store.Failure
	for _, f := range failures {
		p := property{f.Violations[0].Checker, f.Violations[0].Kind}
		i, ok := index[p]
		if !ok {
			i = len(split)
			index[p], split = i, append(split, nil)
		}
		split[i] = append(split[i], f)
	}
	return split
}

// spread returns at most n failures: the first, and others at equal distances.
func spread(all []store.Failure, n int) []store.Failure {
	if len(all) <= n {
		return all
	}
	some := make([]store.Failure, n)
	for i := range some {
		some[i] = all[i*len(all)/n]
	}
	return some
}

// addToGroup adds a failure to its group, or to a new one.
func addToGroup(groups []*Group, f store.Failure, shrunk *Shrunk) []*Group {
	v := shrunk.Result.Violations[0]
	families := FamiliesOf(shrunk.Result)
	for _, g := range groups {
		if g.Checker == v.Checker && g.Kind == v.Kind && slices.Equal(g.Families, families) {
			g.Count++
			g.First = min(g.First, f.Seed)
			if shrunk.After.less(g.Smallest.After) {
				g.Smallest = shrunk
			}
			return groups
		}
	}
	return append(groups, &Group{Checker: v.Checker, Kind: v.Kind, Families: families, Count: 1, First: f.Seed, Smallest: shrunk})
}

// FamiliesOf returns the sorted families of the faults of a run.
func FamiliesOf(r *scenarios.Result) []string {
	families := []string{}
	for _, e := range r.Plan {
		id := faults.KindOf(e.Fault)
		if place, ok := e.Fault.(faults.Place); ok {
			id = place.Then
		}
		kind, _ := faults.FindKind(id)
		families = append(families, kind.Family)
	}
	slices.Sort(families)
	return slices.Compact(families)
}
