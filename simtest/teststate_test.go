package simtest

import (
	"os"
	"runtime"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// These toys are for testdata/script/testing.txt.
func init() {
	toys = append(toys, []testing.InternalTest{
		{Name: "TestCalls", F: callsTest},
		{Name: "TestUnrecordable", F: func(t *testing.T) {
			Run(t, 1, func(w *sim.World) scenarios.Setup {
				if w.Trace() != nil {
					runtime.Goexit()
				}
				w.Always("it is right", false)
				return scenarios.Setup{Faults: "calm"}
			})
		}},
		{Name: "TestFailsLater", F: func(t *testing.T) {
			Run(t, 1, fairWorld)
			t.Fail()
		}},
		{Name: "TestFailsBefore", F: func(t *testing.T) {
			t.Fail()
			Run(t, 1, fairWorld)
		}},
		{Name: "TestRapidFair", F: func(t *testing.T) {
			Rapid(t, func(_ *rapid.T, w *sim.World) {
				w.Go("client", func(p *sim.Process) { p.Sleep(time.Microsecond) })
				w.RunFor(time.Second)
			})
		}},
		{Name: "TestRapidSkipsTheTest", F: func(t *testing.T) {
			Rapid(t, func(_ *rapid.T, w *sim.World) {
				w.Always("it is right", false)
				t.SkipNow()
			})
		}},
	}...)
}

// callsTest calls a method of t in seed 20, and may have a violation in seed 3.
func callsTest(t *testing.T) {
	call := map[string]func(...any){"Error": t.Error, "Fatal": t.Fatal, "Skip": t.Skip}[os.Getenv("TOY_CALL")]
	violates := os.Getenv("TOY_VIOLATES") != ""
	violatesFirst := os.Getenv("TOY_VIOLATES_FIRST") != ""
	mark := func(source choice.Source) uint64 { return choice.NewStream(source, "test", "mark").N(1 << 40) }
	Run(t, 50, func(w *sim.World) scenarios.Setup {
		own := mark(w.Choices())
		w.Go("client", func(p *sim.Process) {
			p.Never("the third seed", violates && own == mark(choice.Seed(3)))
			if call != nil && own == mark(choice.Seed(20)) {
				p.Never("a violation first", violatesFirst)
				call("the words of the world")
			}
		})
		return scenarios.Setup{Faults: "calm"}
	})
}

func TestSubtestKnowsItsTopLevelTest(t *testing.T) {
	t.Run("inner", func(inner *testing.T) {
		top := topLevel(inner).(interface{ Name() string })
		if top.Name() != t.Name() {
			inner.Errorf("got %q: has package testing renamed its field parent?", top.Name())
		}
	})
}

// Without allowInTarget, Helper panics for each input.
func FuzzWorldMayUseF(f *testing.F) {
	Fuzz(f, func(w *sim.World) scenarios.Setup {
		f.Helper()
		f.Log("it builds a world")
		return fairWorld(w)
	})
}

func TestClientMaySkipARunOfRapid(t *testing.T) {
	runs := 0
	Rapid(t, func(rt *rapid.T, w *sim.World) {
		runs++
		skips := runs%2 == 1
		w.Go("client", func(p *sim.Process) {
			if skips {
				rt.SkipNow()
			}
			p.Always("the run was not skipped", !skips)
		})
		w.RunFor(time.Second)
	})
}

func TestStateIsReadWithoutTheLockOfTheTest(t *testing.T) {
	for _, name := range []string{"failed", "skipped"} {
		locking := func() bool { return true }
		if withoutLock(t, name, locking)() {
			t.Errorf("the method was called: has package testing renamed its field %s?", name)
		}
	}
}
