package doctor

import (
	"context"
	"fmt"
	"runtime"
	"strings"

	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// The conditions of experiments.
var (
	oneThread    = Conditions{Threads: 1}
	manyThreads  = Conditions{Threads: 8}
	stoppedClock = Conditions{StoppedClock: true}
	seededRand   = Conditions{SeededRand: true}
)

// sampleRuns is the number of runs in a sample; see samples.differOften.
const sampleRuns = 24

// experiments are the conditions of the samples, each made in another process. If
// there is only this process, the first half is made in it, with manyThreads last:
// if the runs then no longer differ, state that earlier runs have left is the cause.
var experiments = []Conditions{
	{}, oneThread, stoppedClock, manyThreads,
	{}, oneThread, seededRand, seededRand,
}

// A Batch is a set of runs for another process: each seed Times times, one after
// the other.
type Batch struct {
	From, Seeds uint64
	Times       int
	StopClock   bool // see [WithStoppedClock]
}

// Run makes the runs and passes the result of each to take.
func (b Batch) Run(ctx context.Context, s *runner.Scenario, config runner.Config, take func(Line)) error {
	for seed := range b.Seeds {
		config.Seed = b.From + seed
		for range b.Times {
			hash, err := Hash(ctx, s, config)
			if err != nil {
				return err
			}
			take(Line{Seed: config.Seed, Hash: hash})
		}
	}
	return nil
}

// runInProcess runs a batch in another process, and passes each result to take as
// soon as it is there.
func (e Examination) runInProcess(ctx context.Context, c Conditions, b Batch, take func(Line)) error {
	b.StopClock = c.StoppedClock
	command := e.Command(ctx, b)
	command.Env = c.environment(command.Environ())
	var errorText strings.Builder
	command.Stderr = &errorText
	out, err := command.StdoutPipe()
	if err != nil {
		return err
	}
	if err := command.Start(); err != nil {
		return err
	}
	readError := ReadLines(out, take)
	if err := command.Wait(); err != nil {
		return fmt.Errorf("runs in another process: %w\n%s", err, errorText.String())
	}
	return readError
}

// experiment runs one seed under each of the conditions. It leaves out samples
// that fail.
func (e Examination) experiment(ctx context.Context, seed uint64) samples {
	var all samples
	for i, c := range experiments {
		if ctx.Err() != nil || e.Command == nil && i >= len(experiments)/2 {
			break
		}
		hashes, err := e.sample(ctx, c, seed)
		if err == nil && len(hashes) == sampleRuns {
			all = append(all, Sample{c, hashes})
		}
	}
	return all
}

// sample runs a seed under conditions: in another process if possible, otherwise
// in this one.
func (e Examination) sample(ctx context.Context, c Conditions, seed uint64) (hashes []sim.Hash, err error) {
	batch := Batch{From: seed, Seeds: 1, Times: sampleRuns}
	take := func(l Line) { hashes = append(hashes, l.Hash) }
	if e.Command != nil {
		err = e.runInProcess(ctx, c, batch, take)
		return hashes, err
	}
	run := func() { err = batch.Run(ctx, e.Scenario, e.Config, take) }
	switch {
	case c.StoppedClock && e.StopClock == nil:
	case c.StoppedClock:
		e.StopClock(run)
	case c.Threads > 0:
		before := runtime.GOMAXPROCS(c.Threads)
		defer runtime.GOMAXPROCS(before)
		run()
	default:
		run()
	}
	return hashes, err
}
