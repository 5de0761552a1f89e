// Package whatif answers the page of the playground on which one changes a saved run of nodes, and sees what their code
// then does. It runs in the process that has that code, which is usually a Go test.
//
// The page has the saved run and a list of edits. Each edit refers to events of the run that the earlier ones give.
package whatif

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/report/runpage"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/judge"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
)

// A Session is the work on one saved run. It is not safe for concurrent use.
type Session struct {
	scenario *runner.Scenario
	pathOf   func(*store.Repro) string

	edits []edit     // of the last request
	runs  []*variant // the saved run, and that after each of those edits
}

// A variant is a recorded run, with what has come of the edit that has made it.
type variant struct {
	*runner.Result
	deed deed

	// unreached has the crashes, restarts and operations that an earlier run had, and that this one has prevented or has
	// not reached. After a further change they may be possible again.
	unreached []steplist.Step

	faults []fault // that the page offers; nil until they are known
}

// New returns the session for a recorded run. PathOf returns the file in which a changed run is saved.
func New(s *runner.Scenario, r *runner.Result, pathOf func(*store.Repro) string) (*Session, error) {
	if !r.Inventory().IsEmpty() {
		return nil, errors.New("the run has machines, programs or a database, but only one of nodes can be changed: " +
			"seedbed view shows it")
	}
	saved := &variant{Result: r}
	if r.Config.Steps != nil {
		saved.unreached = unreachedOf(r.Config.Steps.Steps, r)
	}
	return &Session{scenario: s, pathOf: pathOf, runs: []*variant{saved}}, nil
}

// Open returns the session for the run that the report of a saved failure tells. Replayed is the result of its exact replay.
func Open(ctx context.Context, s *runner.Scenario, repro *store.Repro, replayed *runner.Result, pathOf func(*store.Repro) string) (*Session, error) {
	if replayed.Verdict != checkers.Violated {
		replayed.Config = repro.Reported()
	}
	run, err := triage.Record(ctx, s, replayed)
	if err != nil {
		return nil, err
	}
	return New(s, run, pathOf)
}

type request struct {
	Edits []edit `json:"edits"`
	Save  bool   `json:"save"`
}

// An answer has the run of a request, or an error. Its type in the scripts is Answer, in revision.js.
type answer struct {
	Error string          `json:"error,omitempty"`
	Page  json.RawMessage `json:"page,omitempty"`
	Deeds []deed          `json:"deeds"` // one for each edit
	Saved string          `json:"saved,omitempty"`

	NotTested []string `json:"notTested,omitempty"` // what the Setup requests, and a run that holds has not used

	Faults   []fault  `json:"faults"`   // that can be removed
	Messages []uint64 `json:"messages"` // the sendings of those that can be delivered and dropped
	Listed   bool     `json:"listed"`   // the run has a list of steps; otherwise only its faults can be changed
}

// Answer answers a request in JSON, on one line.
func (s *Session) Answer(ctx context.Context, text []byte) []byte {
	a, err := s.answer(ctx, text)
	if err != nil {
		return Refusal(err)
	}
	return a.encode()
}

// Refusal returns the answer that has only an error.
func Refusal(err error) []byte { return (&answer{Error: err.Error()}).encode() }

func (a *answer) encode() []byte {
	text, err := json.Marshal(a)
	if err != nil {
		panic(err) // texts and numbers only
	}
	return redact.JSON(text, "orders") // that is a page with scripts, whose texts are without secrets already
}

func (s *Session) answer(ctx context.Context, text []byte) (*answer, error) {
	var r request
	if err := json.Unmarshal(text, &r); err != nil {
		return nil, err
	}
	if err := s.apply(ctx, r.Edits); err != nil {
		return nil, err
	}
	last := len(s.runs) - 1
	run := s.runs[last].Result
	neighbors := triage.Neighbors(ctx, s.scenario, run)
	s.findFaults(ctx, last, neighbors)
	data, err := runpage.Data(ctx, triage.Page(s.scenario, run, neighbors...))
	if err != nil {
		return nil, err
	}

	a := &answer{Page: data, Deeds: []deed{}, Faults: s.runs[last].faults, Messages: []uint64{}}
	for _, v := range s.runs[1:] {
		a.Deeds = append(a.Deeds, v.deed)
	}
	if run.Verdict == checkers.Holds {
		a.NotTested = judge.FactsOf(run).Unused()
	}
	if run.Config.Steps != nil {
		w := run.World
		a.Listed = true
		a.Messages = slices.AppendSeq(a.Messages, maps.Keys(conduct.Of(w).Account().Deliveries))
		slices.Sort(a.Messages)
	}
	if r.Save {
		a.Saved, err = s.save(ctx, run)
	}
	return a, err
}

// apply makes the runs of those edits that the last request did not have.
func (s *Session) apply(ctx context.Context, edits []edit) error {
	const mostEdits = 500
	if len(edits) > mostEdits {
		return fmt.Errorf("%d changes: want at most %d", len(edits), mostEdits)
	}
	same := 0
	for same < min(len(edits), len(s.edits)) && edits[same] == s.edits[same] {
		same++
	}
	s.edits, s.runs = s.edits[:same], s.runs[:same+1]
	for i, e := range edits[same:] {
		next, err := s.change(ctx, e)
		if err != nil {
			return fmt.Errorf("change %d: %w", same+i+1, err)
		}
		s.edits, s.runs = append(s.edits, e), append(s.runs, next)
	}
	return nil
}

// save writes a run to a repro file, with only the steps that it has taken.
func (s *Session) save(ctx context.Context, r *runner.Result) (path string, err error) {
	if r.Verdict == checkers.Unknown {
		return "", errors.New("the run has no verdict, so it would test nothing: " + r.Reason)
	}
	config := r.Config
	config.Record = false
	if config.Steps != nil {
		config.Steps = config.Steps.With(steplist.StepsOf(conduct.Of(r.World).Taken()))
	}
	short, err := executor.Run(ctx, s.scenario, config)
	if err != nil || short.Hash != r.Hash { // a skipped step has let time pass
		short = r
	}
	alone := *short
	alone.Pair(&alone) // the saved run may have a partner
	return triage.Save(&alone, s.pathOf)
}
