package doctor

import (
	"context"
	"fmt"
	"os/exec"

	"seedbed.example/internal/realcode/machine"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/sim"
)

// An Examination checks that runs of a seed are always the same.
type Examination struct {
	Scenario *runner.Scenario
	Config   runner.Config // of every run; its seed is ignored
	From     uint64        // the first seed
	Seeds    uint64        // the number of seeds

	// Command returns a command that runs a batch in another process, usually this
	// program, and prints a [Line] for each run. If it is nil, all runs are made in
	// this process, which finds fewer differences and causes.
	Command func(ctx context.Context, b Batch) *exec.Cmd
	// StopClock runs f in this process with a stopped clock, as synctest.Test does.
	// It is used if Command is nil, and may be nil.
	StopClock func(f func())
	// Progress, if not nil, is called with the number of runs so far and of all.
	Progress func(done, all uint64)
	// FirstRun, if not nil, is called with the first run of each seed.
	FirstRun func(Line)
}

// threads are the numbers of threads with which other processes repeat all runs.
var threads = []int{1, 2, 8}

// Run checks the seeds until one has different runs or ctx is canceled. It
// returns an error if runs are not possible.
func (e Examination) Run(ctx context.Context) (*Report, error) {
	report := &Report{Processes: []Conditions{}, Mistake: e.Config.Mistake, From: e.From, Wanted: e.Seeds, Scenario: e.Scenario.ID}
	report.SeedText = fmt.Sprint(e.From)
	e.Config.Record = false
	first, err := e.compareInProcess(ctx, report)
	if err == nil && report.Finding == nil && e.Command != nil {
		err = e.compareProcesses(ctx, report, first)
	}
	if ctx.Err() != nil && report.Finding == nil {
		report.Interrupted, err = true, nil
	}
	return report, err
}

// compareInProcess runs each seed three times in this process. It returns the hash of
// each seed's first run.
func (e Examination) compareInProcess(ctx context.Context, report *Report) (first []sim.Hash, err error) {
	for ; report.Seeds < e.Seeds && ctx.Err() == nil; report.Seeds++ {
		config := e.Config
		config.Seed = e.From + report.Seeds
		a, err := record(ctx, e.Scenario, config)
		if err != nil {
			return nil, err
		}
		machine.TakeChanged() // what was changed before says nothing about these runs
		b, err := record(ctx, e.Scenario, config)
		if err != nil {
			return nil, err
		}
		plain, err := executor.Run(ctx, e.Scenario, config)
		if err != nil {
			return nil, err
		}
		if e.FirstRun != nil {
			e.FirstRun(Line{Seed: config.Seed, Hash: a.hash})
		}
		if a.hash != b.hash || plain.Hash != a.runHash {
			if plain.Inventory().Machines {
				e.StopClock = nil // machines have a clock of their own
			}
			report.Finding, err = e.examine(ctx, config, "in this process", plain.Hash, a, b)
			return nil, err
		}
		first = append(first, a.hash)
		e.progress(report.Seeds + 1)
	}
	return first, nil
}

// compareProcesses runs each seed in other processes and compares with the first
// runs in this one.
func (e Examination) compareProcesses(ctx context.Context, report *Report, first []sim.Hash) error {
	for i, n := range threads {
		c := Conditions{Threads: n}
		var different *uint64 // the first seed that differs
		done := uint64(0)
		err := e.runInProcess(ctx, c, Batch{From: e.From, Seeds: e.Seeds, Times: 1}, func(l Line) {
			if l.Seed-e.From < e.Seeds && l.Hash != first[l.Seed-e.From] && different == nil {
				different = &l.Seed
			}
			done++
			e.progress(uint64(i+1)*e.Seeds + done)
		})
		switch {
		case err != nil:
			return err
		case different != nil:
			config := e.Config
			config.Seed = *different
			report.Finding, err = e.examine(ctx, config, "in another process "+c.String(), 0, nil, nil)
			return err
		case done != e.Seeds:
			return fmt.Errorf("another process %v reported %d of %d runs: a scenario must not exit, "+
				"nor print lines without a newline", c, done, e.Seeds)
		}
		report.Processes = append(report.Processes, c)
	}
	return nil
}

func (e Examination) progress(done uint64) {
	if e.Progress == nil {
		return
	}
	all := e.Seeds
	if e.Command != nil {
		all *= uint64(1 + len(threads))
	}
	e.Progress(done, all)
}

// pairs is the maximum number of pairs of recordings that are made to find two
// that differ.
const pairs = 10

// examine makes the finding for a seed whose runs differ. Plain is the hash of a
// run that was not recorded, a and b are two recordings; they are 0 and nil if the
// difference was found in another process.
func (e Examination) examine(ctx context.Context, config runner.Config, where string, plain sim.Hash, a, b *recording) (*Finding, error) {
	f := &Finding{Seed: config.Seed, SeedText: fmt.Sprint(config.Seed), Where: where}
	var early []sim.Hash // the very first runs, if state kept between runs can show in them
	if e.Command == nil && config.Seed == e.From {
		early = []sim.Hash{a.hash, b.hash}
	}
	for range pairs {
		if a != nil && a.hash != b.hash {
			break
		}
		var err error
		if a, err = record(ctx, e.Scenario, config); err != nil {
			return nil, err
		}
		if b, err = record(ctx, e.Scenario, config); err != nil {
			return nil, err
		}
	}
	f.Difference = difference(a, b)
	changed := machine.TakeChanged()
	f.Samples = e.experiment(ctx, config.Seed)
	if len(f.Samples) > 0 {
		f.Samples[0].Hashes = append(early, f.Samples[0].Hashes...)
	}
	found := diagnose(f.Samples, f.Difference)
	if plain != 0 && f.Difference == nil && found.cause == Unknown && e.alwaysUnrecorded(ctx, config, plain) {
		found = diagnosis{Recording, true, "All recorded runs are the same, and all others are the same, but the two differ."}
	}
	if a.machines {
		found = onMachines(found, f.Difference, changed, a.programs())
	}
	found = inNativeProgram(found, f.Difference, a)
	f.Cause, f.Sure, f.Why = found.cause, found.sure, found.why
	return f, nil
}

// alwaysUnrecorded reports whether all runs that are not recorded have this hash.
func (e Examination) alwaysUnrecorded(ctx context.Context, config runner.Config, hash sim.Hash) bool {
	for range sampleRuns {
		result, err := executor.Run(ctx, e.Scenario, config)
		if err != nil || result.Hash != hash {
			return false
		}
	}
	return true
}
