package bundled_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// calm returns the parameters of a run without faults and with this number of operations.
func calm(operations int) map[string]string {
	return map[string]string{"faults": "calm", "operations": fmt.Sprint(operations)}
}

// Ten times the operations take about ten times the events, and write about ten times the
// bytes to the disks. Twice as much is allowed, because logs are compacted when they have
// doubled. Servers also take the rare code paths that they offer.
func TestWorkGrowsLinearlyWithOperations(t *testing.T) {
	for _, s := range bundled.All() {
		t.Run(s.ID, func(t *testing.T) {
			t.Parallel()
			events, written := work(t, s, 200)
			moreEvents, moreWritten := work(t, s, 2000)
			if moreEvents > 20*events || moreWritten > 20*written {
				t.Errorf("200 operations took %d events and wrote %d bytes, 2000 took %d and wrote %d", events, written, moreEvents, moreWritten)
			}
		})
	}
}

// work returns the number of events in a run, and of bytes that servers have written.
func work(t *testing.T, s *runner.Scenario, operations int) (events uint64, written int) {
	observed := *s
	observed.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
		setup := s.Build(w, values, mistake)
		for _, name := range setup.Alternatives {
			w.Buggify(name, 10*choice.Percent)
		}
		for _, id := range w.Servers() {
			w.Disk(id).Observe(func(op, _ string, bytes int, _ error) {
				if op == "write" {
					written += bytes
				}
			})
		}
		return setup
	}
	result := runScenario(t, &observed, runner.Config{Parameters: calm(operations)})
	if result.Verdict != checkers.Holds {
		t.Fatalf("%d operations: %v, %v", operations, result.Verdict, result.Violations)
	}
	return result.Counts.Events, written
}

// Long runs replace their lists, and archive removed tags. Mistakes are found there too.
func TestLongRunsFindMistakes(t *testing.T) {
	for _, planted := range []string{"transaction.readNotLocked", "crdt.removeUnseen"} {
		id, _, _ := strings.Cut(planted, ".")
		s, err := bundled.Find(id)
		if err != nil {
			t.Fatal(err)
		}
		result := runScenario(t, s, runner.Config{Seed: 1, Mistake: planted, Parameters: calm(2500)})
		if result.Verdict != checkers.Violated {
			t.Errorf("%s: %v", planted, result.Verdict)
		}
	}
}

// BenchmarkOperations measures runs of two sizes, checks included. The time per operation
// should be the same.
func BenchmarkOperations(b *testing.B) {
	for _, s := range bundled.All() {
		for _, operations := range []int{500, 5000} {
			b.Run(fmt.Sprintf("%s/%d", s.ID, operations), func(b *testing.B) {
				for b.Loop() {
					runScenario(b, s, runner.Config{Parameters: calm(operations)})
				}
				b.ReportMetric(float64(b.Elapsed()/time.Duration(b.N*operations)), "ns/operation")
			})
		}
	}
}
