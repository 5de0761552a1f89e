package explore

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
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
	Repro *Repro

	Ran                      bool // the following fields are set
	Verdict                  checkers.Verdict
	SameTrace, SameViolation bool   // as in [Replay]
	Reason                   string // why the verdict is unknown
	Renewal                  string // as in [Replay]

	renewed *RunSpec // the run that stands for the repro; nil if that is not known
}

// OpenCorpus reads all files named *.repro.json in a directory.
func OpenCorpus(dir string, scenario *scenarios.Scenario) (*Corpus, error) {
	files, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	c := &Corpus{}
	for _, file := range files {
		if !strings.HasSuffix(strings.TrimSuffix(file.Name(), ".gz"), reproSuffix) {
			if strings.HasSuffix(file.Name(), ".json") {
				c.OtherFiles = append(c.OtherFiles, file.Name())
			}
			continue
		}
		path := filepath.Join(dir, file.Name())
		repro, err := OpenRepro(path)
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

// renew finds out for each repro which run stands for it today.
func (c *Corpus) renew(ctx context.Context, how Renew) error {
	for i := range c.Entries {
		e := &c.Entries[i]
		replay, err := e.Repro.Renew(ctx, how)
		if stuck := (*StuckError)(nil); errors.As(err, &stuck) || ctx.Err() != nil { // the hunt reports these
			continue
		}
		if err != nil {
			return fmt.Errorf("%s: %w", e.Path, err)
		}
		e.renewed, e.Renewal = new(SpecOf(e.Repro.Scenario, replay.Result.Config)), replay.Renewal
		e.Reason = replay.Result.Reason
	}
	return nil
}

// config returns the run that stands for the repro.
func (e *CorpusEntry) config() scenarios.Config {
	if e.renewed != nil {
		return e.renewed.Config()
	}
	return e.Repro.Config()
}

// Doubt returns why repros that have run say nothing about their failures, or "".
func (c *Corpus) Doubt() string {
	var paths []string
	for _, e := range c.Entries {
		if e.Ran && e.Verdict == checkers.Unknown {
			paths = append(paths, e.Path)
		}
	}
	if len(paths) == 0 {
		return ""
	}
	return "saved failures were neither reproduced nor found to be fixed:" + list("", paths)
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

// replay is the strategy that runs a corpus.
type replay struct {
	corpus  *Corpus
	started bool
	next    int // index of the entry whose outcome comes next
}

func newReplay(h *Hunt) (search, error) {
	if h.Corpus == nil {
		return nil, errors.New("strategy replay needs the repro files of a corpus: want --corpus DIRECTORY")
	}
	return &replay{corpus: h.Corpus}, nil
}

func (r *replay) generation() iter.Seq[scenarios.Config] {
	if r.started {
		return nil
	}
	r.started = true
	return func(yield func(scenarios.Config) bool) {
		for _, e := range r.corpus.Entries {
			if !yield(e.config()) {
				return
			}
		}
	}
}

func (r *replay) learn(o *outcome) {
	e := &r.corpus.Entries[r.next]
	r.next++
	e.Ran, e.Verdict = true, o.Verdict
	if e.Reason != "" && e.Verdict == checkers.Holds {
		e.Verdict = checkers.Unknown
	}
	e.SameTrace, e.SameViolation = o.Hash == e.Repro.TraceHash, e.Repro.matches(e.Verdict, o.violations)
}

func (r *replay) conclude(report *Report) { report.Doubt(r.corpus.Doubt()) }

func (r *replay) figures() []Figure {
	return []Figure{{"repros", uint64(len(r.corpus.Entries))}, {"still show their violation", uint64(r.corpus.StillFailing())}}
}
