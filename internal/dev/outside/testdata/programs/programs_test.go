package programs

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/simtest"
)

func run(t *testing.T, mode, faults string) {
	simtest.Run(t, 4, func(w *sim.World) scenarios.Setup {
		w.Program("api1", sim.Command{Package: "./cmd/server", Args: []string{mode}})
		return scenarios.Setup{Faults: faults}
	})
}

func TestGood(t *testing.T) { run(t, "good", "crash") }
func TestRace(t *testing.T) { run(t, "race", "crash") }

// With crashes, the server might never stay up until it panics.
func TestPanic(t *testing.T) { run(t, "panic", "calm") }

func TestBuilds(t *testing.T) {
	var output strings.Builder
	w := scenarios.NewWorld(sim.Options{Choices: choice.Zero{}})
	defer w.Close()
	for _, c := range []sim.Command{
		{Package: "./cmd/server", Tags: "gold", LDFlags: "-s -w -X main.version=v2"},
		{Package: "./cmd/server", Dir: "../old"},
		{Package: "golang.org/x/example/hello@v0.0.0-20250915201037-7f05d217867b"},
	} {
		c.Args, c.Stdout = []string{"good"}, &output
		w.Program("api", c)
		w.RunFor(time.Second)
	}
	t.Logf("%q %v", output.String(), w.Violations())
}
