package explore_test

import (
	"bytes"
	"context"
	"io"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/sim"
	"seedbed.example/storage"
)

// counter returns a scenario whose server counts requests in a file, with a function that stores the count.
func counter(store func(d storage.Disk, count []byte) error, change func(*runner.Setup)) *runner.Scenario {
	return runner.New("counter", func(w *sim.World) runner.Setup {
		server := w.Serve("server", func(p *sim.Process) {
			count := []byte{0}
			if file, err := p.Disk().Open("count"); err == nil {
				if _, err := file.ReadAt(count, 0); err != nil && err != io.EOF {
					p.Halt(err)
				}
			}
			for {
				from, _, _ := p.Receive(sim.MaxTime)
				count[0]++
				if err := store(p.Disk(), count); err != nil {
					p.Halt(err)
				}
				p.Send(from, count[0])
			}
		})
		w.Go("client", func(p *sim.Process) {
			last := byte(0)
			for range 6 {
				p.Sleep(200 * time.Millisecond)
				if m, err := p.Call(server, "next", 100*time.Millisecond); err == nil {
					p.Always("the count grows", m.(byte) > last)
					last = m.(byte)
				}
			}
		})
		setup := runner.Setup{Span: 2 * time.Second}
		if change != nil {
			change(&setup)
		}
		return setup
	})
}

func replace(d storage.Disk, count []byte) error {
	_, err := storage.ReplaceFile(d, "count", count)
	return err
}

// overwrite makes an empty file durable before the new count.
func overwrite(d storage.Disk, count []byte) error {
	file, err := d.Create("count")
	if err == nil {
		err = file.Sync()
	}
	if err != nil {
		return err
	}
	return replace(d, count)
}

func sweepOf(s *runner.Scenario) explore.Hunt { return explore.Hunt{Scenario: s, Strategy: "sweep"} }

func TestSweepEndsWhenAllPlacesWereTried(t *testing.T) {
	// The request, the five operations of ReplaceFile, and the reply.
	whole := run(t, sweepOf(counter(replace, nil)))
	if whole.Verdict() != checkers.Holds || whole.Sweep.String() != "all 7 places were tried" ||
		whole.Runs != whole.Sweep.Runs || whole.Wanted != whole.Runs {
		t.Fatalf("%s (%s) after %d runs: %+v", whole.Verdict(), whole.Reason(), whole.Runs, *whole.Sweep)
	}
	for kind := range strings.FieldsSeq("crash powerloss syncfailure diskfull loss duplicate delay pause") {
		if whole.Injected[kind] == 0 {
			t.Errorf("no %s fault", kind)
		}
	}
	h := sweepOf(counter(replace, nil))
	h.Seeds = whole.Runs - 1
	if got := run(t, h).Sweep.String(); got != "6 of 7 places were tried" {
		t.Errorf("without the last run: %s", got)
	}
	h.Seeds, h.Depth = 0, 1
	if got := run(t, h); 2*(got.Runs-1) != whole.Runs-1 {
		t.Errorf("%d runs with one pass, and %d with two", got.Runs, whole.Runs)
	}
}

func TestFailureOfASweepIsShrunkAndReplayed(t *testing.T) {
	scenario := counter(overwrite, nil)
	report := run(t, sweepOf(scenario))
	if len(report.Failures) != 1 || report.Sweep.Tried == report.Sweep.Places {
		t.Fatalf("%d failures, and %v", len(report.Failures), report.Sweep)
	}
	shrunk, err := shrinker.Shrink{Scenario: scenario, Runs: 100}.Run(t.Context(), report.Failures[0].Config())
	if err != nil || shrunk.After.Choices >= shrunk.Before.Choices || shrunk.Late {
		t.Fatalf("%+v, %v", shrunk, err)
	}
	path, err := store.NewRepro(shrunk.Result).Save(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	repro, err := store.OpenRepro(path)
	if err != nil {
		t.Fatal(err)
	}
	if again, err := executor.Run(t.Context(), scenario, repro.Config()); err != nil || again.Hash != shrunk.Result.Hash {
		t.Errorf("the replay is another run: %v", err)
	}
}

func TestSweepTearsAWriteInSeveralWays(t *testing.T) {
	left := make(map[string]bool)
	scenario := runner.New("tears", func(w *sim.World) runner.Setup {
		w.Serve("server", func(p *sim.Process) {
			if file, err := p.Disk().Open("data"); err == nil {
				data, _ := storage.ReadAll(file)
				left[string(data)] = true
			} else if file, err := storage.ReplaceFile(p.Disk(), "data", nil); err == nil {
				file.Write(bytes.Repeat([]byte("x"), 4*storage.SectorSize))
			}
		})
		return runner.Setup{Faults: "crash", Span: time.Second}
	})
	h := sweepOf(scenario)
	h.Workers = 1
	if run(t, h); len(left) < 4 { // with one outcome of each power loss, there are these two and the empty file
		t.Errorf("the crashes leave only %d different files", len(left))
	}
}

func TestSweepHasOnlyTheFaultsThatTheSetupAllows(t *testing.T) {
	for name, change := range map[string]func(*runner.Setup){
		"profile": func(s *runner.Setup) { s.Faults = "network" },
		"without": func(s *runner.Setup) { s.Without = []string{"crash", "syncfailure", "diskfull"} },
	} {
		report := run(t, sweepOf(counter(overwrite, change)))
		if report.Verdict() != checkers.Holds || report.Injected["crash"] > 0 || report.Sweep.Places != 2 {
			t.Errorf("%s: %s, %v, %v", name, report.Verdict(), report.Sweep, report.Injected)
		}
	}
}

func TestSweepWithAPlanComesToThePlacesOfRecovery(t *testing.T) {
	h := sweepOf(counter(replace, nil))
	crash := faults.Crash{Nodes: []sim.NodeID{1}}
	h.Config.Plan = faults.Plan{{At: 500 * time.Millisecond, For: time.Millisecond, Fault: crash}}
	if report := run(t, h); report.Verdict() != checkers.Holds || report.Sweep.String() != "all 8 places were tried" {
		t.Errorf("%s (%s), and %v: want the read too", report.Verdict(), report.Reason(), report.Sweep)
	}
}

func TestSweepThatTestsLessThanItSaysIsUnknown(t *testing.T) {
	var calls atomic.Int32
	once := func(d storage.Disk, count []byte) error {
		if calls.Add(1) == 1 {
			return d.SyncDir() // only the first run comes here
		}
		return nil
	}
	for want, scenario := range map[string]*runner.Scenario{
		"found no place":            counter(replace, func(s *runner.Setup) { s.Faults = "calm" }),
		"did not come to the place": counter(once, func(s *runner.Setup) { s.Without = []string{"crash"} }),
	} {
		report := run(t, sweepOf(scenario))
		if report.Verdict() != checkers.Unknown || !strings.Contains(report.Reason(), want) ||
			strings.HasPrefix(report.Sweep.String(), "all") {
			t.Errorf("%s (%s), and %v: want %q", report.Verdict(), report.Reason(), report.Sweep, want)
		}
	}
}

func TestShrinkSaysThatItsTimeRanOut(t *testing.T) {
	scenario := counter(overwrite, nil)
	failure := run(t, sweepOf(scenario)).Failures[0]
	ctx, stop := context.WithDeadline(t.Context(), time.Time{})
	defer stop()
	if shrunk, err := (shrinker.Shrink{Scenario: scenario}).Run(ctx, failure.Config()); err != nil || !shrunk.Late {
		t.Errorf("%+v, %v", shrunk, err)
	}
}
