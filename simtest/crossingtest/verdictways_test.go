package crossingtest

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// A verdictWay runs one system of a pair in a child process. It returns the verdict that the exit code gives, and the output.
type verdictWay struct {
	name  string
	needs traits
	run   func(c *child) (verdict checkers.Verdict, output string)
}

var verdictWays = []verdictWay{
	{"Run", 0, asTest("-test.run=^TestPair$/^Run$")},
	{"Bench", 0, asTest("-test.run=^$", "-test.bench=^BenchmarkPair$", "-test.benchtime=1x")},
	{"Bench, repeated", 0, asTest("-test.run=^$", "-test.bench=^BenchmarkPairFromSecond$", "-test.benchtime=1x", "-test.count=2")},
	{"RapidRun", 0, asTest("-test.run=^TestPair$/^RapidRun$", "-rapid.checks=2", "-rapid.seed=1", "-rapid.shrinktime=0")},
	{"Rapid", ownClients, asTest("-test.run=^TestPair$/^Rapid$", "-rapid.checks=200", "-rapid.seed=1", "-rapid.shrinktime=0")},
	{"Fuzz", 0, asTest("-test.run=^FuzzPair$", "-test.failfast")},
	{"Play", hasNodes | noFaults, asTest("-test.run=^TestPair$/^Play$")},
	{"Play with a plan", 0, playPlan},
	{"SEEDBED_HUNTS", 0, measureHunts},
	{"hunt", 0, asCommand},
}

// A child is this binary, which runs a variant of a pair as these variables say.
type child struct {
	*testing.T
	pair
	variant
	dir string // in which it saves its failures
}

const (
	pairVariable   = "CROSSING_PAIR"
	brokenVariable = "CROSSING_BROKEN"
	runVariable    = "CROSSING_RUN" // a storedRun in JSON
)

// start runs the child to its end, and returns its exit code and its output.
func (c *child) start(binary string, variables []string, args ...string) (code int, output string) {
	command := exec.CommandContext(c.Context(), binary, args...)
	command.Dir = c.dir
	command.Env = slices.Concat(os.Environ(), variables,
		[]string{pairVariable + "=" + c.pair.name, brokenVariable + "=" + strconv.FormatBool(c.broken)})
	text, err := command.CombinedOutput()
	if _, exited := errors.AsType[*exec.ExitError](err); err != nil && !exited {
		c.Fatal(err)
	}
	return command.ProcessState.ExitCode(), string(text)
}

func (c *child) self() string {
	self, err := os.Executable()
	if err != nil {
		c.Fatal(err)
	}
	return self
}

// verdictOfTest returns that of a test, which has one exit code for both ways to fail.
func verdictOfTest(code int, output string) (checkers.Verdict, string) {
	switch {
	case code == 0:
		return checkers.Holds, output
	case code != 1:
		return checkers.Verdict(fmt.Sprint("exit code ", code)), output
	case strings.Contains(output, "unknown: "):
		return checkers.Unknown, output
	}
	return checkers.Violated, output
}

func asTest(args ...string) func(*child) (checkers.Verdict, string) {
	return func(c *child) (checkers.Verdict, string) { return verdictOfTest(c.start(c.self(), nil, args...)) }
}

func asCommand(c *child) (checkers.Verdict, string) {
	code, output := c.start(c.self(), []string{commandVariable + "=1"}, "hunt", scenarioID, "--seeds", fmt.Sprint(c.seedsFor(c.variant)))
	return map[int]checkers.Verdict{0: checkers.Holds, 1: checkers.Violated, 3: checkers.Unknown}[code], output
}

// measureHunts counts a failure as a violation, although the measurement succeeds and does not print it.
func measureHunts(c *child) (checkers.Verdict, string) {
	variables := []string{"SEEDBED_HUNTS=1", fmt.Sprint("SEEDBED_SEEDS=", c.seedsFor(c.variant))}
	code, output := c.start(c.self(), variables, "-test.run=^TestPair$/^Run$", "-test.v")
	if code == 0 && strings.Contains(output, "1 of 1 hunts found a failure") {
		return checkers.Violated, c.because
	}
	return verdictOfTest(code, output)
}

// playPlan plays the first run in which the broken system fails, as a written test without a script does.
func playPlan(c *child) (checkers.Verdict, string) {
	var run storedRun
	broken := c.scenario(variant{broken: true})
	for seed := range c.seeds {
		result, err := broken.Run(c.Context(), runner.Config{Seed: seed, Mixed: true})
		if err != nil {
			c.Fatal(err)
		}
		if result.Verdict == checkers.Violated {
			run = storedRun{seed, c.inJSON(result.Plan)}
			break
		}
	}
	return verdictOfTest(c.start(c.self(), []string{runVariable + "=" + c.inJSON(run)}, "-test.run=^TestPair$/^Plan$"))
}

// A storedRun is the value of runVariable.
type storedRun struct {
	Seed uint64
	Plan string
}

func (c *child) inJSON(value any) string {
	text, err := json.Marshal(value)
	if err != nil {
		c.Fatal(err)
	}
	return string(text)
}

// pairOfChild returns what the parent has asked for. Without a parent, any correct system will do.
func pairOfChild() (pair, variant) {
	all := slices.Concat(pairsOfNodes, pairsOfRealCode)
	i := slices.IndexFunc(all, func(p pair) bool { return p.name == os.Getenv(pairVariable) })
	return all[max(i, 0)], variant{broken: os.Getenv(brokenVariable) == "true"}
}

func TestPair(t *testing.T) {
	p, v := pairOfChild()
	world, seeds := p.build(v), simtest.Seeds(p.seedsFor(v))
	t.Run("Run", func(t *testing.T) { simtest.Run(t, seeds, world) })
	t.Run("RapidRun", func(t *testing.T) { simtest.RapidRun(t, seeds/2, func(*rapid.T) simtest.World { return world }) })
	t.Run("Rapid", func(t *testing.T) {
		simtest.Rapid(t, func(rt *rapid.T, w *sim.World) { runAndCheck(rt, w, world(w)) })
	})
	t.Run("Play", func(t *testing.T) {
		simtest.Play(t, world, func(s *sim.Script) {
			w := s.World()
			s.Among(slices.Concat(w.Servers(), w.Clients())...).Until("the clients finish", w.ClientsFinished)
		})
	})
	t.Run("Plan", func(t *testing.T) {
		var run storedRun
		_ = json.Unmarshal([]byte(os.Getenv(runVariable)), &run) // without a parent, the run has no faults
		simtest.Fixture{World: world, Choices: "seed", Seed: run.Seed, Plan: run.Plan}.Play(t, nil)
	})
}

// runAndCheck is a property of rapid for a world with clients of its own.
func runAndCheck(rt *rapid.T, w *sim.World, setup scenarios.Setup) {
	shape := faults.Shape{Nodes: len(w.Servers()), Span: setup.Span, Reliable: setup.Reliable}
	injector := faults.Inject(w, w.Servers(), simtest.Plan(rt, shape))
	w.RunUntil(shape.Span)
	injector.Heal(w.Servers())
	w.RunWhile(func() bool { return !w.ClientsFinished() }, 100*shape.Span)
	if setup.Check == nil {
		return
	}
	verdict, found := setup.Check()
	if verdict != checkers.Holds {
		rt.Fatal(verdict, found)
	}
}

func BenchmarkPair(b *testing.B) {
	p, v := pairOfChild()
	simtest.Bench(b, simtest.Seeds(p.seedsFor(v)), p.build(v))
}

// firstRepetition is the B with which BenchmarkPairFromSecond was called first.
var firstRepetition *testing.B

// BenchmarkPairFromSecond has the correct system in its first repetition, so that only a later one can fail.
func BenchmarkPairFromSecond(b *testing.B) {
	if firstRepetition == nil {
		firstRepetition = b
	}
	p, v := pairOfChild()
	v.broken = v.broken && b != firstRepetition
	simtest.Bench(b, simtest.Seeds(p.seedsFor(v)), p.build(v))
}

func FuzzPair(f *testing.F) {
	p, v := pairOfChild()
	random := rand.NewChaCha8([32]byte{})
	for range p.seedsFor(v) {
		plan, choices := make([]byte, 500), make([]byte, 500)
		_, _ = random.Read(plan) // it never fails
		_, _ = random.Read(choices)
		f.Add(plan, choices)
	}
	simtest.Fuzz(f, p.build(v))
}
