package simtest

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/guest/machine"
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios"
)

// guarded is the number of first seeds whose messages are guarded against changes after
// they were sent. A guarded run takes many times longer, and nearly every one detects
// such a bug.
const guarded = 20

// coverageRuns is the number of runs after which something that never happened fails
// the test.
const coverageRuns = 100

// hunt runs seeds until one fails.
func (p *property) hunt(t *testing.T, seeds Seeds) {
	t.Helper()
	h := p.newHunt()
	h.Seeds, h.Guarded = p.numberOfSeeds(t, seeds), guarded
	if testing.Verbose() {
		h.Progress = logProgress(t, progress.LogInterval)
	}
	ctx, stop := huntContext(t, p.settings.length)
	defer stop()
	run := h.Run
	if p.settings.fleet != "" {
		run = func(ctx context.Context) (*explore.Report, error) { return p.shared(t, ctx, h) }
	}
	report, err := run(ctx)
	if err != nil {
		t.Fatal(withKnownNames(err))
	}
	p.judge(t, report, ctx.Err() != nil)
}

// shared makes the runs of a hunt together with the processes on other machines that run the same test. The report has
// the first failure only.
func (p *property) shared(t *testing.T, ctx context.Context, h explore.Hunt) (*explore.Report, error) {
	fleet, err := explore.ConnectFleet(ctx, p.settings.fleet)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", fleetVariable, err)
	}
	defer fleet.Close()
	if fleet.Address() != p.settings.fleet {
		t.Logf("other computers can take part: %s=%s %s", fleetVariable, fleet.Address(), testCommand(p.test))
	}
	report, err := fleet.Run(ctx, h, &explore.Worker{
		Scenarios: []*scenarios.Scenario{p.scenario}, Log: t.Logf,
		Process: func(ctx context.Context, _ string) *exec.Cmd { return h.Process(ctx) },
	})
	if err == nil && len(report.Failures) > 1 {
		t.Logf("%d seeds fail; this is the first", len(report.Failures))
		report.Failures = report.Failures[:1]
	}
	return report, err
}

// newHunt returns what all hunts have in common.
func (p *property) newHunt() explore.Hunt {
	s := &p.settings
	return explore.Hunt{
		Scenario: p.scenario, Config: s.config, From: s.from, Strategy: s.strategy, Ignore: s.ignore,
		Process: p.worker,
	}
}

// worker returns the command for a worker process of the hunt.
func (p *property) worker(ctx context.Context) *exec.Cmd {
	return executor.Process(ctx, p.served, flagsFor(p.test)...)
}

// flagsFor returns the arguments with which another process of this binary runs a test: the flags of
// this one, except those of go test that say what to run and where to write.
func flagsFor(test string) (args []string) {
	// The other arguments stay as they are, so that the machines of all processes see the same.
	given := machine.WithoutTestFlags(commandLine)[1:]
	flag.Visit(func(f *flag.Flag) {
		switch name, ours := strings.CutPrefix(f.Name, "test."); {
		case !ours && slices.ContainsFunc(given, func(arg string) bool { return flagName(arg) == f.Name }):
		case !ours, name == "count", name == "cpu", name == "short", name == "parallel", name == "gocoverdir":
			args = append(args, "-"+f.Name+"="+f.Value.String())
		}
	})
	args = append(args, "-test.run="+testPattern(test), "-test.timeout=0")
	return append(args, given...)
}

// commandLine is that of this process. A test may change os.Args for its machines.
var commandLine = slices.Clone(os.Args)

func flagName(arg string) string {
	name, _, _ := strings.Cut(strings.TrimLeft(arg, "-"), "=")
	return name
}

// numberOfSeeds returns how many seeds to run, 0 for as many as there is time for.
func (p *property) numberOfSeeds(t *testing.T, seeds Seeds) uint64 {
	switch {
	case p.settings.seeds > 0:
		return p.settings.seeds
	case p.settings.length > 0, p.settings.strategy == "sweep":
		return 0
	case testing.Short():
		t.Logf("%d of %d seeds, because of -short", seeds.short(), seeds)
		return uint64(seeds.short())
	default:
		return uint64(seeds)
	}
}

// huntContext ends a hunt after length, if that is not 0, and in any case before the
// go command kills the test.
func huntContext(t *testing.T, length time.Duration) (context.Context, context.CancelFunc) {
	t.Helper()
	if deadline, ok := t.Deadline(); ok {
		left := time.Until(deadline)
		usable := max(0, left-min(max(left/10, time.Second), 30*time.Second)) // the rest is for shrinking
		if length > usable {
			t.Fatalf("%s=%v, but go test ends this test in %v: add -timeout 0", lengthVariable, length, left.Round(time.Second))
		}
		if length == 0 {
			return context.WithTimeout(t.Context(), usable)
		}
	}
	if length == 0 {
		return context.WithCancel(t.Context())
	}
	return context.WithTimeout(t.Context(), length)
}

// logProgress returns a function that logs the progress of a hunt, at most once in each interval.
func logProgress(t testing.TB, interval time.Duration) func(*explore.Report) {
	display := progress.New(progress.Log(func(line string) { t.Logf("%s", line) }), interval)
	return func(r *explore.Report) {
		display.Update(func() progress.Status { return huntStatus(r) })
	}
}

func huntStatus(r *explore.Report) progress.Status {
	done := fmt.Sprint(r.Runs, " seeds")
	if r.Sweep != nil {
		done = fmt.Sprintf("%d of %d places and %d of %d runs", r.Sweep.Tried, r.Sweep.Places, r.Runs, r.Sweep.Runs)
	}
	return progress.Textf("%s so far, %s/s", done, prose.Rate(r.RunsPerSecond()))
}

// judge fails the test if a hunt has found a failure, or has tested too little. The hunt was
// late if its time was up before it ended.
func (p *property) judge(t *testing.T, r *explore.Report, late bool) {
	t.Helper()
	if len(r.Failures) > 0 {
		f := r.Failures[0]
		t.Run(seedTest(f.Seed), func(t *testing.T) {
			t.Helper()
			command := p.commandFor(f.Seed, f.AfterRuns)
			if r.Stuck {
				t.Fatalf("%s\n\nRun again: %s", prose.Abridge(f.Violations[0].Message, maxViolationLines), command)
			}
			p.fail(t, r.FirstFailure(), fmt.Sprintf("seed %d failed (run %d)", f.Seed, f.AfterRuns), command)
		})
	}
	for _, note := range r.Notes {
		t.Log(note)
	}
	unit := "seeds"
	if r.Sweep != nil { // all its runs have one seed
		unit = "runs"
		t.Logf("sweep: %v", r.Sweep)
	}
	if len(r.Failures) > 0 {
		return
	}
	if r.Ignored > 0 {
		t.Logf("%s that fail as %s says: %d", unit, p.settings.ignoredBy, r.Ignored)
	}
	operations := fmt.Sprint(r.Operations, " operations")
	if r.Answered < r.Operations {
		operations += fmt.Sprintf(" (%d answered)", r.Answered)
	}
	t.Logf("%d %s hold: %s/s, %v simulated, %s, trace hash %v",
		r.Runs-r.Ignored-uint64(len(r.Unknown)), unit, prose.Rate(r.RunsPerSecond()), r.Simulated.Round(time.Second),
		operations, r.Digest)
	if len(r.Unknown) > 0 {
		t.Errorf("seed %d (the first of %d): unknown: %s\nRun again: %s", r.Unknown[0], len(r.Unknown), r.Reason(), p.commandFor(r.Unknown[0], r.Runs))
	} else if reason := r.Reason(); reason != "" {
		t.Error("unknown: " + reason)
	}
	if late && r.Runs < r.Wanted && p.settings.length == 0 {
		t.Errorf("out of time after %d of %d seeds, which held: run fewer seeds, or add -timeout 0", r.Runs, r.Wanted)
	}
	p.checkCoverage(t, r)
}

// checkSetup fails the test if its faults had nothing to hit, and notes what else its setup leaves out.
func (p *property) checkSetup(t testing.TB) {
	t.Helper()
	if p.noServer.Load() {
		t.Error(`no fault was injected: the world has no server. Add one with AddNode or Serve, or set Faults: "calm"`)
	}
	if p.idleWorkload.Load() {
		t.Error("the Workload has neither Store nor Client, so it sent no operation: set one of them")
	}
	if p.noCheck.Load() {
		t.Log("not tested: the answers of the store, because the Setup has no Check")
	}
	for _, name := range []string{"clients", "operations", "keys"} {
		if p.noClients.Load() && p.settings.config.Parameters[name] != "" {
			t.Logf("%s: %s has no effect, because the Setup has no Workload", p.settings.setBy(name), name)
		}
	}
}

// checkCoverage fails the test if a situation or a kind of fault never occurred.
func (p *property) checkCoverage(t testing.TB, r *explore.Report) {
	t.Helper()
	p.checkSetup(t)
	if r.Runs < coverageRuns {
		for _, situation := range r.NeverHeld() {
			t.Logf("not tested: Sometimes(%q) was never true. After %d runs that fails the test", situation,
				coverageRuns)
		}
		return
	}
	for _, situation := range r.NeverHeld() {
		if machine, ok := strings.CutSuffix(situation, " stays up"); ok && p.machines.Load() {
			t.Errorf("unknown: the program of %s keeps exiting in each of %d runs. It may lack a peer that has ended: "+
				"see its output with %s=0 -v. If that is intended, list it in Setup.MayExit", machine, r.Runs, seedVariable)
			continue
		}
		t.Errorf("Sometimes(%q) was never true in %d runs. "+
			"Let clients do more, choose a harsher fault profile or a longer Setup.Span; or remove the call", situation, r.Runs)
	}
	if faults, late := r.MostlyLate(); late {
		t.Errorf("%d of %d faults began when all clients had finished, and tested little. "+
			"Let clients do more, or make Setup.Span shorter", r.Late, faults)
	}
	for _, kind := range r.NeverInjected(coverageRuns) {
		t.Errorf("no %s fault occurred in %d runs, although the profile may draw it or Setup.With has it. "+
			"Make Setup.Span longer, or choose another profile as Setup.Faults", kind, r.Missed[kind])
	}
}
