package protocoltest

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Run executes the files testdata/*.txt, each with a new State. The function
// executes one command and returns its output.
func Run[State any](t *testing.T, command func(s *State, t *testing.T, d *datadriven.TestData) string) {
	files, err := filepath.Glob("testdata/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatal("no files testdata/*.txt", err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txt"), func(t *testing.T) {
			s := new(State)
			datadriven.RunTest(t, file, func(t *testing.T, d *datadriven.TestData) string { return command(s, t, d) })
		})
	}
}

// Command executes one of the commands that the package comment lists, and
// returns the trace that it produces.
func (c *Cluster) Command(t *testing.T, d *datadriven.TestData) string {
	args := Args(d)
	switch d.Cmd {
	case "show":
		c.shown = args
	case "run":
		c.RunFor(Duration(t, args[0]))
	case "partition":
		c.Partition(Numbers[sim.NodeID](t, args)...)
	case "drop":
		c.Impose(network.Condition{From: []int{Number[int](t, args[0])}, Kinds: args[1:2], Loss: choice.Always})
	case "delay":
		c.Delay(Number[sim.NodeID](t, args[0]), args[1], Duration(t, args[2]), NamedNumbers[int](t, d, "to")...)
	case "heal":
		c.Heal()
	case "crash":
		id := Number[sim.NodeID](t, args[0])
		c.Disk(id).SetConditions(LoseUnsynced)
		if point := strings.TrimSpace(d.Input); point != "" {
			c.AtPoint(id, 1, point, func(now time.Duration) { c.CrashAt(now, id) })
		} else {
			c.Crash(id)
		}
	case "restart":
		c.Restart(Number[sim.NodeID](t, args[0]))
		c.RunFor(0)
	default:
		d.Fatalf(t, "unknown command %q", d.Cmd)
	}
	return c.Output()
}
