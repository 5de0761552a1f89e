package simtest

import (
	"context"
	"encoding/binary"
	"errors"
	"flag"
	"fmt"
	"path"
	"path/filepath"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/judge"
	"seedbed.example/internal/search/triage"
	"seedbed.example/sim/choice"
)

// Fuzz lets go test -fuzz search for a run of world with a violation, guided by
// coverage. An input is two byte strings: the plan of faults is drawn from the first, and
// all other choices from the second, in the order in which they are made. Zeros are
// benign. The first eight bytes of the second string are a seed for the latencies and for [sim.Env.Rand].
//
// The seed also answers the choices for which no bytes are left. The runs have the same kinds of fault as those of [Run].
//
// The go command saves a failing input under testdata/fuzz and runs it again with every
// go test. It is then saved like a failure of [Run] too: as a repro file that names the
// choices, which works after changes of the code that shift the bytes.
//
// The seeds of [Run] go first, until they have shown that the world tests something, and at most a hundred. They are judged
// as in Run.
//
// The default of -fuzzminimizetime is 10x here.
func Fuzz(f *testing.F, world World) {
	f.Helper()
	p := newProperty(f, world)
	defer divertOutput(f)()
	defer p.beginSummary()()
	p.checkVariables(f)
	defer executor.KeepProcesses()()
	if fuzzing() {
		limitMinimizing(flag.CommandLine)
	} else {
		p.rerunSaved(f)
	}
	if !f.Failed() && filterOf(p.test).selectsAll() && !isFuzzWorker() {
		p.noteVariablesOfRun(f)
		p.probe(f)
	}
	if p.brokenSetup {
		f.FailNow()
	}
	for _, input := range seedCorpus() {
		f.Add(input.plan, input.choices)
	}
	before := fuzzFiles(p.test)
	f.Fuzz(func(t *testing.T, plan, choices []byte) {
		allowInTarget(f)
		p.fuzz(t, fuzzInput{plan, choices})
	})
	if fuzzing() && f.Failed() && !isFuzzWorker() {
		p.reportFuzzed(f, before)
	}
}

// probe runs ordinary seeds until they have shown that the world tests something, and otherwise fails the test. The
// inputs can't show that: the go command runs each one alone, and many are meant to do little.
func (p *property) probe(f testing.TB) {
	f.Helper()
	ctx, stop := context.WithCancel(f.Context())
	defer stop()
	var facts *judge.Facts // of the runs that were wanted, without the interruption
	hunt := explore.Hunt{Scenario: p.scenario, Seeds: judge.CoverageRuns, Workers: 1, Test: p.state}
	hunt.Config.Mixed = true
	hunt.Progress = func(r *explore.Report) {
		if ctx.Err() != nil {
			return
		}
		facts = r.Facts()
		const fewest = 20 // of those runs that are cheap, which may well find a bug before the inputs do
		if facts.Settled() && (r.Runs >= fewest || p.realCode.Load()) {
			stop()
		}
	}
	report, err := hunt.Run(ctx)
	switch {
	case err != nil:
		p.endWithError(f, err, testCommand(p.test))
	case report.Diagnosis.Mistake.Exists():
		p.failSetup(f, report.Diagnosis.Mistake, "")
	case len(report.Failures) > 0:
		announceHint(f, report)
		p.fail(f, report.FirstFailure(), fmt.Sprintf("seed %d failed", report.Failures[0].Seed), testCommand(p.test))
		f.FailNow()
	default:
		p.conclude(f, facts)
		p.noteMismatch(f, hunt.Repeat(f.Context(), report))
	}
}

// isFuzzWorker reports whether this process only runs inputs for another one.
func isFuzzWorker() bool { return flagValue("test.fuzzworker") == "true" }

// fuzzing reports whether the go command generates inputs, and doesn't just run the
// saved ones.
func fuzzing() bool { return flagValue("test.fuzz") != "" }

// limitMinimizing sets the flag -fuzzminimizetime if the user has not. The go command minimizes
// each input that reaches new code, and each try is a run. With its default of a minute there
// would be hardly any time left to search.
func limitMinimizing(flags *flag.FlagSet) {
	const name = "test.fuzzminimizetime"
	set := false
	flags.Visit(func(f *flag.Flag) { set = set || f.Name == name })
	if !set {
		if err := flags.Set(name, "10x"); err != nil {
			panic(err) // the testing package has this flag
		}
	}
}

// rerunSaved runs the saved failures that -run selects. A fuzz test can't have subtests
// of its own.
func (p *property) rerunSaved(f *testing.F) {
	f.Helper()
	selected := filterOf(p.test)
	for _, file := range saved(f) {
		if name := filepath.Base(file); !p.brokenSetup && selected.selects(name) {
			if _, stale := p.rerun(f, file, testCommand(p.test+"/"+name)); stale != "" {
				f.Error(stale)
			}
		}
	}
}

// A fuzzInput is the choices of a run as bytes.
type fuzzInput struct{ plan, choices []byte }

// seedCorpus returns the first inputs of fuzzing: the benign run, and a few with many
// faults.
func seedCorpus() []fuzzInput {
	inputs := []fuzzInput{{}}
	for seed := range choice.Seed(4) {
		inputs = append(inputs, randomInput(seed))
	}
	return inputs
}

func randomInput(seed choice.Seed) fuzzInput {
	var in fuzzInput
	draw := choice.NewStream(seed, "fuzz", "input")
	for range 128 {
		in.plan = append(in.plan, byte(draw.N(256)))
		in.choices = append(in.choices, byte(draw.N(256)))
	}
	return in
}

// fuzz runs the world with one input.
func (p *property) fuzz(t *testing.T, input fuzzInput) {
	config := input.config()
	config.Record = requested(t).Page != ""
	result, err := p.runAlone(t, config)
	if _, ok := errors.AsType[*executor.TestError](err); ok {
		if p.state() == executor.TestSkipped {
			t.SkipNow()
		}
		p.fatal(t, "the run of this input has failed the test, as f.Error and f.Fatal do\n"+shrinkAdvice)
	}
	if err != nil {
		t.Fatal(withKnownNames(err))
	}
	sendVerdict(t, path.Base(t.Name()), result.Verdict)
	switch {
	case result.Verdict == checkers.Unknown:
		t.Errorf("this input is unknown: %s", readable(result.Reason))
	case result.Verdict == checkers.Holds:
		p.writeRequested(t, recorded{Result: result})
	case fuzzing(): // the go command minimizes a new input and saves it, and then it gets its whole report
		t.Fatalf("%s\n\nRun again: %s", described(result), testCommand(p.test))
	default:
		p.fail(t, triage.Failure{Config: withoutBytes(result)}, "this input failed", testCommand(t.Name()))
	}
}

// planDomain is the domain of the choices that draw plans.
const planDomain = "plan"

// A byteSource answers the choices of a world with the bytes of an input.
type byteSource struct {
	*drawnSource
	seed   uint64
	unread fuzzInput
}

func newByteSource(input fuzzInput) *byteSource {
	var head [8]byte
	taken := copy(head[:], input.choices)
	input.choices = input.choices[taken:]
	s := &byteSource{seed: binary.LittleEndian.Uint64(head[:]), unread: input}
	s.drawnSource = newDrawnSource(s.seed, func(topic *choice.Topic, n uint64) uint64 {
		return takeBytes(s.bytesFor(topic), n)
	})
	// Some choices come at the end of a run, such as whether it rests. The bytes seldom last so long, so the seed takes over.
	s.spent = func(topic *choice.Topic) bool { return len(*s.bytesFor(topic)) == 0 }
	return s
}

// bytesFor returns the bytes that are left for the choices of a topic.
func (s *byteSource) bytesFor(topic *choice.Topic) *[]byte {
	if topic.Domain == planDomain {
		return &s.unread.plan
	}
	return &s.unread.choices
}

// takeBytes removes one byte, or two if n is greater than 256, and scales it to [0, n). It
// returns 0 if none are left.
func takeBytes(bytes *[]byte, n uint64) uint64 {
	var word [2]byte
	levels, size := uint64(256), 1
	if n > levels {
		levels, size = 1<<16, 2
	}
	taken := copy(word[:size], *bytes)
	*bytes = (*bytes)[taken:]
	return scale(uint64(binary.LittleEndian.Uint16(word[:])), levels, n)
}

// config returns the configuration of the run of an input.
func (in fuzzInput) config() runner.Config {
	return runner.Config{Source: newByteSource(in), Mixed: true}
}

// withoutBytes returns a configuration that repeats the run of an input, and that can be shrunk and saved.
func withoutBytes(r *runner.Result) runner.Config {
	source := r.Config.Source.(*byteSource)
	config := runner.Config{
		Seed: source.seed, Choices: modeOf(source.seed),
		Plan:  append(faults.Plan{}, r.Plan...), // a nil plan would be drawn
		Mixed: r.Config.Mixed,
		Guard: len(r.Violations) > 0 && r.Violations[0].Guarded(),
	}
	for _, o := range source.overrides() {
		if o.Domain != planDomain {
			config.Overrides = append(config.Overrides, o)
		}
	}
	return config
}
