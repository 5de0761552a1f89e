package judge

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/base/prose"
)

// Costs finds the runs that have taken far longer than the others. Such a run has often nearly failed: a storm of retries,
// or a history that its check could hardly decide.
type Costs struct {
	runs, events uint64
	took         time.Duration
	byEvents     []Outlier // the highest first, like the next
	byTime       []Outlier
}

// An Outlier is a run, with what it has taken.
type Outlier struct {
	Seed   uint64        `json:"seed"`
	Events uint64        `json:"events"`
	Took   time.Duration `json:"nanoseconds,omitempty"` // real time; 0 unless that is what stands out
	Factor uint64        `json:"factor"`                // by which it exceeds the average of the other runs
}

const (
	mostOutliers = 3
	fewestRuns   = 10 // for an average

	eventsFactor = 10

	// Real time also depends on what else the computer does, so it has to stand out more.
	timeFactor = 50
	leastTime  = time.Second
)

// Add adds a run. Took is 0 if its real time is not known, or includes other work such as a build.
func (c *Costs) Add(seed, events uint64, took time.Duration) {
	c.runs++
	c.events += events
	c.took += took
	run := Outlier{Seed: seed, Events: events}
	c.byEvents = highest(c.byEvents, run, func(o Outlier) uint64 { return o.Events })
	if took >= leastTime {
		run.Took = took
		c.byTime = highest(c.byTime, run, func(o Outlier) uint64 { return uint64(o.Took) })
	}
}

func highest(known []Outlier, run Outlier, cost func(Outlier) uint64) []Outlier {
	known = append(known, run)
	slices.SortStableFunc(known, func(a, b Outlier) int { return cmp.Compare(cost(b), cost(a)) })
	return known[:min(len(known), mostOutliers)]
}

// Outliers returns the few runs that stand out most.
func (c *Costs) Outliers() (outliers []Outlier) {
	if c.runs < fewestRuns {
		return nil
	}
	factor := func(own, all uint64) uint64 { return own / max((all-own)/(c.runs-1), 1) }
	for _, run := range c.byEvents {
		run.Factor = factor(run.Events, c.events)
		if run.Factor >= eventsFactor {
			outliers = append(outliers, run)
		}
	}
	for _, run := range c.byTime {
		run.Factor = factor(uint64(run.Took), uint64(c.took))
		listed := slices.ContainsFunc(outliers, func(o Outlier) bool { return o.Seed == run.Seed })
		if run.Factor >= timeFactor && !listed {
			outliers = append(outliers, run)
		}
	}
	return outliers
}

func (o Outlier) String() string {
	cost := prose.LargeCount(o.Events, "event")
	if o.Took > 0 {
		cost = o.Took.Round(100 * time.Millisecond).String()
	}
	return fmt.Sprintf("seed %d (%s, %d times the average)", o.Seed, cost, o.Factor)
}
