package simtest

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/shell"
	"seedbed.example/internal/realcode/machine"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/testverdict"
)

// hunt runs seeds until one has a failure that no weaker claim allows, or all of them if the test keeps going.
func (p *property) hunt(t *testing.T, seeds Seeds) {
	t.Helper()
	c := &p.concessions
	c.possible = p.canConcede()
	defer p.reportConcessions(t)

	wanted, enough, began := p.numberOfSeeds(t, seeds), p.settings.length-p.timeOfFiles, time.Now()
	for {
		h := p.newHunt()
		h.KeepGoing, h.Enough = p.settings.keepGoing, enough
		if wanted > 0 {
			h.Seeds = wanted - c.runs
		}
		conceded := len(c.claims)
		runs := p.search(t, h)
		if len(c.claims) == conceded {
			return
		}

		// The rest of the runs, or of the time, goes to a search under the weaker claim.
		c.runs += runs
		p.settings.from += runs
		if p.settings.length > 0 {
			enough = p.settings.length - p.timeOfFiles - time.Since(began)
		}
		if wanted > 0 && c.runs >= wanted || p.settings.length > 0 && enough <= 0 {
			return
		}
		announce(t, "the search goes on as if the test had this line: "+c.claims[conceded].Line())
	}
}

// search makes the runs of a hunt, and reports what it finds. It returns the number of runs.
func (p *property) search(t *testing.T, h explore.Hunt) uint64 {
	t.Helper()
	log := &searchLog{t: t}
	if testing.Verbose() {
		h.Progress = logProgress(log, progress.LogInterval)
	}
	var slow sync.Once
	h.Slow = func(notice string) { slow.Do(func() { p.ending.say("slow: " + notice) }) }
	logged := h.Progress
	if p.settings.fleet == "" { // a fleet stores its failures
		h.Progress = p.keepFailures(t, log, h.Progress)
	}
	before, enclosingFailed := p.state(), topLevel(t).Failed()
	if before != "" { // as after a saved failure; it can tell nothing more about the runs
		h.Test = nil
	}
	var done uint64 // after an error there may be no report
	show := h.Progress
	h.Progress = func(r *explore.Report) {
		done = r.Runs
		if show != nil {
			show(r)
		}
	}
	ctx, stop := p.huntContext(t, h.Enough)
	defer stop()
	run := h.Run
	if p.settings.fleet != "" {
		run = func(ctx context.Context) (*explore.Report, error) { return p.shared(ctx, log, h) }
	}
	report, err := run(ctx)
	log.flush()
	late := ctx.Err() != nil
	if p.ending.interrupted() && (report == nil || len(report.Failures) == 0) {
		p.endInterrupted(t, report, done)
	}
	if err == nil && p.concedeUnknown(t, report) {
		return report.Runs
	}
	isResumed := len(p.concessions.claims) > 0
	if isResumed && err == nil && len(report.Failures)+len(report.Unknown) == 0 {
		p.noteResumed(t, report)
		return report.Runs
	}

	var mismatch *explore.Mismatch
	if err == nil && len(report.Failures) == 0 { // a failure is repeated anyway
		mismatch = h.Repeat(ctx, report)
	}
	endedByRepeat := mismatch != nil && mismatch.Err != nil // which says better what has happened to the test
	if err == nil && p.state() != before && len(report.Failures) == 0 && !endedByRepeat {
		// For example, the run that diagnoses the set-up has done it, or one whose violation is ignored.
		err = &executor.TestError{Seed: h.From, Others: int(max(report.Runs, 1) - 1)}
	}
	unattributed := before == executor.TestFailed || topLevel(t).Failed() != enclosingFailed
	if unattributed && err == nil && len(report.Failures) == 0 {
		p.note(t, "not tested: whether a run calls t.Error, since this test or one around it has failed already")
	}
	if report != nil && (err == nil || len(report.Failures) > 0) {
		p.printHunt(t, report, mismatch, late)
	}
	if p.ending.interrupted() {
		t.FailNow()
	}
	if err != nil {
		if h.KeepGoing {
			p.note(t, "the search could not go on after "+prose.Count(done, "run"))
		}
		p.endWithError(t, err, p.commandAfter(err, done))
	}

	if len(p.concessions.claims) > 0 {
		return report.Runs
	}
	h.Enough, h.Progress = 0, logged // a failure under sabotage is none to keep
	if p.settings.length > 0 {
		h.Seeds = report.Runs // for which there was time
	}
	p.sabotage(t, h)
	return report.Runs
}

// endInterrupted says what a hunt without a failure has covered before a signal. After an error it has no report.
func (p *property) endInterrupted(t *testing.T, r *explore.Report, done uint64) {
	t.Helper()
	sendVerdict(t, testverdict.Seeds, checkers.Unknown)
	failure := "a failure"
	if len(p.concessions.claims) > 0 {
		failure = "a further failure"
	}
	p.summary.Verdict = fmt.Sprintf("The search was interrupted after %s without %s.", prose.Count(done, "run"), failure)
	if r != nil && r.Runs > 0 {
		p.logShown(t, r.Facts())
	}
	p.ending.report(t, p.summary.Verdict)
	t.FailNow()
}

// commandAfter returns the command that repeats an error, which has ended a hunt after some runs.
func (p *property) commandAfter(err error, done uint64) string {
	byWorld, ok := errors.AsType[*executor.TestError](err)
	if !ok {
		return testCommand(p.test)
	}
	suspects := 1 + uint64(byWorld.Others)
	switch {
	case !p.settings.bySeed():
		return p.commandForRuns(p.settings.from, done+suspects)
	case suspects > 1:
		return p.commandForRuns(byWorld.Seed, suspects)
	}
	return p.commandForSeed(byWorld.Seed)
}

// shared makes the runs of a hunt together with the processes on other machines that run the same test. Unless the test
// keeps going, the report has the first failure only.
func (p *property) shared(ctx context.Context, log *searchLog, h explore.Hunt) (*explore.Report, error) {
	broken := h.BrokenSetup(ctx)
	if broken != nil {
		return broken, nil
	}
	fleet, err := explore.ConnectFleet(ctx, p.settings.fleet)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", fleetVariable, err)
	}
	defer fleet.Close()
	if fleet.Address() != p.settings.fleet {
		address := []string{fleetVariable + "=" + fleet.Address()}
		log.logf("other computers can take part: %s", shell.Current().WithVariables(address, p.commandForRuns(h.From, h.Seeds)))
	}
	report, err := fleet.Run(ctx, h, &explore.Worker{
		Scenarios: []*runner.Scenario{p.scenario}, Log: log.logf,
		Process: func(ctx context.Context, _ string) *exec.Cmd { return h.Process(ctx) },
	})
	if report != nil && len(report.Failures) > 1 && !p.settings.keepGoing {
		log.logf("%d seeds fail; this is the first", len(report.Failures))
		report.Failures = report.Failures[:1]
	}
	return report, err
}

// newHunt returns what all hunts have in common.
func (p *property) newHunt() explore.Hunt {
	s := &p.settings
	return explore.Hunt{
		Scenario: p.scenario, Config: s.config, From: s.from, Strategy: s.strategy, Ignore: s.ignore,
		Depth: s.depth, Process: p.worker, Test: p.state,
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
		if seeds.short() < seeds {
			p.note(t, fmt.Sprintf("%d of %d seeds, because of -short", seeds.short(), seeds))
		}
		return uint64(seeds.short())
	default:
		return uint64(seeds)
	}
}

// huntContext ends a hunt before the go command kills the test. It ends the test if that leaves less time than needed.
func (p *property) huntContext(t *testing.T, needed time.Duration) (context.Context, context.CancelFunc) {
	t.Helper()
	deadline, ok := t.Deadline()
	if !ok {
		return context.WithCancel(p.ending.ctx)
	}
	left := time.Until(deadline)
	usable := max(0, left-min(max(left/10, time.Second), 30*time.Second)) // the rest is for shrinking
	if needed > usable {
		p.fatal(t, fmt.Sprintf("%s=%v, but go test ends this test in %v: add -timeout 0",
			lengthVariable, needed, left.Round(time.Second)))
	}
	return context.WithTimeout(p.ending.ctx, usable)
}

// logProgress returns a function that logs the progress of a hunt, at most once in each interval.
func logProgress(log *searchLog, interval time.Duration) func(*explore.Report) {
	display := progress.New(progress.Log(func(line string) { log.logf("%s", line) }), interval)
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
