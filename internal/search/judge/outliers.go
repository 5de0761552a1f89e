package judge

import (
	"cmp"
	"fmt"
	"slices"

	"seedbed.example/internal/base/prose"
)

// Costs finds the runs that have far more events than the others. Such a run has often nearly failed, as in a storm of
// retries.
type Costs struct {
	runs, events uint64
	longest      []Outlier // the longest first
}

// An Outlier is a run, with what it has taken.
type Outlier struct {
	Seed   uint64 `json:"seed"`
	Events uint64 `json:"events"`
	Factor uint64 `json:"factor"` // by which it exceeds the average of the other runs
}

const (
	mostOutliers = 3
	fewestRuns   = 10 // for an average
	leastFactor  = 10
)

// Add adds a run.
func (c *Costs) Add(seed, events uint64) {
	c.runs++
	c.events += events
	c.longest = append(c.longest, Outlier{Seed: seed, Events: events})
	slices.SortStableFunc(c.longest, func(a, b Outlier) int { return cmp.Compare(b.Events, a.Events) })
	c.longest = c.longest[:min(len(c.longest), mostOutliers)]
}

// Outliers returns the few runs that stand out most.
func (c *Costs) Outliers() (outliers []Outlier) {
	if c.runs < fewestRuns {
		return nil
	}
	for _, run := range c.longest {
		average := (c.events - run.Events) / (c.runs - 1)
		run.Factor = run.Events / max(average, 1)
		if run.Factor >= leastFactor {
			outliers = append(outliers, run)
		}
	}
	return outliers
}

func (o Outlier) String() string {
	return fmt.Sprintf("seed %d (%s, %d times the average)", o.Seed, prose.LargeCount(o.Events, "event"), o.Factor)
}
