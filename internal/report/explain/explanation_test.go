package explain_test

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/bundled"
)

var rewrite = flag.Bool("rewrite", false, "write the explanations in testdata again")

// repros has a failing run of each planted mistake.
const repros = "../../search/explore/testdata/repros"

func replay(t *testing.T, mistake string) *runner.Result {
	t.Helper()
	repro, err := store.OpenRepro(filepath.Join(repros, mistake+".repro.json"))
	if err != nil {
		t.Fatal(err)
	}
	scenario, err := bundled.Find(repro.Scenario)
	if err != nil {
		t.Fatal(err)
	}
	replay, err := replayer.Exact(t.Context(), repro, scenario, true)
	if err != nil {
		t.Fatal(err)
	}
	if !replay.SameViolation {
		t.Fatalf("the repro shows %v", replay.Result.Violations)
	}
	return replay.Result
}

// The files in testdata together have every kind of line.
func TestExplanationsInTestdata(t *testing.T) {
	paths, err := filepath.Glob("testdata/*.txt")
	if err != nil || len(paths) < 10 {
		t.Fatalf("%d files, %v", len(paths), err)
	}
	for _, path := range paths {
		mistake := strings.TrimSuffix(filepath.Base(path), ".txt")
		t.Run(mistake, func(t *testing.T) {
			t.Parallel()
			got := explain.Run(replay(t, mistake)).String()
			if *rewrite {
				if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			want, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(string(want), got); diff != "" {
				t.Errorf("(-want +got; if the change is intended, run this test with -rewrite):\n%s", diff)
			}
		})
	}
}

// checkLines checks that an explanation is bounded, numbered and in the order of time.
func checkLines(t *testing.T, e *explain.Explanation) {
	t.Helper()
	steps := 0
	for _, l := range e.Lines {
		if l.Step > 0 && l.Step != steps+1 {
			t.Errorf("step %d comes after step %d", l.Step, steps)
		}
		steps = max(steps, l.Step)
	}
	if steps > 300 {
		t.Errorf("%d steps, want at most 300", steps)
	}
	for i := 1; i < len(e.Lines); i++ {
		if e.Lines[i].At < e.Lines[i-1].At {
			t.Errorf("%v comes after %v", e.Lines[i], e.Lines[i-1])
		}
	}
}

// namesFault reports whether the text names a fault of the plan that began before
// the violation, if there is one.
func namesFault(text string, r *runner.Result, violatedAt time.Duration) bool {
	begun := false
	for _, e := range r.Plan {
		if e.At >= violatedAt {
			continue
		}
		begun = true
		words := explain.Named(r, e.Fault)
		switch e.Fault.(type) {
		case faults.Crash, faults.Point:
			words = " crash"
		case faults.Pause:
			words = "is paused"
		}
		if strings.Contains(text, words) {
			return true
		}
	}
	return !begun
}

func TestSameRunHasSameExplanation(t *testing.T) {
	first := fmt.Sprint(explain.Run(replay(t, "raft.commitOldTerm")))
	if second := fmt.Sprint(explain.Run(replay(t, "raft.commitOldTerm"))); second != first {
		t.Errorf("(-first +second):\n%s", cmp.Diff(first, second))
	}
}
