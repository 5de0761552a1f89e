package maelstrom

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/report/chart"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/history"
)

// Figures are the costs of a run.
type Figures struct {
	// MessagesPerOperation counts those between nodes and services, as :msgs-per-op of Maelstrom's :servers does.
	MessagesPerOperation float64
	// Median and Max are latencies. If Stable is set, they are the times from the acknowledgement of an element until
	// the last read without it. Otherwise they are those of the operations that have succeeded.
	Median, Max time.Duration
	Stable      bool
	Succeeded   float64 // share of the operations
}

// Ran reports whether a run is one of this package's scenario.
func Ran(r *runner.Result) bool { return clusterOf(r) != nil }

func clusterOf(r *runner.Result) *cluster {
	for _, id := range r.World.Servers() {
		if s, ok := r.World.Node(id).(*service); ok {
			return s.cluster
		}
	}
	return nil
}

// FiguresOf returns the figures of a run of the scenario. Ok is false if it has had no operations.
func FiguresOf(r *runner.Result) (f Figures, ok bool) {
	c := clusterOf(r)
	if c == nil || c.operations == 0 {
		return f, false
	}
	for _, n := range c.serverMessages {
		f.MessagesPerOperation += float64(n) / float64(c.operations)
	}
	f.Succeeded = 1 - float64(c.failures)/float64(c.operations)
	if c.stable != nil {
		f.Median, f.Max, f.Stable = c.stable.Median, c.stable.Max, true
		return f, true
	}
	var latencies []time.Duration
	for _, op := range r.World.History().Operations() {
		if op.Outcome == history.OK && op.Return > op.Call {
			latencies = append(latencies, op.Return-op.Call)
		}
	}
	if slices.Sort(latencies); len(latencies) > 0 {
		f.Median, f.Max = latencies[len(latencies)/2], latencies[len(latencies)-1]
	}
	return f, true
}

// Summarize returns the median and the worst of each figure over some runs, of which there must be one.
func Summarize(runs []Figures) (median, worst Figures) {
	median.MessagesPerOperation, _, worst.MessagesPerOperation = spread(runs,
		func(f Figures) float64 { return f.MessagesPerOperation })
	median.Median, _, worst.Median = spread(runs, func(f Figures) time.Duration { return f.Median })
	median.Max, _, worst.Max = spread(runs, func(f Figures) time.Duration { return f.Max })
	median.Succeeded, worst.Succeeded, _ = spread(runs, func(f Figures) float64 { return f.Succeeded })
	median.Stable, worst.Stable = runs[0].Stable, runs[0].Stable
	return median, worst
}

func spread[T cmp.Ordered](runs []Figures, of func(Figures) T) (median, least, most T) {
	values := make([]T, len(runs))
	for i, f := range runs {
		values[i] = of(f)
	}
	slices.Sort(values)
	return values[len(values)/2], values[0], values[len(values)-1]
}

// Rows returns the figures with their names.
func (f Figures) Rows() []chart.Figure {
	latency := "latency"
	if f.Stable {
		latency = "stable latency"
	}
	return []chart.Figure{
		{Name: "messages per operation", Value: fmt.Sprintf("%.1f", f.MessagesPerOperation)},
		{Name: "median " + latency, Value: milliseconds(f.Median)},
		{Name: "maximum " + latency, Value: milliseconds(f.Max)},
		{Name: "operations that succeed", Value: fmt.Sprintf("%g%%", float64(int(1000*f.Succeeded))/10)},
	}
}

func milliseconds(d time.Duration) string {
	if d < 10*time.Millisecond {
		return fmt.Sprintf("%.1f ms", inMilliseconds(d))
	}
	return fmt.Sprintf("%.0f ms", inMilliseconds(d))
}

func inMilliseconds(d time.Duration) float64 { return d.Seconds() * 1000 }
