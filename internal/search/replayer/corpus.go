package replayer

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/internal/search/store"
)

// A Corpus is the repro files of one scenario in a directory. The strategy
// replay runs them.
type Corpus struct {
	Entries        []CorpusEntry // sorted by file name
	OtherScenarios int           // number of repros of other scenarios in the directory
	OtherFiles     []string      // JSON files that are not named like repros
}

// A CorpusEntry is a repro and the result of its replay.
type CorpusEntry struct {
	Path  string
	Repro *store.Repro

	Ran                      bool // the following fields are set
	Verdict                  checkers.Verdict
	SameTrace, SameViolation bool   // as in [Replay]
	Reason                   string // why the verdict is unknown
	Renewal                  string // as in [Replay]
	Conclusion               string // [Replay.Conclusion], if the failure is gone
	Summary                  string // [Replay.Summary]

	renewed *runspec.RunSpec // the run that stands for the repro; nil if that is not known
	verdict checkers.Verdict // of the replay that has found that run
	summary string           // likewise
}

// OpenCorpus reads all files named *.repro.json in a directory.
func OpenCorpus(dir string, scenario *runner.Scenario) (*Corpus, error) {
	files, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	c := &Corpus{}
	for _, file := range files {
		if !strings.HasSuffix(strings.TrimSuffix(file.Name(), ".gz"), store.ReproSuffix) {
			if strings.HasSuffix(file.Name(), ".json") {
				c.OtherFiles = append(c.OtherFiles, file.Name())
			}
			continue
		}
		path := filepath.Join(dir, file.Name())
		repro, err := store.OpenRepro(path)
		switch {
		case err != nil:
			return nil, err
		case repro.Scenario != scenario.ID:
			c.OtherScenarios++
		default:
			c.Entries = append(c.Entries, CorpusEntry{Path: path, Repro: repro})
		}
	}
	return c, nil
}

// Renew finds out for each repro which run stands for it today.
func (c *Corpus) Renew(ctx context.Context, how Options) error {
	for i := range c.Entries {
		e := &c.Entries[i]
		replay, err := Renew(ctx, e.Repro, how)
		if stuck := (*executor.StuckError)(nil); errors.As(err, &stuck) || ctx.Err() != nil { // the hunt reports these
			continue
		}
		if err != nil {
			return fmt.Errorf("%s: %w", e.Path, err)
		}
		e.renewed, e.Renewal = new(runspec.Of(e.Repro.Scenario, replay.Result.Config)), replay.Renewal
		e.verdict, e.summary = replay.Result.Verdict, replay.Summary(e.Repro)
		e.Reason = replay.Result.Reason
		if replay.Passes() {
			e.Conclusion = replay.Conclusion()
		}
	}
	return nil
}

// Config returns the run that stands for the repro.
func (e *CorpusEntry) Config() runner.Config {
	if e.renewed != nil {
		return e.renewed.Config()
	}
	return e.Repro.Config()
}

// SetOutcome records the outcome of that run.
func (e *CorpusEntry) SetOutcome(o *executor.Outcome) {
	e.Ran, e.Verdict = true, o.Verdict
	if e.Reason != "" && e.Verdict == checkers.Holds { // the renewal has found that this says nothing
		e.Verdict = checkers.Unknown
	}
	e.SameTrace = o.Hash == e.Repro.TraceHash
	e.SameViolation = savedRun{e.Repro}.matches(e.Verdict, o.Violations)
	e.Summary = e.summary
	if e.Verdict != e.verdict { // the replay was stuck, or the code is not deterministic
		e.Summary = fmt.Sprintf("has the verdict %v", e.Verdict)
	}
}

// Doubt returns why repros that have run say nothing about their failures, if some do.
func (c *Corpus) Doubt() reason.Reason {
	var paths []string
	for _, e := range c.Entries {
		if e.Ran && e.Verdict == checkers.Unknown {
			paths = append(paths, e.Path)
		}
	}
	if len(paths) == 0 {
		return reason.Reason{}
	}
	return reason.New(reason.Stale, "saved failures can no longer be run:"+prose.List("", paths))
}

// StillFailing returns the number of repros that still show their violation.
func (c *Corpus) StillFailing() int {
	failing := 0
	for _, e := range c.Entries {
		if e.Ran && e.SameViolation && e.Repro.Violation != nil {
			failing++
		}
	}
	return failing
}
