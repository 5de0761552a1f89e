package replayer

import (
	"context"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/internal/search/executor"
	"seedbed.example/sim"
)

// A survey learns from runs which names the code has today.
type survey struct {
	executor executor.Executor
	wanted   []name // those of the file

	names    []name // in the order in which they were seen
	seen     map[name]bool
	injected map[faultkind.ID]bool // the kinds of fault that have had an effect
}

func newSurvey(e executor.Executor, wanted []name) *survey {
	s := &survey{executor: e, wanted: wanted, seen: make(map[name]bool), injected: make(map[faultkind.ID]bool)}
	s.executor.Scenario = afterBuild(e.Scenario, func(w *sim.World, _ *runner.Setup) {
		watch.AtOperations((*engine.World)(w), s.notePass)
	})
	return s
}

// afterBuild returns a scenario that also calls f with each world that it has built.
func afterBuild(s *runner.Scenario, f func(*sim.World, *runner.Setup)) *runner.Scenario {
	other := *s
	other.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
		setup := s.Build(w, values, mistake)
		if !surroundings.Of((*engine.World)(w)).IsAuxiliary { // another one only serves the world of the run
			f(w, &setup)
		}
		return setup
	}
	return &other
}

func (s *survey) notePass(p *engine.Operation) {
	of := ofPlace(p.Op)
	if slices.ContainsFunc(s.wanted, func(n name) bool { return n.of == of }) { // call stacks are costly
		in, _ := p.Where()
		s.note(of, in, p.Kind)
	}
}

func (s *survey) note(of string, texts ...string) {
	for _, text := range texts {
		n := name{of, text}
		if text != "" && !s.seen[n] {
			s.seen[n] = true
			s.names = append(s.names, n)
		}
	}
}

// run makes a run, and notes its names.
func (s *survey) run(ctx context.Context, config runner.Config) (*runner.Result, error) {
	config.Decisions = new(choicelog.Recorder)
	r, err := s.executor.Try(ctx, config)
	if err != nil {
		return nil, err
	}
	r.Config.Decisions = nil
	shape := r.Shape()
	s.note(ofPoint, shape.Points...)
	s.note(ofAlternative, shape.Alternatives...)
	s.note(ofAlternative, r.World.Offered()...)
	s.note(ofAction, shape.Actions...)
	s.note(ofMessage, sorted.Keys(r.World.Network().SentByName())...)
	for _, client := range r.World.Clients() {
		s.note(ofClient, r.World.Name(client))
	}
	for _, d := range config.Decisions.Decisions() {
		if d.Domain == ofRandom || d.Domain == ofSite {
			s.note(d.Domain, d.Subject)
		}
	}
	missed := prose.Texts(r.NotInjected())
	for _, e := range r.Plan {
		if !slices.Contains(missed, e.String()) {
			s.injected[faults.KindOf(e.Fault)] = true
		}
	}
	return r, nil
}

// gone returns the names of some runs that no run of the survey has had.
func (s *survey) gone(configs ...runner.Config) []name {
	return slices.DeleteFunc(namesIn(configs...), func(n name) bool { return s.seen[n] })
}

// successors returns what a name that is gone may be called today, the most likely first.
func (s *survey) successors(old name) []string {
	if old.of == ofSite {
		return s.sitesLike(old.text)
	}
	var texts, taken []string
	for _, n := range s.names {
		switch {
		case n.of != old.of:
		case slices.Contains(s.wanted, n): // it was there beside the old one
			taken = append(taken, n.text)
		default:
			texts = append(texts, n.text)
		}
	}
	if texts == nil { // two may have become one
		texts = taken
	}
	sorted.StableFunc(texts, func(a, b string) int { return similarity(b, old.text) - similarity(a, old.text) })
	most := 32
	if old.of == ofRandom { // other seeds answer these choices anyway
		most = 3
	}
	return texts[:min(len(texts), most)]
}

// sitesLike returns the call sites in the same life of a machine as one that is gone. Their hashes say nothing, so those come
// first that the fewest lives have passed: a pause seldom matters in what a service does all the time.
func (s *survey) sitesLike(old string) []string {
	const separator = ", site "
	oldLife, _, _ := strings.Cut(old, separator)
	var texts []string
	lives := make(map[string]int) // by site
	for _, n := range s.names {
		if n.of != ofSite {
			continue
		}
		life, site, _ := strings.Cut(n.text, separator)
		lives[site]++
		if life == oldLife && !slices.Contains(s.wanted, n) {
			texts = append(texts, n.text)
		}
	}
	livesOf := func(text string) int { return lives[strings.TrimPrefix(text, oldLife+separator)] }
	sorted.StableFunc(texts, func(a, b string) int { return livesOf(a) - livesOf(b) })
	return texts
}
