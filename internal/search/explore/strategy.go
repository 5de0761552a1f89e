package explore

import (
	"fmt"
	"iter"
	"maps"

	"seedbed.example/scenarios"
)

// A Strategy chooses the runs of a hunt.
type Strategy struct {
	ID      string `json:"id"`
	Summary string `json:"summary"`
	start   func(h *Hunt) (search, error)
}

// A search is a strategy in use by one hunt. It can learn from the outcomes of
// runs. Only one goroutine uses it.
type search interface {
	// generation returns runs that can be chosen before the outcome of any of
	// them is known. The sequence may be infinite. After learn has been called
	// for all of them, generation is called again; nil ends the hunt.
	generation() iter.Seq[scenarios.Config]
	// learn is called with the outcome of each run, in the order of the runs.
	learn(o *outcome)
	// figures describes the state of the search.
	figures() []Figure
}

// A concluder is a search that may not have done what its name promises.
type concluder interface {
	// conclude adds notes or a doubt to the report of a hunt.
	conclude(r *Report)
}

// A Figure is a number that describes the state of a search.
type Figure struct {
	Name  string `json:"name"`
	Value uint64 `json:"value"`
}

// Strategies returns all strategies.
func Strategies() []Strategy {
	return []Strategy{
		{"random", "every run may have every kind of fault (profile chaos)", withProfile("chaos")},
		{"swarm", "each run enables a random subset of the kinds of fault (profile swarm)", withProfile("swarm")},
		{"any", "each run draws its parameters, and a profile or a plan of faults, from all that are allowed", newAnyInput},
		{"pct", "delays a few messages and timers by a lot, and changes which ones about --depth times per run", newPCT},
		{"guided", "mutates the fault plans of runs that reached new states of the cluster", newGuided},
		{"exhaustive", "every run of a small cluster that differs from the benign run in at most --depth choices", newExhaustive},
		{"sweep", "lists the places of a run without faults, and tries each with each fault; it ends", newSweep},
		{"replay", "runs only the repro files in --corpus", newReplay},
	}
}

// search starts the strategy of the hunt.
func (h *Hunt) search() (search, error) {
	if h.Strategy == "" {
		return seeds{h.Config, h.From}, nil
	}
	unknown := &scenarios.UnknownError{What: "strategy", Name: h.Strategy}
	for _, s := range Strategies() {
		if s.ID == h.Strategy {
			return s.start(h)
		}
		unknown.Known = append(unknown.Known, s.ID)
	}
	return nil, unknown
}

// First returns the configuration of the hunt's first run. If the hunt is [Hunt.Divisible], that is the run which
// every such hunt makes for the seed From.
func (h *Hunt) First() (scenarios.Config, error) {
	search, err := h.search()
	if err != nil {
		return scenarios.Config{}, err
	}
	if runs := search.generation(); runs != nil {
		for config := range runs {
			return config, nil
		}
	}
	return scenarios.Config{}, fmt.Errorf("the strategy %s has no run", h.Strategy)
}

// seeds runs one seed after another.
type seeds struct {
	base scenarios.Config
	from uint64
}

func (s seeds) generation() iter.Seq[scenarios.Config] {
	return func(yield func(scenarios.Config) bool) {
		for config := s.base; ; s.from++ {
			config.Seed = s.from
			if !yield(config) {
				return
			}
		}
	}
}

func (seeds) learn(*outcome)    {}
func (seeds) figures() []Figure { return nil }

// withProfile returns the start function of a strategy that runs one seed after
// another with the given fault profile. Faults that the hunt sets explicitly
// take precedence.
func withProfile(id string) func(h *Hunt) (search, error) {
	return func(h *Hunt) (search, error) {
		config := h.Config
		if config.Plan == nil {
			config = withDefault(h.Scenario, config, "faults", id)
		}
		return seeds{config, h.From}, nil
	}
}

// withDefault sets a parameter unless the configuration sets it, the planted
// mistake needs another value, or the scenario does not accept it.
func withDefault(s *scenarios.Scenario, config scenarios.Config, parameter, value string) scenarios.Config {
	if _, set := config.Parameters[parameter]; set {
		return config
	}
	if mistake, ok := s.Mistake(config.Mistake); ok {
		for _, need := range mistake.Needs {
			if need.Parameter == parameter {
				return config
			}
		}
	}
	changed := withParameter(config, parameter, value)
	if s.Check(changed) != nil {
		return config
	}
	return changed
}

// withParameter returns the configuration with a parameter set. It does not
// modify config.Parameters.
func withParameter(config scenarios.Config, id, value string) scenarios.Config {
	config.Parameters = maps.Clone(config.Parameters)
	if config.Parameters == nil {
		config.Parameters = make(map[string]string)
	}
	config.Parameters[id] = value
	return config
}
