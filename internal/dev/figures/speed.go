package main

import (
	"context"
	"fmt"
	"os"
	"regexp"

	"golang.org/x/exp/stats"
)

// A goal is a row of the table of speed: two things that are measured in turn, and a limit for their ratio.
type goal struct {
	what, baseline string
	unit           string
	limit          float64 // 0 if the goal is one build, without which the measurement fails
	atLeast        bool    // more is better
	prepare        func(*workspace) (pair, error)
}

// A pair measures today's code and then the baseline, once each.
type pair func() (value, baseline float64, err error)

// inTurn makes a pair of two measurements.
func inTurn(today, baseline func() (float64, error)) pair {
	return func() (value, base float64, err error) {
		if value, err = today(); err == nil {
			base, err = baseline()
		}
		return value, base, err
	}
}

var goals = []goal{
	{"deliver one message", "a bare loop", "ns", 2, false, delivery},
	{"runs of `raft`", "the release", "per CPU s", 1.5, true, runsOf("raft", 800)},
	{"runs of `paxos`", "the release", "per CPU s", 1.5, true, runsOf("paxos", 3000)},
	{"runs of `saga`", "the release", "per CPU s", 1.5, true, runsOf("saga", 1000)},
	{"runs of `transaction`", "the release", "per CPU s", 1.5, true, runsOf("transaction", 1000)},
	{"three etcd servers on machines", "the real kernel", "CPU ms", 0.6, false, etcdOnMachines},
	{"hashicorp/raft as programs", "as machines", "CPU ms", 2, false, raftAsPrograms},
	{"shrink the README's stale read", "the release", "s", 1.0 / 3, false, shrinkStaleRead},
	{"shrink a panic of hashicorp/raft on machines", "the release", "s", 1.0 / 3, false, shrinkLostFile},
	{"shrink a dual write with PostgreSQL", "commit " + beforeWorkers, "s", 1.0 / 3, false, shrinkDualWrite},
	{"first test with a machine, empty caches", "the release", "CPU s", 0, false, firstTest},
	{"change a line of a machine, `simtest`", "a plain build and test", "s", 2, false, change(simtest, false)},
	{"change a line of a machine, `go test`", "a plain build and test", "s", 2, false, change(goTest, false)},
	{"change a line of a program, `simtest`", "a plain build and test", "s", 2, false, change(simtest, true)},
	{"change a line of a program, `go test`", "a plain build and test", "s", 2, false, change(goTest, true)},
	{"the README's first command, empty caches", "that of the release", "CPU s", 0.7, false, firstCommand},
}

// speed measures each goal count times, and makes the table of the medians.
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
	rows := table{{"what", "measured", "baseline", "ratio (range)", "goal"}}
	for _, g := range goals {
		if !matching.MatchString(g.what) {
			continue
		}
		row, err := g.measure(w, count)
		if err != nil {
			return rows.String(), fmt.Errorf("%s: %w", g.what, err)
		}
		rows = append(rows, row)
		fmt.Fprintln(os.Stderr, row)
	}
	return rows.String(), nil
}

// measure returns the row of a goal. Its ratio is the median of the ratios of the pairs, so that a drift of the
// computer's speed cancels out.
func (g goal) measure(w *workspace, count int) ([]string, error) {
	next, err := g.prepare(w)
	if err != nil {
		return nil, err
	}
	var values, baselines, ratios []float64
	for i := range max(count, 1) {
		value, baseline, err := next()
		if err != nil {
			return nil, err
		}
		fmt.Fprintf(os.Stderr, "%s, %d of %d: %.4g against %.4g %s\n", g.what, i+1, count, value, baseline, g.unit)
		values, baselines, ratios = append(values, value), append(baselines, baseline), append(ratios, value/baseline)
	}
	ratio := stats.Quantiles(ratios, 0.5, 0, 1)
	limit := fmt.Sprintf("at most %.2f%s", g.limit, verdict(ratio[0] <= g.limit))
	if g.atLeast {
		limit = fmt.Sprintf("at least %.2f%s", g.limit, verdict(ratio[0] >= g.limit))
	} else if g.limit == 0 {
		limit = "one build, with progress" + verdict(true)
	}
	return []string{
		g.what, threeDigits(stats.Median(values)) + " " + g.unit,
		g.baseline + ": " + threeDigits(stats.Median(baselines)),
		fmt.Sprintf("%.2f (%.2f to %.2f)", ratio[0], ratio[1], ratio[2]), limit,
	}, nil
}

func threeDigits(value float64) string {
	if value >= 100 {
		return fmt.Sprintf("%.0f", value)
	}
	return fmt.Sprintf("%#.3g", value)
}
