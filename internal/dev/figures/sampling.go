package main

import (
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"golang.org/x/exp/stats"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/garbage"
	"seedbed.example/internal/run/runner"
)

// A sample counts the runs of consecutive seeds.
type sample struct {
	runs, failures, unknown uint64
	cpu                     time.Duration
}

// rate returns the failures per CPU second. A sample without any counts as half a failure, since a single zero would
// decide a geometric mean.
func (s sample) rate() float64 { return max(float64(s.failures), 0.5) / s.cpu.Seconds() }

func (s sample) millisecondsPerRun() float64 { return 1000 * s.cpu.Seconds() / float64(s.runs) }

func (s sample) String() string {
	text := count(s.failures) + " of " + count(s.runs)
	if s.unknown > 0 {
		text += ", " + count(s.unknown) + " unknown"
	}
	return text
}

// A sampler makes between one run and the given number, beginning with a seed.
type sampler func(from, most uint64) (sample, error)

// samplerOf returns a sampler that makes one run of the default search at a time, in this process.
func samplerOf(ctx context.Context, scenario *runner.Scenario, mistake string) sampler {
	garbage.CollectRarely() // as a hunt does
	return func(seed, _ uint64) (sample, error) {
		before, err := cpuTime()
		if err != nil {
			return sample{}, err
		}
		config := runner.Config{Seed: seed, Mistake: mistake, Mixed: true}
		result, err := scenario.Run(ctx, config)
		if err := errors.Join(err, ctx.Err()); err != nil {
			return sample{}, fmt.Errorf("%s, seed %d: %w", scenario.ID, seed, err)
		}
		after, err := cpuTime()
		s := sample{runs: 1, cpu: after - before}
		switch result.Verdict {
		case checkers.Violated:
			s.failures = 1
		case checkers.Unknown:
			s.unknown = 1
		}
		return s, err
	}
}

// A budget says where a sample begins, and ends it at the first limit that it reaches.
type budget struct {
	from     uint64
	runs     uint64
	failures uint64        // 0 means no limit
	cpu      time.Duration // likewise
}

// minCPU is the time below which failures don't end a sample, because it could not be timed well.
const minCPU = 100 * time.Millisecond

func (b budget) spent(s sample) bool {
	enoughFailures := b.failures > 0 && s.failures >= b.failures && s.cpu >= minCPU
	outOfTime := b.cpu > 0 && s.cpu >= b.cpu
	return s.runs >= b.runs || enoughFailures || outOfTime
}

// take samples until the budget is spent.
func (b budget) take(next sampler) (s sample, err error) {
	if b.runs == 0 {
		return s, errors.New("-max-runs 0: want at least 1")
	}
	for !b.spent(s) {
		more, err := next(b.from+s.runs, b.runs-s.runs)
		if err != nil {
			return s, err
		}
		s.runs += more.runs
		s.failures += more.failures
		s.unknown += more.unknown
		s.cpu += more.cpu
	}
	return s, nil
}

var meansHeader = []string{"geometric mean of", "default search"}

// meansRow returns the geometric mean of a figure.
func meansRow(title string, all []sample, figure func(sample) float64) []string {
	var logs []float64
	for _, s := range all {
		logs = append(logs, math.Log(figure(s)))
	}
	return []string{title, decimal(math.Exp(stats.Mean(logs)))}
}

// ratesRow is the [meansRow] of failures per CPU second. It says for how many bugs that is only a guess.
func ratesRow(bugs string, all []sample) []string {
	missed := 0
	for _, s := range all {
		if s.failures == 0 {
			missed++
		}
	}
	row := meansRow("failures per CPU second, "+bugs, all, sample.rate)
	if missed > 0 {
		row[1] += fmt.Sprintf(" (%d not found)", missed)
	}
	return row
}

func decimal(x float64) string {
	if x >= 10 {
		return fmt.Sprintf("%.0f", x)
	}
	return fmt.Sprintf("%.2f", x)
}
