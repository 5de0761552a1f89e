// Package playground answers the page of the playground: it runs, searches and shrinks experiments in the browser.
package playground

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/internal/report/page"
	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// version is that of the format of an experiment, which the address of the page stores.
const version = 1

// An Experiment is a run as the page describes it, with the names of a repro file.
type Experiment struct {
	Version    int               `json:"seedbed-playground,omitzero"` // 0 stands for the first
	Scenario   string            `json:"scenario"`
	Parameters map[string]string `json:"parameters,omitempty"`
	Mistake    string            `json:"mistake,omitempty"`
	Seed       uint64            `json:"seed"`
	Choices    choice.Mode       `json:"choices,omitzero"`
	Overrides  []choice.Override `json:"overrides,omitempty"`
	Plan       faults.Plan       `json:"plan,omitempty"`
	Drawn      bool              `json:"drawn"` // the profile draws the plan
}

// UnmarshalJSON refuses an experiment of a newer version.
func (e *Experiment) UnmarshalJSON(data []byte) error {
	if err := jsonfile.CheckVersion(data, "playground", version); err != nil {
		return err
	}
	type fields Experiment // without this method
	return json.Unmarshal(data, (*fields)(e))
}

func (e *Experiment) config() scenarios.Config {
	c := scenarios.Config{Seed: e.Seed, Parameters: e.Parameters, Mistake: e.Mistake, Choices: e.Choices, Overrides: e.Overrides, LimitPlan: true}
	c.Mixed = true
	if !e.Drawn {
		c.Plan = append(faults.Plan{}, e.Plan...)
	}
	return c
}

// A request asks for one thing.
type request struct {
	List   bool        `json:"list"`   // the scenarios
	Run    *Experiment `json:"run"`    // the data of its page
	Hunt   *Experiment `json:"hunt"`   // a run that fails, from this seed on, for a short time
	Shrink *Experiment `json:"shrink"` // the smallest run that fails like this one
}

// An answer has what the request asked for, or an error.
type answer struct {
	Error     string      `json:"error,omitempty"`
	Scenarios []scenario  `json:"scenarios,omitempty"`
	Profiles  []named     `json:"profiles,omitempty"`
	Run       *Experiment `json:"run,omitempty"` // with its plan
	Page      []byte      `json:"-"`             // JSON, which Answer adds: encoding/json would parse it again
	Failed    bool        `json:"failed"`
	Next      uint64      `json:"next"` // the seed after those that held
}

type named struct {
	ID      string `json:"id"`
	Summary string `json:"summary"`
}

type scenario struct {
	named
	Parameters []scenarios.Parameter `json:"parameters"`
	Mistakes   []named               `json:"mistakes"`
}

// Answer answers a request in JSON.
func Answer(ctx context.Context, known []*scenarios.Scenario, text []byte) []byte {
	var r request
	var a answer
	err := json.Unmarshal(text, &r)
	if err == nil {
		err = a.answer(ctx, known, &r)
	}
	if err != nil {
		a = answer{Error: err.Error()}
	}
	if a.Run != nil {
		a.Run.Version = version
	}
	text, err = json.Marshal(a)
	if err != nil {
		panic(err) // texts and numbers only
	}
	if a.Page != nil {
		text = append(append(append(text[:len(text)-1], `,"page":`...), a.Page...), '}')
	}
	return text
}

func (a *answer) answer(ctx context.Context, known []*scenarios.Scenario, r *request) error {
	switch {
	case r.List:
		a.list(known)
		return nil
	case r.Run != nil:
		return a.run(ctx, known, r.Run)
	case r.Hunt != nil:
		return a.hunt(ctx, known, r.Hunt)
	case r.Shrink != nil:
		return a.shrink(ctx, known, r.Shrink)
	default:
		return fmt.Errorf("the request asks for nothing")
	}
}

func (a *answer) list(known []*scenarios.Scenario) {
	for _, s := range known {
		listed := scenario{named{s.ID, s.Summary}, s.Parameters, []named{}}
		for _, m := range s.Mistakes {
			listed.Mistakes = append(listed.Mistakes, named{m.ID, m.Summary})
		}
		a.Scenarios = append(a.Scenarios, listed)
	}
	for _, p := range faults.Profiles() {
		if p.ID != "deploy" { // a browser runs no programs
			a.Profiles = append(a.Profiles, named{p.ID, p.Summary})
		}
	}
}

func (a *answer) run(ctx context.Context, known []*scenarios.Scenario, e *Experiment) error {
	s, err := scenarios.Find(known, e.Scenario)
	if err != nil {
		return err
	}
	config := e.config()
	config.Record = true
	result, err := s.Run(ctx, config)
	if err != nil {
		return err
	}
	a.Failed, a.Run = result.Verdict == checkers.Violated, planned(e, result)
	a.Page, err = page.Data(s, result)
	return err
}

// planned returns the experiment with the plan that was drawn for it.
func planned(e *Experiment, r *scenarios.Result) *Experiment {
	same := *e
	same.Plan, same.Choices, same.Drawn = r.Plan, r.Config.Choices, false
	return &same
}

// hunt runs seeds for a moment, so that the page can show how far it is.
func (a *answer) hunt(ctx context.Context, known []*scenarios.Scenario, e *Experiment) error {
	const moment = 200 * time.Millisecond
	s, err := scenarios.Find(known, e.Scenario)
	if err != nil {
		return err
	}
	config := e.config()
	for began := time.Now(); time.Since(began) < moment; config.Seed++ {
		result, err := s.Run(ctx, config)
		if err != nil {
			return err
		}
		if result.Verdict == checkers.Violated {
			found := *e
			found.Seed = config.Seed
			a.Failed, a.Run = true, planned(&found, result)
			break
		}
	}
	a.Next = config.Seed
	return nil
}

func (a *answer) shrink(ctx context.Context, known []*scenarios.Scenario, e *Experiment) error {
	const runs, most = 3000, 5 * time.Second
	s, err := scenarios.Find(known, e.Scenario)
	if err != nil {
		return err
	}
	ctx, stop := context.WithTimeout(ctx, most)
	defer stop()
	shrunk, err := explore.Shrink{Scenario: s, Workers: 1, Runs: runs}.Run(ctx, e.config())
	if err != nil {
		return err
	}
	r := explore.NewRepro(shrunk.Result)
	a.Failed = true
	a.Run = &Experiment{Scenario: r.Scenario, Parameters: r.Parameters, Mistake: r.Mistake, Seed: r.Seed, Choices: r.Choices, Overrides: r.Overrides, Plan: r.Plan}
	return nil
}
