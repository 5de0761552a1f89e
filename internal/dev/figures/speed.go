package main

import (
	"context"
	"fmt"
	"os"
	"regexp"

	"golang.org/x/exp/stats"
)

// A comparison is a row of the table of speed: two things that are measured in turn.
type comparison struct {
	what, baseline string
	unit           string
	prepare        func(*workspace) (pair, error)
}

// A pair measures Seedbed and then the baseline, once each.
type pair func() (value, baseline float64, err error)

// inTurn makes a pair of two measurements.
func inTurn(measured, baseline func() (float64, error)) pair {
	return func() (value, base float64, err error) {
		if value, err = measured(); err == nil {
			base, err = baseline()
		}
		return value, base, err
	}
}

var comparisons = []comparison{
	{"deliver one message", "a bare loop", "ns", delivery},
	{"three etcd servers on machines", "the real kernel", "CPU ms", etcdOnMachines},
	{"hashicorp/raft as programs", "as machines", "CPU ms", raftAsPrograms},
	{"change a line of a machine, `simtest`", "a plain build and test", "s", change(simtest, false)},
	{"change a line of a machine, `go test`", "a plain build and test", "s", change(goTest, false)},
	{"change a line of a program, `simtest`", "a plain build and test", "s", change(simtest, true)},
	{"change a line of a program, `go test`", "a plain build and test", "s", change(goTest, true)},
}

// speed measures each comparison count times, and makes the table of the medians.
func speed(ctx context.Context, count int, match string) (string, error) {
	matching, err := regexp.Compile(match)
	if err != nil {
		return "", err
	}
	w, err := newWorkspace(ctx)
	if err != nil {
		return "", err
	}
	defer w.remove()
	rows := table{{"what", "measured", "baseline", "ratio (range)"}}
	for _, c := range comparisons {
		if !matching.MatchString(c.what) {
			continue
		}
		row, err := c.measure(w, count)
		if err != nil {
			return rows.String(), fmt.Errorf("%s: %w", c.what, err)
		}
		rows = append(rows, row)
		fmt.Fprintln(os.Stderr, row)
	}
	return rows.String(), nil
}

// measure returns the row of a comparison. Its ratio is the median of the ratios of the pairs, so that a drift of the
// computer's speed cancels out.
func (c comparison) measure(w *workspace, count int) ([]string, error) {
	next, err := c.prepare(w)
	if err != nil {
		return nil, err
	}
	var values, baselines, ratios []float64
	for i := range max(count, 1) {
		value, baseline, err := next()
		if err != nil {
			return nil, err
		}
		fmt.Fprintf(os.Stderr, "%s, %d of %d: %.4g against %.4g %s\n", c.what, i+1, count, value, baseline, c.unit)
		values, baselines, ratios = append(values, value), append(baselines, baseline), append(ratios, value/baseline)
	}
	ratio := stats.Quantiles(ratios, 0.5, 0, 1)
	return []string{
		c.what, threeDigits(stats.Median(values)) + " " + c.unit,
		c.baseline + ": " + threeDigits(stats.Median(baselines)),
		fmt.Sprintf("%.2f (%.2f to %.2f)", ratio[0], ratio[1], ratio[2]),
	}, nil
}

func threeDigits(value float64) string {
	if value >= 100 {
		return fmt.Sprintf("%.0f", value)
	}
	return fmt.Sprintf("%#.3g", value)
}
