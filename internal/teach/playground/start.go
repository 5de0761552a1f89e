package playground

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
)

// A start is how the playground opens a scenario: with a claim, and a small cluster in which nothing goes wrong.
type start struct {
	title      string
	claim      claim
	decisive   []string // the parameters that change what is checked
	parameters map[string]string
	latency    time.Duration // see [Script]
	requests   []Action
	cursor     time.Duration // where the page opens

	operations []operation // of clients that use no store
	servers    string      // what the names of the servers begin with that clients can ask, or noChoice
	variants   []variant   // the page opens on the first
	bundled    bool
}

// A claim is a promise of a system, in words.
type claim struct {
	text string
	// by has the checkers whose violations contradict it, each alone or as "checker/kind". If it is nil, all do.
	by []string
}

// A variant is an implementation of a scenario: with an injected bug, with weaker settings, or correct.
type variant struct {
	id, name      string
	mistake       string
	parameters    map[string]string
	linearizable  bool  // see [Experiment]
	noCheckQuorum bool  // see [Script]
	claim         claim // if it is not that of the start

	hint     string
	solution []Action // breaks the claim as the hint says
	why      string   // it breaks
	whySafe  string   // the safe settings keep it; of a bug, the page shows the decision that the correct code makes instead
}

// label returns the name of the variant, after what kind it is.
func (v variant) label() string {
	switch {
	case v.mistake != "":
		return "Bug: " + v.name
	case v.id != correctVariant:
		return "Weaker: " + v.name
	}
	return v.name
}

// correctVariant is the ID of the variant without a bug.
const correctVariant = "correct"

// startOf returns the start of a scenario.
func startOf(s *runner.Scenario) *start {
	if bundled, ok := starts()[s.ID]; ok && bundled.fits(s) {
		bundled.bundled = true
		bundled.variants = append(bundled.variants, variant{
			id: correctVariant, name: "Correct",
			hint: "This implementation is meant to keep its promise whatever you do. Try what broke the others.",
		})
		return &bundled
	}
	own := &start{
		title: s.ID, claim: claim{text: "The system passes all its checks."}, parameters: make(map[string]string),
		variants: []variant{{id: correctVariant, name: "As written", hint: generalHint}},
	}
	if s.Model != "" {
		own.claim.text = "The system is linearizable, and passes its other checks."
	}
	for _, p := range s.Parameters {
		if small, ok := map[string]int{"nodes": 3, "clients": 2}[p.ID]; ok && p.Int != nil {
			own.parameters[p.ID] = fmt.Sprint(max(p.Int.Min, min(small, p.Int.Max)))
		}
	}
	for _, m := range s.Mistakes {
		v := variant{id: m.ID, name: m.ID, mistake: m.ID, hint: "The injected bug: " + m.Summary}
		v.parameters = make(map[string]string)
		for _, need := range m.Needs {
			v.parameters[need.Parameter] = need.Value
		}
		own.variants = append(own.variants, v)
	}
	return own
}

const generalHint = "Crash or isolate a server while a request is under way, and then send another request."

// fits reports whether a scenario is the one that the start was written for, and not another with its name.
func (s *start) fits(scenario *runner.Scenario) bool {
	return !slices.ContainsFunc(s.variants, func(v variant) bool {
		return scenario.Check(s.experiment(scenario.ID, v).config()) != nil
	})
}

func (s *start) experiment(scenario string, v variant) *Experiment {
	e := &Experiment{
		Scenario: scenario, Parameters: maps.Clone(s.parameters), Mistake: v.mistake, Seed: 1,
		Script: &Script{Latency: faults.Duration(s.latency), Requests: s.requests,
			NoCheckQuorum: v.noCheckQuorum},
		Linearizable: v.linearizable,
	}
	maps.Copy(e.Parameters, v.parameters)
	return e
}

// variantOf returns the variant that an experiment runs, or nil.
func (s *start) variantOf(e *Experiment) *variant {
	for i, v := range s.variants {
		same := v.mistake == e.Mistake && v.linearizable == e.Linearizable
		for name, value := range v.parameters {
			same = same && e.Parameters[name] == value
		}
		if same {
			return &s.variants[i]
		}
	}
	return nil
}

// opening returns the experiment with which a variant of a scenario starts: the first one, unless its ID is given.
func opening(ctx context.Context, known []*runner.Scenario, scenario, id string) (*Experiment, error) {
	s, err := runner.Find(known, scenario)
	if err != nil {
		return nil, err
	}
	start := startOf(s)
	i := slices.IndexFunc(start.variants, func(v variant) bool { return id == "" || v.id == id })
	if i < 0 {
		ids := each(start.variants, func(v variant) string { return v.id })
		return nil, fmt.Errorf("%s has no variant %q: want one of %s", scenario, id, strings.Join(ids, ", "))
	}
	e := start.experiment(scenario, start.variants[i])
	if start.bundled {
		return e, nil
	}
	idle, err := try(ctx, known, e) // only a run shows what its clients can send
	if err != nil {
		return nil, err
	}
	if all := idle.menu.Operations; idle.script.Followed {
		write := all[max(0, slices.IndexFunc(all, func(o operation) bool { return o.Writes }))]
		e.Script.Requests = []Action{
			{At: faults.Duration(idle.span / 10), Do: "request", Client: 1, Operation: write.Name, Value: "A"},
			{At: faults.Duration(idle.span / 5), Do: "request", Client: len(idle.menu.Clients), Operation: all[0].Name,
				Value: "B"},
		}
	}
	return e, nil
}
