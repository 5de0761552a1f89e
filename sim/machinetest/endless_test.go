//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"errors"
	"os"
	"testing"
	"time"

	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/search/executor"
	"seedbed.example/sim"
)

func TestEndlessCodeIsNamed(t *testing.T) {
	all := []struct{ habit, want string }{
		{"logs", "a writes 200,000 times without ever waiting"},
		{"starts goroutines", "a takes more than 1 GiB of memory"},
		{"allocates", "a takes more than 1 GiB of memory"},
		{"reads the clock", "a reads the clock 50 million times without ever waiting"},
		{"logs and sleeps", "a prints more than 300,000 times"},
		{"fills a file", "a writes more than 512 MiB to files"},
	}
	for _, c := range all[:slow.Or(2, len(all))] {
		t.Run(c.habit, func(t *testing.T) {
			// Go keeps the descriptors of goroutines for ever, and each later kill of a machine would look at all of them.
			if c.habit == "starts goroutines" && !inOwnProcess(t) {
				return
			}
			asBoth(t, habit(c.habit), func(t *testing.T, add func(w *sim.World) sim.NodeID) {
				_, err := runBinary(t, func(w *sim.World) { add(w) })
				stuck, ok := errors.AsType[*executor.StuckError](err)
				if !ok {
					t.Fatalf("got the error %v", err)
				}
				contains(t, stuck.Error(), c.want, "habits.go:")
			})
		})
	}
}

func TestMemoryThatIsNotTouchedDoesNotCount(t *testing.T) {
	lines := run(t, time.Second, func(w *sim.World) sim.NodeID { return w.Program("a", habit("has a ballast")) })
	equal(t, lines, "done 0", "the program has ended")
}

func TestFileThatIsWrittenAgainAndAgainIsNotEndless(t *testing.T) {
	lines := run(t, 5*time.Minute, func(w *sim.World) sim.NodeID {
		return w.Machine("a", func() {
			image := make([]byte, 16<<20)
			for range 40 {
				time.Sleep(5 * time.Second)
				os.WriteFile("/image", image, 0o666)
			}
		})
	})
	equal(t, lines, "the program has ended")
}
