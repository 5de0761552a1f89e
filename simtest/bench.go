package simtest

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/console"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/plugin/watch/figures"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// Bench runs world with a number of seeds, and reports what those runs have cost in virtual time. [scenarios.Budget] lists
// the figures. Of a distribution it reports p50, p99 and the maximum, over all values of these runs.
//
// Each repetition of go test -count has the next seeds, and so is an independent sample for benchstat. The same command
// always prints the same figures: b.N, -benchtime, -cpu and real time have no part in them, and ns/op is left out. Call
// Bench once in a benchmark, and not in a loop; for several worlds use b.Run.
//
// A run with a violation fails the benchmark. It is shrunk and explained, but not saved. Unlike [Run], Bench does not ask
// that the runs cover all situations, or that a check has evidence. It does fail if a check was never called, or if no run has
// the figure of a budget. SEEDBED_SEED, SEEDBED_SEEDS, SEEDBED_FROM, SEEDBED_SET and SEEDBED_IGNORE apply, and the runs that are
// ignored have no part in the figures.
func Bench(b *testing.B, seeds Seeds, world World) {
	b.Helper()
	known, _ := benchmarks.LoadOrStore(b.Name(), new(benchmark))
	s := known.(*benchmark)
	s.passOnFailure(b)
	switch {
	case s.latest != b: // package testing has a new B for each repetition, and calls it with one b.N after another
		sample := s.samples % repetitions()
		s.latest = b
		s.samples++
		s.figures = measureSample(b, seeds, world, sample)
	case s.n == b.N:
		b.Fatal("simtest.Bench was called twice: want one call, without a loop over b.N, and b.Run for each further world")
	}
	s.n = b.N

	b.ResetTimer()             // so that -benchmem shows nothing of the simulator
	b.ReportMetric(0, "ns/op") // which leaves it out
	for _, name := range s.figures.Names() {
		value, _ := s.figures.Value(name)
		b.ReportMetric(value, name)
	}
}

// benchmarks has the *benchmark for each name.
var benchmarks sync.Map

// A benchmark is what [Bench] keeps between its calls.
type benchmark struct {
	samples uint64 // so far
	first   *testing.B
	latest  *testing.B
	n       int              // its b.N at the latest call
	figures *figures.Figures // of the latest sample
}

// passOnFailure makes the command fail if b does. Package testing gives a parent only to the B of the first repetition. The
// failure of a later one is printed, but does not reach the exit code.
func (s *benchmark) passOnFailure(b *testing.B) {
	s.first = cmp.Or(s.first, b)
	b.Cleanup(func() {
		if b.Failed() {
			s.first.Fail()
		}
	})
}

// repetitions returns the value of -count. After so many samples, those for the next value of -cpu begin.
func repetitions() uint64 {
	n, _ := strconv.ParseUint(flagValue("test.count"), 10, 64) // testing.Benchmark needs no flags
	return max(n, 1)
}

// measureSample makes the runs of a sample, which is counted from 0. It ends the benchmark if one fails.
func measureSample(b *testing.B, seeds Seeds, world World, sample uint64) *figures.Figures {
	b.Helper()
	p := newProperty(b, func(w *sim.World) scenarios.Setup {
		figures.Attach((*engine.World)(w))
		return world(w)
	})
	// Package testing has printed the beginning of the line with the result, and benchstat would skip it if more got in.
	console.Enable(func() bool { return false })
	defer console.Discard()
	p.checkVariables(b)
	if err := p.configure(Options{}, seeds); err != nil {
		p.fatal(b, err.Error())
	}
	defer executor.KeepProcesses()()

	// All runs are made in this process, one seed after another, so that their meters can be read.
	p.settings.strategy, p.settings.strategyText = "", ""
	h := p.newHunt()
	h.Process = nil
	h.Seeds = cmp.Or(p.settings.seeds, uint64(seeds))
	h.From += sample * h.Seeds
	if p.settings.one {
		h.From, h.Seeds = p.settings.seed, 1
	}
	var mutex sync.Mutex
	all := figures.New()
	h.Observe = func(r *runner.Result) {
		mutex.Lock()
		defer mutex.Unlock()
		if r.Verdict == checkers.Holds {
			all.Add(figures.Of(r.World).Figures)
		}
	}
	report, err := h.Run(b.Context())
	if err != nil {
		p.endWithError(b, err, p.commandForRuns(h.From, h.Seeds))
	}
	p.judgeSample(b, report)
	p.noteMismatch(b, h.Repeat(b.Context(), report))
	return all
}

// judgeSample ends the benchmark unless the figures of its runs have a meaning.
func (p *property) judgeSample(b *testing.B, r *explore.Report) {
	b.Helper()
	basis := r.Facts().Basis
	p.noteSlowdowns(b, r.Facts())
	switch {
	case r.Diagnosis.Mistake.Exists():
		p.failSetup(b, r.Diagnosis.Mistake, p.commandFor(r.From, 1))
	case len(r.Failures) > 0:
		found := r.Failures[0]
		command := p.commandFor(found.Seed, 1)
		if found.Stuck {
			b.Fatalf("%s\n\nRun again: %s", excerpt(found.Violations[0].Message), command)
		}
		p.fail(b, r.FirstFailure(), fmt.Sprintf("seed %d failed", found.Seed), command)
	case len(r.Unknown) > 0:
		b.Errorf("seed %d: unknown: %s\nRun again: %s", r.Unknown[0], readable(r.Reason()), p.commandFor(r.Unknown[0], 1))
	case r.Ignored == r.Runs, slices.ContainsFunc(basis.Evidence.Lacking(), evidence.Item.IsBudget),
		r.Facts().Unchecked().Exists(), basis.Operations > 0 && basis.Answered == basis.Failed:
		p.conclude(b, r.Facts()) // which has the reason
	}
	if b.Failed() {
		b.FailNow()
	}
}

// isBenchmark reports whether a name is that of a benchmark, which go test selects with other flags.
func isBenchmark(test string) bool { return strings.HasPrefix(test, "Benchmark") }
