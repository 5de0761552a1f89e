// Package playground answers the page of the playground: it runs, searches and shrinks experiments in the browser.
//
// The page opens on the start of a scenario, which has a claim. What the user does to break it becomes the actions of
// an [Experiment], and each change runs the experiment again from its beginning.
package playground

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/runpage"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/internal/teach/compare"
	"seedbed.example/protocols/mistake"
)

// A request asks for one thing.
type request struct {
	List    bool                                `json:"list"`   // the scenarios and comparisons
	Start   *struct{ Scenario, Variant string } `json:"start"`  // the experiment with which a scenario opens
	Run     *Experiment                         `json:"run"`    // the data of its page
	Hunt    *Experiment                         `json:"hunt"`   // a run that fails, from this seed on, for a short time
	Shrink  *Experiment                         `json:"shrink"` // the smallest run that fails like this one
	Page    *Experiment                         `json:"page"`   // its page as a file
	Repro   *Experiment                         `json:"repro"`  // its repro file
	Compare *struct {
		ID       string
		Seed     uint64
		Settings compare.Settings
	} `json:"compare"`
}

// An answer has what the request asked for, or an error.
type answer struct {
	Error       string          `json:"error,omitempty"`
	Scenarios   []scenario      `json:"scenarios,omitempty"`
	Comparisons []comparison    `json:"comparisons,omitempty"`
	Run         *Experiment     `json:"run,omitempty"` // with its plan
	Stage       *stage          `json:"stage,omitempty"`
	Page        []byte          `json:"-"` // JSON, which Answer adds: encoding/json would parse it again
	Failed      bool            `json:"failed"`
	Next        uint64          `json:"next"` // the seed after those that held
	File        string          `json:"file,omitempty"`
	Figure      *compare.Figure `json:"figure,omitempty"`
}

type scenario struct {
	ID         string             `json:"id"`
	Title      string             `json:"title"`
	Summary    string             `json:"summary"`
	Parameters []runner.Parameter `json:"parameters"`
	Mistakes   []mistake.Mistake  `json:"mistakes"`
	Variants   []named            `json:"variants"`
}

type named struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

type comparison struct {
	ID       string           `json:"id"`
	Question string           `json:"question"`
	Setup    string           `json:"setup"`
	Sliders  []compare.Slider `json:"sliders"`
}

// Answer answers a request in JSON. It passes unfinished answers to progress, unless that is nil: the figure of a comparison
// so far, or the smallest run that a shrink has found.
func Answer(ctx context.Context, known []*runner.Scenario, text []byte, progress func([]byte)) []byte {
	var r request
	var a answer
	err := json.Unmarshal(text, &r)
	if err == nil {
		err = a.answer(ctx, known, &r, func(partial *answer) {
			if progress != nil {
				progress(partial.encode())
			}
		})
	}
	if err != nil {
		a = answer{Error: err.Error()}
	}
	return a.encode()
}

func (a *answer) encode() []byte {
	if a.Run != nil {
		a.Run.setVersion()
	}
	if a.Stage != nil && a.Stage.Corrected != nil {
		a.Stage.Corrected.setVersion()
	}
	if a.Stage != nil && a.Stage.Faulty != nil {
		a.Stage.Faulty.setVersion()
	}
	text, err := json.Marshal(a)
	if err != nil {
		panic(err) // texts and numbers only
	}
	if a.Page != nil {
		text = append(append(append(text[:len(text)-1], `,"page":`...), a.Page...), '}')
	}
	return text
}

func (a *answer) answer(ctx context.Context, known []*runner.Scenario, r *request, progress func(*answer)) error {
	var err error
	switch {
	case r.List:
		a.list(known)
	case r.Start != nil:
		a.Run, err = opening(ctx, known, r.Start.Scenario, r.Start.Variant)
	case r.Run != nil:
		err = a.run(ctx, known, r.Run)
	case r.Hunt != nil:
		err = a.hunt(ctx, known, r.Hunt)
	case r.Shrink != nil:
		err = a.shrink(ctx, known, r.Shrink, progress)
	case r.Page != nil:
		a.File, err = pageFile(ctx, known, r.Page)
	case r.Repro != nil:
		a.File, err = reproFile(ctx, known, r.Repro)
	case r.Compare != nil:
		a.Figure = new(compare.Figure)
		*a.Figure, err = compare.Draw(r.Compare.ID, r.Compare.Seed, r.Compare.Settings, func(f compare.Figure) {
			progress(&answer{Figure: &f})
		})
	default:
		err = errors.New("the request asks for nothing")
	}
	return err
}

func (a *answer) list(known []*runner.Scenario) {
	a.Scenarios = each(known, func(s *runner.Scenario) scenario {
		start := startOf(s)
		return scenario{
			ID: s.ID, Title: start.title, Summary: s.Summary,
			Parameters: append([]runner.Parameter{}, s.Parameters...),
			Mistakes:   append([]mistake.Mistake{}, s.Mistakes...),
			Variants:   each(start.variants, func(v variant) named { return named{v.id, v.label()} }),
		}
	})
	a.Comparisons = each(compare.All(), func(c compare.Comparison) comparison {
		return comparison{c.ID, c.Question, strings.Join(strings.Fields(c.Setup), " "), c.Sliders}
	})
}

func (a *answer) run(ctx context.Context, known []*runner.Scenario, e *Experiment) error {
	t, err := try(ctx, known, e)
	if err != nil {
		return err
	}
	a.Failed, a.Run, a.Stage = t.Verdict == checkers.Violated, e.planned(t.Result), t.stage()
	if a.Stage.Faulty == nil {
		a.Page, err = runpage.Data(ctx, t.page())
		return err
	}
	other, err := try(ctx, known, a.Stage.Faulty)
	if err != nil { // the user has chosen parameters that only the correct variant allows
		a.Stage.Faulty = nil
		a.Page, err = runpage.Data(ctx, t.page())
		return err
	}
	a.Page, err = runpage.CorrectedData(ctx, t.page(), other.page(), t.finalOperations())
	return err
}

func (t *trial) page() runpage.Page { return triage.Page(t.scenario, t.Result) }

func pageFile(ctx context.Context, known []*runner.Scenario, e *Experiment) (string, error) {
	t, err := try(ctx, known, e)
	if err != nil {
		return "", err
	}
	var file strings.Builder
	err = t.page().Write(ctx, &file)
	return file.String(), err
}

func reproFile(ctx context.Context, known []*runner.Scenario, e *Experiment) (string, error) {
	if e.steered() {
		return "", errors.New("a repro file has no scripts or actions: share the address instead")
	}
	t, err := try(ctx, known, e)
	if err != nil {
		return "", err
	}
	var file bytes.Buffer
	err = store.NewRepro(t.Result).WriteJSON(&file)
	return file.String(), err
}
