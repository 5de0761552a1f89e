// This test binary gives the world that $WORLD names to each front end. With a command as its argument it is the command.
package frontends

import (
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"pgregory.net/rapid"

	"seedbed.example/checkers"
	"seedbed.example/cli"
	_ "seedbed.example/fleet"
	"seedbed.example/models"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

var variant = os.Getenv("WORLD")

func TestMain(m *testing.M) {
	if !strings.HasPrefix(os.Args[1], "-") {
		cli.Main(scenarios.New("world", world))
		return
	}
	m.Run()
}

func TestRun(t *testing.T)   { simtest.Run(t, 100, world) }
func FuzzWorld(f *testing.F) { simtest.Fuzz(f, world) }

// TestWorlds is what a lesson has.
func TestWorlds(t *testing.T) { t.Run("world", TestRun) }

func TestRapid(t *testing.T) {
	simtest.Rapid(t, func(rt *rapid.T, w *sim.World) {
		check := world(w).Check
		w.RunFor(time.Second)
		if check == nil {
			return
		}
		if verdict, found := check(); verdict == checkers.Violated {
			rt.Fatal(found[0].Checker + ": " + found[0].Message)
		}
	})
}

func world(w *sim.World) scenarios.Setup {
	if end, ok := strings.CutPrefix(variant, "secrets in "); ok {
		return leakyWorld(w, end)
	}
	w.Go("client", client)
	setup := scenarios.Setup{Faults: "calm", Check: scenarios.Linearizable(w, "register")}
	counts := map[string]int{"own check with evidence": 2, "own check without": 0}
	if n, own := counts[variant]; own {
		setup.Check = func() (checkers.Verdict, []checkers.Violation) {
			w.Examined("orders were paid", n)
			return checkers.Holds, nil
		}
	}
	switch variant {
	case "no check":
		setup.Check = nil
	case "check that does not count":
		setup.Check = func() (checkers.Verdict, []checkers.Violation) { return checkers.Holds, nil }
	case "no reads for durability":
		setup.Check = func() (checkers.Verdict, []checkers.Violation) {
			return checkers.VerdictOf(checkers.Durable(w.History()))
		}
	case "check before the run":
		verdict, found := setup.Check()
		setup.Check = func() (checkers.Verdict, []checkers.Violation) { return verdict, found }
	case "violation dropped":
		check := setup.Check
		setup.Check = func() (checkers.Verdict, []checkers.Violation) {
			check()
			return checkers.Holds, nil
		}
	case "no reads after initial values", "sound after initial values", "no reads of known types":
		setup.Check = func() (checkers.Verdict, []checkers.Violation) {
			return checkers.VerdictOf(checkers.Durable(w.History().After(history.Input{F: history.Write, Value: "initial"})))
		}
	case "objective after the end":
		setup.Check = func() (checkers.Verdict, []checkers.Violation) {
			return checkers.VerdictOf(checkers.Objectives(w.History(), checkers.Objective{}, checkers.Objective{From: time.Hour}))
		}
	case "only an initial value":
		setup.Check = scenarios.Linearizable(w, models.New("constant", porcupine.Model{
			Init: func() any { return 0 },
			Step: func(state, _, _ any) (bool, any) { return true, state },
		}))
	case "situation that never occurs":
		w.Sometimes("pigs fly", false)
	}
	return setup
}

// client writes and reads a register, which is a variable of its own.
func client(p *sim.Process) {
	if variant == "empty history" {
		return
	}
	var register history.Output
	for i := range 3 {
		value := strconv.Itoa(i)
		write := p.Invoke(history.Input{F: history.Write, Value: value})
		switch variant {
		case "only an initial value":
			register = history.Output{Value: "initial", Found: true}
			write.Failed()
		case "writes refused":
			write.Failed()
		case "no answers":
			write.Unknown()
			continue
		case "no reads of known types":
			write.OK(history.Output{})
			p.Invoke("get").OK(value)
		case "violation dropped":
			register = history.Output{Value: "0", Found: true}
			write.OK(history.Output{})
		case "writes lost":
			write.OK(history.Output{})
		default:
			register = history.Output{Value: value, Found: true}
			write.OK(history.Output{})
		}
		if !strings.HasPrefix(variant, "no reads") {
			p.Invoke(history.Input{F: history.Read}).OK(register)
		}
	}
}
