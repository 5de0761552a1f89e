package shrinker

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/store"
)

// A Group is failures that are likely the same bug: when shrunk, they have a symptom in common, and the same
// [cause].
type Group struct {
	Checker  string   `json:"checker"`
	Kind     string   `json:"kind,omitempty"`    // of violation
	Symptom  string   `json:"symptom,omitempty"` // what tells it from other groups with that checker and kind
	Families []string `json:"families"`          // of the faults that the smallest needs: "links", "machines", ...
	Count    int      `json:"count"`             // number of failures, among those that were shrunk
	First    uint64   `json:"first"`             // seed of the first of them
	Smallest *Shrunk  `json:"-"`                 // the smallest of them

	Failure store.Failure `json:"-"` // that has become the smallest

	cause    cause
	symptoms []Symptom // of all violations in its shrunk runs
}

// A Grouping shrinks the failures of a hunt and groups them.
type Grouping struct {
	Shrink      Shrink // options for each shrink; the default budget is lower here
	PerProperty int    // how many failures to shrink for each property, at least one of each symptom; 0 means [DefaultPerProperty]

	// Progress, if not nil, is called after each shrink.
	Progress func(done, total int)
}

// DefaultPerProperty is the default number of failures that are shrunk for each
// violated property.
const DefaultPerProperty = 12

// groupingHaste is the [Shrink.Haste] for one failure of many.
const groupingHaste = 10

// Ungrouped is the failures with one symptom that were not shrunk, and so belong to no group.
type Ungrouped struct {
	Symptom
	Count int
	First store.Failure
}

// BySymptom returns all failures as ungrouped. That takes no run.
func BySymptom(failures []store.Failure) (ungrouped []Ungrouped) {
	for _, c := range classify(failures) {
		ungrouped = append(ungrouped, Ungrouped{c.symptom, len(c.failures), c.failures[0]})
	}
	return ungrouped
}

// Groups returns the groups in the order of their first failures, and the
// numbers of other failures. When ctx ends it returns the groups found so far.
func (g Grouping) Groups(ctx context.Context, failures []store.Failure) (groups []*Group, ungrouped []Ungrouped, err error) {
	g.Shrink.Haste, g.Shrink.KeepSymptom = groupingHaste, true
	classes := classify(failures)
	selected := selectSamples(classes, cmp.Or(g.PerProperty, DefaultPerProperty))
	grouped := make(map[*store.Failure]bool)
	for i, s := range selected {
		if ctx.Err() != nil {
			break
		}
		shrunk, err := g.Shrink.Run(ctx, s.failure.Config())
		if errors.Is(err, ErrNothing) { // from a resumed session; fixed since then
			continue
		}
		// After an interruption the shrink may be incomplete, and after a run that is stuck no other one can begin.
		if ctx.Err() != nil || err != nil && executor.Blocked() != nil {
			break
		}
		if err != nil {
			return nil, nil, err
		}
		groups = addToGroup(groups, newGroup(s, shrunk, g.Shrink.causeOf(ctx, shrunk.Result)))
		grouped[s.failure] = true
		if g.Progress != nil {
			g.Progress(i+1, len(selected))
		}
		if _, stuck := errors.AsType[*executor.StuckError](shrunk.Abandoned); stuck {
			break
		}
	}
	sorted.StableFunc(groups, func(a, b *Group) int { return cmp.Compare(a.First, b.First) })
	return groups, others(classes, grouped), nil
}

// A sample is a failure that is to be shrunk.
type sample struct {
	symptom Symptom
	failure *store.Failure
}

// selectSamples returns some failures of each class: the first, and others at equal distances. The classes take turns,
// so that each has a group if the grouping is interrupted.
func selectSamples(classes []*class, perProperty int) (samples []sample) {
	sharing := make(map[Symptom]int) // the number of classes, by their property
	for _, c := range classes {
		sharing[c.symptom.property()]++
	}
	for turn := range perProperty {
		for _, c := range classes {
			share := max(perProperty/sharing[c.symptom.property()], 1)
			share = min(share, len(c.failures))
			if turn < share {
				samples = append(samples, sample{c.symptom, &c.failures[turn*len(c.failures)/share]})
			}
		}
	}
	return samples
}

// others counts the failures of each class that are in no group.
func others(classes []*class, grouped map[*store.Failure]bool) (ungrouped []Ungrouped) {
	for _, c := range classes {
		u := Ungrouped{Symptom: c.symptom}
		for i := range c.failures {
			if grouped[&c.failures[i]] {
				continue
			}
			if u.Count == 0 {
				u.First = c.failures[i]
			}
			u.Count++
		}
		if u.Count > 0 {
			ungrouped = append(ungrouped, u)
		}
	}
	return ungrouped
}

// Has reports whether the failures of the group have a symptom.
func (g *Group) Has(s Symptom) bool {
	return s == Symptom{g.Checker, g.Kind, g.Symptom} || slices.Contains(g.symptoms, s)
}

// Needs says which faults the failures of the group need, such as "with faults of disks and links".
func (g *Group) Needs() string {
	if len(g.Families) == 0 {
		return "without faults"
	}
	return "with faults of " + strings.Join(g.Families, " and ")
}

// newGroup returns the group of one failure.
func newGroup(s sample, shrunk *Shrunk, why cause) *Group {
	g := &Group{
		Checker: s.symptom.Checker, Kind: s.symptom.Kind, Symptom: s.symptom.Detail, Families: FamiliesOf(shrunk.Result),
		Count: 1, First: s.failure.Seed, Smallest: shrunk, Failure: *s.failure,
		cause: why, symptoms: []Symptom{s.symptom},
	}
	// A large run may have two bugs. But if nothing can be removed from it, all its violations come from the same few events.
	if shrunk.Minimal {
		for _, v := range shrunk.Result.Violations {
			g.symptoms = append(g.symptoms, SymptomOf(&v))
		}
	}
	return g
}

// addToGroup adds a group to others, and merges it with those that are the same bug. There may be several, if it has
// several symptoms.
func addToGroup(groups []*Group, added *Group) (result []*Group) {
	for _, g := range groups {
		if g.cause.fits(added.cause) && slices.ContainsFunc(added.symptoms, g.Has) {
			added = merge(g, added)
		} else {
			result = append(result, g)
		}
	}
	return append(result, added)
}

// merge returns one group with the failures of two. It is described by the smallest of them.
func merge(earlier, later *Group) *Group {
	merged := *earlier
	if later.Smallest.After.less(earlier.Smallest.After) {
		merged = *later
	}
	// A late start fits two causes, and must not join their groups. So the group keeps the cause that is certain.
	merged.cause = earlier.cause
	if earlier.cause.lateStart {
		merged.cause = later.cause
	}
	merged.Count = earlier.Count + later.Count
	merged.First = min(earlier.First, later.First)
	merged.symptoms = slices.Concat(earlier.symptoms, later.symptoms)
	return &merged
}

// kindOf returns the kind of fault that an entry injects.
func kindOf(e faults.Entry) faults.Kind {
	id := faults.KindOf(e.Fault)
	if place, ok := e.Fault.(faults.Place); ok {
		id = faultkind.ID(place.Then)
	}
	kind, _ := faults.FindKind(id)
	return kind
}

// FamiliesOf returns the sorted families of the faults of a run.
func FamiliesOf(r *runner.Result) []string {
	families := []string{}
	for _, e := range r.Plan {
		families = append(families, kindOf(e).Family)
	}
	sorted.Strings(families)
	return slices.Compact(families)
}
