package fleet

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/cachedir"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/sim"
)

// A changingWorld depends on something that no order has, as a world does that reads a file.
type changingWorld struct {
	broken atomic.Bool
	runs   atomic.Int64
	before func(run int64, setup *runner.Setup) // may be nil
}

func (c *changingWorld) hunt(seeds uint64) explore.Hunt {
	return explore.Hunt{Seeds: seeds, Scenario: runner.New("changing", func(w *sim.World) runner.Setup {
		w.Go("p", func(p *sim.Process) { p.Always("it works", !c.broken.Load()) })
		setup := runner.Setup{Faults: "calm"}
		if c.before != nil {
			c.before(c.runs.Add(1), &setup)
		}
		return setup
	})}
}

func workerFor(h explore.Hunt) *explore.Worker {
	return &explore.Worker{Scenarios: []*runner.Scenario{h.Scenario}, Workers: 1, Log: func(string, ...any) {}}
}

func dialed(t *testing.T, address string) *client {
	t.Helper()
	fleet, err := connectFleet(t.Context(), address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(fleet.Close)
	return fleet.(*client)
}

// checkRun takes part in a hunt. If note is "", its report must have none.
func checkRun(t *testing.T, fleet explore.Fleet, h explore.Hunt, want checkers.Verdict, note string) {
	t.Helper()
	report, err := fleet.Run(t.Context(), h, workerFor(h))
	if err != nil {
		t.Fatal(err)
	}
	if want == checkers.Violated && uint64(len(report.Failures)) != h.Seeds {
		t.Errorf("only %d runs of a broken world fail", len(report.Failures))
	}
	notes := strings.Join(report.Notes, "\n")
	if report.Verdict() != want || report.Runs != h.Seeds || !strings.Contains(notes, note) || note == "" && notes != "" {
		t.Errorf("%v after %d runs, with the notes %q; want %v and %q", report.Verdict(), report.Runs, notes, want, note)
	}
}

// beginWithRanges starts a hunt whose ranges have a given size.
func beginWithRanges(t *testing.T, c *client, h explore.Hunt, size uint64) *hunt {
	t.Helper()
	joined, err := c.join(t.Context(), &h)
	if err != nil {
		t.Fatal(err)
	}
	if err := joined.stream.Purge(t.Context()); err != nil {
		t.Fatal(err)
	}
	_, err = joined.agreedSize(t.Context(), size)
	if err := errors.Join(err, joined.begin(t.Context(), &h)); err != nil {
		t.Fatal(err)
	}
	return joined
}

func TestFinishedHuntDoesNotAnswerForANewOne(t *testing.T) {
	var world changingWorld
	fleet, h := embedded(t), world.hunt(4)
	checkRun(t, fleet, h, checkers.Holds, "")
	world.broken.Store(true)
	checkRun(t, fleet, h, checkers.Violated, "")
	world.broken.Store(false)
	checkRun(t, fleet, h, checkers.Holds, "")
}

func TestUnfinishedHuntIsResumedUnlessTheWorldHasChanged(t *testing.T) {
	for verdict, note := range map[checkers.Verdict]string{
		checkers.Holds: "resumed or joined late: the fleet had made 2 of its 4 runs", checkers.Violated: "started over",
	} {
		var world changingWorld
		c, h := embedded(t).(*client), world.hunt(4)
		joined := beginWithRanges(t, c, h, 2)
		half := joined.run(t.Context(), h.AsPart(), 0, 2, t.Logf)
		if err := joined.addResult(t.Context(), joined.subject("result", "seeds", "0"), half); err != nil {
			t.Fatal(err)
		}
		world.broken.Store(verdict == checkers.Violated)
		checkRun(t, c, h, verdict, note)
	}
}

func TestLateGuestCatchesUpWithItsHost(t *testing.T) {
	host, h := embedded(t), new(changingWorld).hunt(4)
	checkRun(t, host, h, checkers.Holds, "")
	guest := dialed(t, host.Address())
	checkRun(t, guest, h, checkers.Holds, "resumed")
	checkRun(t, guest, h, checkers.Holds, "")
}

func TestFailuresOutlastWhatEndsTheirRange(t *testing.T) {
	for _, end := range []string{"error", "context", "server"} {
		t.Run(end, func(t *testing.T) {
			var world changingWorld
			world.broken.Store(true)
			host, h := embedded(t), world.hunt(500)
			guest := dialed(t, host.Address())
			beginWithRanges(t, guest, h, h.Seeds)

			ctx, stop := context.WithCancel(t.Context())
			defer stop()
			ending := changingWorld{before: func(run int64, setup *runner.Setup) {
				switch {
				case run != 100:
				case end == "error":
					setup.Faults = "no such profile"
				case end == "context":
					stop()
				default:
					guest.connection.Close()
				}
			}}
			ending.broken.Store(true)
			h = ending.hunt(h.Seeds)
			report, err := guest.Run(ctx, h, workerFor(h))
			if report == nil || len(report.Failures) == 0 || uint64(len(report.Failures)) != report.Runs {
				t.Fatalf("%v; want a report with a failure for each run", err)
			}
			if strings.Contains(fmt.Sprint(err), "no such profile") != (end == "error") {
				t.Errorf("the error is %v", err)
			}
			if strings.Contains(fmt.Sprint(report.Notes), "is lost") != (end == "server") {
				t.Errorf("the notes are %q", report.Notes)
			}
		})
	}
}

func TestErrorThatShowsOnlyWhileRangesAreSizedIsStored(t *testing.T) {
	once := changingWorld{before: func(run int64, setup *runner.Setup) {
		if run == 2 { // the first only builds the world
			setup.Faults = "no such profile"
		}
	}}
	c, h := embedded(t).(*client), once.hunt(4)
	mustJoin(t, c, h)
	if _, err := c.Run(t.Context(), h, workerFor(h)); !strings.Contains(fmt.Sprint(err), "no such profile") {
		t.Errorf("the hunt ends with %v", err)
	}
}

// The host ends as soon as it has the result, and a guest must get that too.
func TestErrorOfAGuestReachesAllMembers(t *testing.T) {
	host, h := embedded(t), new(changingWorld).hunt(4)
	var members, joined sync.WaitGroup
	member := func(fleet explore.Fleet, h explore.Hunt, w *explore.Worker) {
		defer fleet.Close()
		if _, err := fleet.Run(t.Context(), h, w); !strings.Contains(fmt.Sprint(err), "no such profile") {
			t.Errorf("a member ends with %v", err)
		}
	}
	for _, fleet := range []explore.Fleet{host, dialed(t, host.Address())} {
		joined.Add(1)
		watched, done := h, sync.OnceFunc(joined.Done)
		watched.Progress = func(*explore.Report) { done() }
		members.Go(func() {
			defer done()
			member(fleet, watched, nil)
		})
	}
	joined.Wait()
	faulty := changingWorld{before: func(run int64, setup *runner.Setup) {
		if run > 1 { // the first only builds the world
			setup.Faults = "no such profile"
		}
	}}
	own := faulty.hunt(h.Seeds)
	member(dialed(t, host.Address()), own, workerFor(own))
	members.Wait()
}

func TestWorkerFollowsItsHostFromTestToTestAndEndsWithIt(t *testing.T) {
	first, h := embedded(t), new(changingWorld).hunt(4)
	guest := dialed(t, first.Address())
	parallel := dialed(t, "embedded://127.0.0.1:0")
	first.Close()
	parallel.Close()
	next := dialed(t, "embedded://127.0.0.1:0")
	if parallel.Address() != first.Address() || next.Address() != first.Address() {
		t.Fatal("the tests of one process have different addresses")
	}
	checkRun(t, guest, h, checkers.Holds, "")

	next.Close()
	guest.patience = 0
	if err := guest.Work(t.Context(), *workerFor(h)); err != nil {
		t.Errorf("after the end of its host: %v", err)
	}
	guest.host = ""
	if err := guest.Work(t.Context(), *workerFor(h)); !errors.Is(err, errServerLost) {
		t.Errorf("after the end of a permanent server: %v", err)
	}
}

func TestWorkerWithAnOldTokenEnds(t *testing.T) {
	host := embedded(t)
	guest := dialed(t, host.Address())
	host.Close()
	cache, err := cachedir.Dir()
	if err := errors.Join(err, os.Truncate(filepath.Join(cache, cachedir.Fleet, "token"), 0)); err != nil {
		t.Fatal(err)
	}
	dialed(t, "embedded://127.0.0.1:0")
	err = guest.Work(t.Context(), *workerFor(explore.Hunt{}))
	if !strings.Contains(fmt.Sprint(err), "current token") {
		t.Errorf("the worker ends with %v", err)
	}
}
