package triage

import (
	"context"
	"time"

	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
)

// Grouped is the failures of a hunt that has kept going. Each group is a distinct way to fail, and so is each rest
// that is alone.
type Grouped struct {
	Groups   []Group
	Rests    []Rest
	Complete bool // all failures that were selected have been shrunk
	Late     bool // the time ran out before that
}

// A Group is shrunk failures that are likely the same bug.
type Group struct {
	*shrinker.Group
	Unshrunk int // the number of other failures with its symptom, which are in a rest
}

// A Rest is the failures with one symptom that were not shrunk.
type Rest struct {
	shrinker.Ungrouped
	Alone bool // no group has this symptom
}

// Group shrinks some failures of each symptom, and groups them by their causes. It calls progress after each
// shrink, unless that is nil. With [Triage.Unshrunk], and after an error, the result has all failures as rests.
func (t Triage) Group(ctx context.Context, failures []store.Failure, progress func(done, total int)) (Grouped, error) {
	if t.Unshrunk {
		return matchSymptoms(nil, shrinker.BySymptom(failures)), nil
	}
	complete := false
	grouping := shrinker.Grouping{Shrink: t.Shrink, Progress: func(done, total int) {
		complete = done == total
		if progress != nil {
			progress(done, total)
		}
	}}
	if !t.Deadline.IsZero() { // the other half of the time is for the reports
		limited, stop := context.WithTimeout(ctx, time.Until(t.Deadline)/2)
		defer stop()
		ctx = limited
	}
	if t.For > 0 {
		limited, stop := context.WithTimeout(ctx, t.For)
		defer stop()
		ctx = limited
	}
	groups, others, err := grouping.Groups(ctx, failures)
	if err != nil {
		return matchSymptoms(nil, shrinker.BySymptom(failures)), err
	}
	grouped := matchSymptoms(groups, others)
	grouped.Complete = complete
	grouped.Late = !complete && ctx.Err() != nil
	return grouped, nil
}

// matchSymptoms finds the groups and the other failures that have the same symptom.
func matchSymptoms(groups []*shrinker.Group, others []shrinker.Ungrouped) (grouped Grouped) {
	for _, g := range groups {
		grouped.Groups = append(grouped.Groups, Group{Group: g})
	}
	for _, u := range others {
		rest := Rest{Ungrouped: u, Alone: true}
		for i, g := range groups {
			if g.Has(u.Symptom) {
				grouped.Groups[i].Unshrunk += u.Count
				rest.Alone = false
			}
		}
		grouped.Rests = append(grouped.Rests, rest)
	}
	return grouped
}
