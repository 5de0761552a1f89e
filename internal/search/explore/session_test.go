package explore_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/store"
	"seedbed.example/sim"
)

// runSession opens the session in dir and runs the hunt with the scenario coin.
func runSession(t *testing.T, dir string, h explore.Hunt, ctx context.Context) (*explore.Report, error) {
	t.Helper()
	h.Scenario = coin(nil)
	session, err := explore.OpenSession(dir, &h)
	if err != nil {
		return nil, err
	}
	return session.Run(ctx, h)
}

// normalized returns the failures without what may differ between a single hunt
// and a resumed one.
func normalized(r *explore.Report) []store.Failure {
	for i := range r.Failures {
		r.Failures[i].Parameters = nil           // nil or empty
		r.Failures[i].Violations[0].Message = "" // kept for the first failures of each hunt only
	}
	return r.Failures
}

func TestSessionRefusesADifferentHunt(t *testing.T) {
	dir := t.TempDir()
	if _, err := runSession(t, dir, explore.Hunt{Seeds: 10}, t.Context()); err != nil {
		t.Fatal(err)
	}
	for want, h := range map[string]explore.Hunt{
		"mistake is none in the file, and coin.spin now": {Seeds: 10, Config: runner.Config{Mistake: "coin.spin"}},
		"from is 0 in the file, and 5 now":               {Seeds: 10, From: 5},
		"with strategy guided cannot be resumed":         {Seeds: 10, Strategy: "guided"},
	} {
		if _, err := runSession(t, dir, h, t.Context()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error is %v, want %q", err, want)
		}
	}
	if r, err := runSession(t, dir, explore.Hunt{Seeds: 25}, t.Context()); err != nil || r.Runs != 15 {
		t.Errorf("with more seeds: %v, %+v", err, r)
	}
}

func TestSessionErrorsNameTheFileAndLine(t *testing.T) {
	const hunt = `{"seedbed-hunt":1,"scenario":"coin","from":0}`
	for name, test := range map[string]struct{ hunt, results, want string }{
		"no JSON":                   {hunt, "{\"runs\":3}\nnonsense\n", "results.jsonl: line 2: "},
		"nothing known":             {hunt, "{}\n", "results.jsonl: line 1: want a \"failure\""},
		"failure of words":          {hunt, `{"failure":"no"}` + "\n", "results.jsonl: line 1: "},
		"another hunt.json":         {`{"name":"x"}`, "", "hunt.json: line 1: "},
		"a newer version":           {`{"seedbed-hunt":9,"scenario":7,"more":0}`, "", "version 9 is too new"},
		"another program's results": {"", "12 of 30", "hunt.json does not: choose another directory"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			for file, text := range map[string]string{"hunt.json": test.hunt, "results.jsonl": test.results} {
				if text == "" {
					continue
				}
				path := filepath.Join(dir, file)
				if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
					t.Fatal(err)
				}
				defer func() {
					if left, err := os.ReadFile(path); err != nil || string(left) != text {
						t.Errorf("%s has changed to %q, %v", file, left, err)
					}
				}()
			}
			if _, err := runSession(t, dir, explore.Hunt{Seeds: 10}, t.Context()); err == nil || !strings.Contains(err.Error(), test.want) {
				t.Errorf("the error is %v, want %q", err, test.want)
			}
		})
	}
}

// A full disk that has ended a hunt may still be full when it is opened again.
func TestOpeningASessionWritesNothing(t *testing.T) {
	dir := t.TempDir()
	h := explore.Hunt{Scenario: coin(nil), Seeds: 10}
	if _, err := runSession(t, dir, h, t.Context()); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(dir, "results.jsonl")
	complete, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for _, incomplete := range []string{"", `{"unkn`, `{"unknown":10}` + "\n", `{"unknown":10}` + "\n" + `{"runs"`} {
		if err := os.WriteFile(path, append(slices.Clip(complete), incomplete...), 0o644); err != nil {
			t.Fatal(err)
		}
		session, err := explore.OpenSession(dir, &h)
		if err != nil {
			t.Fatal(err)
		}
		if err := session.Close(); err != nil {
			t.Fatal(err)
		}
		if left, err := os.ReadFile(path); err != nil || !slices.Equal(left, complete) || session.Runs != 10 || len(session.Unknown) > 0 {
			t.Errorf("after %q: %d runs, unknown %v, file %q, %v; want %q", incomplete, session.Runs, session.Unknown, left, err, complete)
		}
	}
}

func TestSessionDirectoryIsLocked(t *testing.T) {
	dir := t.TempDir()
	h := explore.Hunt{Scenario: coin(nil), Seeds: 1}
	first, err := explore.OpenSession(dir, &h)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := explore.OpenSession(dir, &h); err == nil || !strings.Contains(err.Error(), "in use by another hunt") {
		t.Errorf("the second session: error %v, want in use by another hunt", err)
	}
	if err := first.Close(); err != nil {
		t.Fatal(err)
	}
	again, err := explore.OpenSession(dir, &h)
	if err != nil {
		t.Fatalf("after the first session was closed: %v", err)
	}
	again.Close()
}

func TestResumedHuntRemembersWhatItHasIgnored(t *testing.T) {
	dir := t.TempDir()
	hunt := func(ignore string, seeds uint64) (*explore.Report, error) {
		h := explore.Hunt{Seeds: seeds}
		if ignore != "" {
			h.Ignore = regexp.MustCompile(ignore)
		}
		return runSession(t, dir, h, t.Context())
	}
	if _, err := hunt("other", 1); err != nil {
		t.Fatal(err)
	}
	first, err := hunt("heads", 1000) // nothing was ignored so far, so the pattern can change
	if err != nil || first.Ignored == 0 {
		t.Fatalf("%v, %+v", err, first)
	}
	for _, ignore := range []string{"", "other"} {
		if _, err := hunt(ignore, 1000); err == nil || !strings.Contains(err.Error(), `--ignore "heads" has hidden`) {
			t.Errorf("pattern %q: the error is %v", ignore, err)
		}
	}
	if again, err := hunt("heads|other", 1000); err != nil || again.IgnoredRuns() != first.Ignored {
		t.Errorf("with a longer pattern: %v, %+v", err, again)
	}
}

func TestRunsOfAnotherProgramDoNotHold(t *testing.T) {
	dir := t.TempDir()
	if _, err := runSession(t, dir, explore.Hunt{Seeds: 5}, t.Context()); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(dir, "results.jsonl")
	text, err := os.ReadFile(path)
	if err == nil {
		err = os.WriteFile(path, []byte(strings.ReplaceAll(string(text), `"program":"`, `"program":"other`)), 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
	r, err := runSession(t, dir, explore.Hunt{Seeds: 8}, t.Context())
	if err != nil || !strings.Contains(r.Reason(), "another build of this program made 5 of the 8 runs") {
		t.Errorf("%v, %+v", err, r)
	}
}

// Version 1 does not say that its hunt has ignored failures.
func TestRunsOfVersion1DoNotHoldUnseen(t *testing.T) {
	for _, runs := range []uint64{1, 1000} {
		dir := t.TempDir()
		err := errors.Join(
			os.WriteFile(filepath.Join(dir, "hunt.json"), []byte(`{"seedbed-hunt":1,"scenario":"coin","from":0}`),
				0o644),
			os.WriteFile(filepath.Join(dir, "results.jsonl"), fmt.Appendf(nil, "{\"runs\":%d}\n", runs), 0o644))
		if err != nil {
			t.Fatal(err)
		}
		for range 2 {
			if r, err := runSession(t, dir, explore.Hunt{Seeds: runs}, t.Context()); err != nil || r.Verdict() != checkers.Unknown {
				t.Errorf("%d runs: %v, %+v; want unknown", runs, err, r)
			}
		}
	}
}

func TestOlderHuntKeepsItsResultsAndGoesOnWithTodaysSearch(t *testing.T) {
	const results = `{"failure":{"scenario":"counter","seed":0,"searchVersion":2,"afterRuns":1,"violations":[{"checker":"old"}]}}
{"runs":4,"program":"other"}
`
	h := explore.Hunt{Scenario: counter(replace, nil), Config: runner.Config{Mixed: true}, From: 4, Seeds: 6}
	want := run(t, h).Digest
	h.From, h.Seeds = 0, 10
	for _, header := range []string{`2`, `3,"mixed":true`, `5,"mixed":true,"searchVersion":2`, `7,"mixed":true`} {
		dir := t.TempDir()
		hunt := fmt.Sprintf(`{"seedbed-hunt":%s,"scenario":"counter","from":0}`, header)
		for name, text := range map[string]string{"hunt.json": hunt, "results.jsonl": results} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		session, err := explore.OpenSession(dir, &h)
		if err != nil {
			t.Fatal(err)
		}
		got, err := session.Run(t.Context(), h)
		if err != nil || got.Digest != want || got.Earlier != 4 || len(got.Failures) != 1 {
			t.Errorf("%s: %v, %+v", hunt, err, got)
		}
	}
}

func TestResumedHuntNoticesAnotherWorld(t *testing.T) {
	dir := t.TempDir()
	for i, pause := range []time.Duration{time.Second, time.Second, 2 * time.Second} { // as if read from a file
		h := explore.Hunt{Seeds: 3, Scenario: runner.New("sleeper", func(w *sim.World) runner.Setup {
			w.Go("client", func(p *sim.Process) { p.Sleep(pause) })
			return runner.Setup{Faults: "calm"}
		})}
		session, err := explore.OpenSession(dir, &h)
		if err != nil {
			t.Fatal(err)
		}
		r, err := session.Run(t.Context(), h)
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(r.Reason(), "another build") != (i == 2) {
			t.Errorf("hunt %d is %v: %s", i, r.Verdict(), r.Reason())
		}
	}
}
