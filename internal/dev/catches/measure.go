package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"seedbed.example/internal/search/explore"
)

// An outcome is the measurement of a row.
type outcome struct {
	row    row
	sample explore.Sample
	took   time.Duration // without its build
	err    error
}

// measureAll measures one row on each core, and prints each outcome as soon as it is there. If ctx ends, it returns
// only the rows that were finished by then.
func (o options) measureAll(ctx context.Context, rows []row) ([]outcome, error) {
	scratch, err := os.MkdirTemp("", "catches")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(scratch)

	outcomes := make([]outcome, len(rows))
	cores := make(chan struct{}, runtime.GOMAXPROCS(0))
	var running sync.WaitGroup
	for i, r := range rows {
		cores <- struct{}{}
		if ctx.Err() != nil {
			break
		}
		running.Go(func() {
			out := o.measure(ctx, r, scratch)
			if ctx.Err() == nil {
				outcomes[i] = out
				fmt.Printf("%-48s %5.1fs  %v\n", r.name, out.took.Seconds(), out)
			}
			<-cores
		})
	}
	running.Wait()
	return slices.DeleteFunc(outcomes, func(out outcome) bool { return out.row.name == "" }), nil
}

func (o options) measure(ctx context.Context, r row, scratch string) outcome {
	s, err := findSystem(r.name)
	if err != nil {
		return outcome{row: r, err: err}
	}
	next, err := s.open(ctx, scratch)
	if err != nil {
		return outcome{row: r, err: err}
	}

	began := time.Now()
	var sample explore.Sample
	switch {
	case o.write, r.correct && o.all:
		sample, err = next(o.from, r.seeds)
	case r.correct:
		sample, err = next(o.from, max(r.seeds/firstPart, 1))
	default:
		sample, err = r.take(next, o.from)
	}
	return outcome{row: r, sample: sample, took: time.Since(began), err: err}
}

// problem returns the word for what is wrong with a row, or "".
func (out outcome) problem() string {
	switch {
	case out.err != nil:
		return "ERROR"
	case out.row.correct && isBlamed(out.sample):
		return "BLAMED"
	case !out.row.correct && out.row.isLost(out.sample):
		return "LOST"
	}
	return ""
}

func (out outcome) String() string {
	r, s := out.row, out.sample
	switch {
	case out.err != nil:
		return out.err.Error()
	case r.correct && isBlamed(s):
		example, _, _ := strings.Cut(s.Example, "\n")
		return fmt.Sprintf("%d of %d fail, and %d are unknown; %s", s.Violated, s.Runs, s.Unknown, example)
	case r.correct:
		return fmt.Sprintf("%d hold", s.Runs)
	}
	return fmt.Sprintf("%d of %d fail; recorded: %d of %d", s.Violated, s.Runs, r.failures, r.seeds)
}

// summarize names the rows that have a problem, and reports whether there is none.
func summarize(w io.Writer, outcomes []outcome) (passed bool) {
	fmt.Fprintln(w)
	var problems, bugs, rare, correct int
	for _, out := range outcomes {
		switch {
		case out.problem() != "":
			problems++
			fmt.Fprintf(w, "%-6s %s: %v\n", out.problem(), out.row.name, out)
		case out.row.correct:
			correct++
		case out.row.isTooRare():
			rare++
		default:
			bugs++
		}
	}
	fmt.Fprintf(w, "bugs without a loss: %d; bugs too rare to tell: %d; correct systems that hold: %d; problems: %d\n",
		bugs, rare, correct, problems)
	return problems == 0
}
