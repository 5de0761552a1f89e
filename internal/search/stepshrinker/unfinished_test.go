package stepshrinker_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/stepshrinker"
	"seedbed.example/internal/search/store"
)

func TestFileSaysWhetherItsListIsUnfinished(t *testing.T) {
	s := election{period: 100 * time.Millisecond}.scenario()
	var failed *runner.Result
	for seed := uint64(0); failed == nil || failed.Verdict != checkers.Violated; seed++ {
		var err error
		failed, err = s.Run(t.Context(), runner.Config{Seed: seed})
		if err != nil || seed == 1000 {
			t.Fatalf("no seed fails, with the error %v", err)
		}
	}

	for name, test := range map[string]struct {
		haste, runs int // after so many runs that fail, the shrink is interrupted; 0 for never
		want        bool
	}{
		"whole":                 {want: false},
		"interrupted":           {runs: 3, want: true},
		"hasty with enough":     {haste: 2, want: false},
		"hasty with too little": {haste: 3000, want: true},
	} {
		ctx, interrupt := context.WithCancel(t.Context())
		defer interrupt()
		runs := 0
		fails := func(r *runner.Result) bool {
			if r.Verdict != checkers.Violated {
				return false
			}
			runs++
			if runs == test.runs {
				interrupt()
			}
			return true
		}
		listed, err := stepshrinker.Shrink{Executor: executor.Executor{Scenario: s}, Fails: fails, Haste: test.haste}.From(ctx, failed)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}

		var file strings.Builder
		if err := store.NewRepro(listed).WriteJSON(&file); err != nil {
			t.Fatal(err)
		}
		repro, err := store.ReadRepro(strings.NewReader(file.String()))
		if err != nil || repro.Reported().Steps.Unfinished != test.want {
			t.Errorf("%s: got %v, want unfinished to be %v:\n%s", name, err, test.want, &file)
		}
	}
}
