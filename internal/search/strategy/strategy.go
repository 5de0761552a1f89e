// Package strategy chooses the runs of a hunt: one seed after another, mutations of runs that reached new states, every
// run near the one without faults, and so on. Each strategy is a file with an implementation of [Search].
package strategy

import (
	"iter"
	"slices"

	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/runspec"
)

// A Strategy chooses the runs of a hunt.
type Strategy struct {
	ID      string `json:"id"`
	Summary string `json:"summary"`
	start   func(h *Options) (Search, error)
}

// A Search is a strategy in use by one hunt. It can learn from the outcomes of
// runs. Only one goroutine uses it.
type Search interface {
	// Generation returns runs that can be chosen before the outcome of any of
	// them is known. The sequence may be infinite. After Learn has been called
	// for all of them, Generation is called again; nil ends the hunt.
	Generation() iter.Seq[runner.Config]
	// Learn is called with the outcome of each run, in the order of the runs.
	Learn(o *executor.Outcome)
	// Figures describes the state of the search.
	Figures() []Figure
}

// A concluder is a search that may not have done what its name promises.
type concluder interface {
	conclude(failed bool) Conclusion
}

// A Conclusion says what a search has left undone. The zero value means nothing.
type Conclusion struct {
	Note  string        // a sentence for the report, which does not change the verdict
	Doubt reason.Reason // why the hunt does not hold even if all its runs do
}

// Conclude returns the conclusion of a search that has learned from at least one run. Failed says whether the hunt has
// found a failure.
func Conclude(s Search, failed bool) Conclusion {
	if c, ok := s.(concluder); ok {
		return c.conclude(failed)
	}
	return Conclusion{}
}

// A Figure is a number that describes the state of a search.
type Figure struct {
	Name  string `json:"name"`
	Value uint64 `json:"value"`
}

// All returns all strategies.
func All() []Strategy {
	return []Strategy{
		{"random", "every run may have every kind of fault (profile chaos)", withProfile(faults.ProfileChaos)},
		{"swarm", "each run enables a random subset of the kinds of fault (profile swarm)", withProfile(faults.ProfileSwarm)},
		{"any", "each run draws its parameters, and a profile or a plan of faults, from all that are allowed", newAnyInput},
		{"pct", "delays a few messages and timers by a lot, and changes which ones about --depth times per run", newPCT},
		{"guided", "mutates the fault plans of runs that reached new states of the cluster", newGuided},
		{"exhaustive", "every run of a small cluster that differs from the benign run in at most --depth choices", newExhaustive},
		{"sweep", "tries each fault at each code location that a run without faults reaches, and then ends", newSweep},
		{"replay", "runs only the repro files in --corpus", newReplay},
	}
}

// Options are what a strategy knows of its hunt.
type Options struct {
	Scenario *runner.Scenario
	Config   runner.Config    // of every run; the strategy sets the rest, such as the seed
	From     uint64           // the first seed
	Seeds    uint64           // the most runs that the hunt will make; 0 means no limit
	Depth    int              // priority changes (pct), deviations (exhaustive) or passes (sweep); 0 means the default
	Domains  []string         // of the choices that exhaustive varies; nil means [DefaultDomains]
	Corpus   *replayer.Corpus // the repros that replay runs
}

// Start starts the strategy with an ID. That with the ID "" runs one seed after another.
func Start(id string, o Options) (Search, error) {
	if id == "" {
		return seeds{o.Config, o.From}, nil
	}
	unknown := &runner.UnknownError{What: "strategy", Name: id}
	for _, s := range All() {
		if s.ID == id {
			return s.start(&o)
		}
		unknown.Known = append(unknown.Known, s.ID)
	}
	return nil, unknown
}

// BySeed reports whether each run of a strategy depends only on its seed, and not on earlier runs.
func BySeed(id string) bool { return slices.Contains([]string{"", "random", "swarm", "any"}, id) }

// HasDepth reports whether a strategy uses [Options.Depth].
func HasDepth(id string) bool { return slices.Contains([]string{"pct", "exhaustive", "sweep"}, id) }

// seeds runs one seed after another.
type seeds struct {
	base runner.Config
	from uint64
}

func (s seeds) Generation() iter.Seq[runner.Config] {
	return func(yield func(runner.Config) bool) {
		for config := s.base; ; s.from++ {
			config.Seed = s.from
			if !yield(config) {
				return
			}
		}
	}
}

func (seeds) Learn(*executor.Outcome) {}
func (seeds) Figures() []Figure       { return nil }

// withProfile returns the start function of a strategy that runs one seed after
// another with the given fault profile. Faults that the hunt sets explicitly
// take precedence.
func withProfile(id faults.ProfileID) func(h *Options) (Search, error) {
	return func(h *Options) (Search, error) {
		if h.Config.Plan != nil || h.Config.Parameters["faults"] != "" {
			return overruled{seeds{h.Config, h.From}}, nil
		}
		return seeds{withDefault(h.Scenario, h.Config, "faults", string(id)), h.From}, nil
	}
}

// overruled is a strategy that only names a profile, in a hunt that names its faults by itself.
type overruled struct{ seeds }

func (overruled) conclude(bool) Conclusion {
	return Conclusion{Note: "The strategy has no effect, because a parameter or a plan chooses the faults."}
}

// withDefault sets a parameter unless the configuration sets it, the planted
// mistake needs another value, or the scenario does not accept it.
func withDefault(s *runner.Scenario, config runner.Config, parameter, value string) runner.Config {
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
	changed := runspec.WithParameter(config, parameter, value)
	if s.Check(changed) != nil {
		return config
	}
	return changed
}
