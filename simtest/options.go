package simtest

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/internal/search/strategy"
)

// Options say in the code of a test how its seeds are run. The zero value is what the function [Run] uses.
//
// The environment has the last word: SEEDBED_STRATEGY and SEEDBED_DEPTH replace Strategy and Depth, and SEEDBED_SET
// replaces the parameters that it names. The pattern of SEEDBED_IGNORE is added to those of Ignore. A wrong option fails
// the test even if a variable replaces it.
type Options struct {
	// Ignore has a regular expression for each known failure. A run does not fail the test if each of its violations,
	// as the text "CHECKER: MESSAGE", matches one of them. That is also true of saved runs, and of the run that
	// SEEDBED_SEED selects. The log says how many runs were ignored, and the test fails if all runs of a hunt were.
	Ignore []string

	// Strategy chooses the runs: "random", "swarm", "any", "pct", "guided", "exhaustive" or "sweep". By default, or with
	// "none", one seed after another runs with the faults of the Setup. Random and swarm have their own profile, so
	// Parameters must not have "faults" then; if SEEDBED_STRATEGY selects them, that parameter is ignored. A sweep makes as
	// many runs as it needs, whatever the number of seeds is, unless SEEDBED_SEEDS or SEEDBED_FOR limits them.
	//
	// The runs of pct, guided, exhaustive and sweep depend on earlier ones. So SEEDBED_SEED can't select one, and a
	// fleet can't share them, unless SEEDBED_STRATEGY names another strategy or none.
	Strategy string

	// Depth is the number of choices that "exhaustive" varies in a run (2 by default), of the changes of priority that
	// "pct" makes (3), or of the passes of each code location that "sweep" tries (2). An exhaustive search that has too few
	// seeds for its depth is unknown.
	Depth int

	// Parameters replace values of the Setup in each new run: "clients", "operations", "keys", "span", "bound", and
	// "faults", which is a profile or a file with a plan. The parameters "core", "lifetime", "survives" and "without" can
	// only weaken what the test claims. A saved run keeps the parameters with which it failed.
	Parameters map[string]string
}

// noStrategy lets the environment switch off the strategy of a test, since an empty variable counts as not set.
const noStrategy = "none"

// The names of options in messages.
const (
	ignoreOption     = "Options.Ignore"
	strategyOption   = "Options.Strategy"
	depthOption      = "Options.Depth"
	parametersOption = "Options.Parameters"
)

// addOptions adds the options of a test to the settings of the environment. The error names each wrong option.
func (s *settings) addOptions(o Options, scenario *runner.Scenario) error {
	err := errors.Join(s.addIgnore(o.Ignore), s.addStrategy(o.Strategy), s.addDepth(o), s.addParameters(o.Parameters, scenario))
	given := o.Parameters["faults"]
	if given != "" && namesProfile(o.Strategy) {
		err = errors.Join(err, fmt.Errorf("%s is %q, which chooses the faults, but %s has faults=%s: want one of them",
			strategyOption, o.Strategy, parametersOption, given))
	}
	return err
}

// namesProfile reports whether a strategy does nothing but select a profile of faults.
func namesProfile(strategy string) bool { return strategy == "random" || strategy == "swarm" }

// wantFaults reports whether the options ask for faults, whatever the Setup says.
func (o Options) wantFaults() bool {
	const calm = string(faults.ProfileCalm)
	return namesProfile(o.Strategy) || cmp.Or(o.Parameters["faults"], calm) != calm
}

func (s *settings) addIgnore(patterns []string) (err error) {
	if s.ignore != nil {
		s.ignoreText, s.ignoredBy = s.ignore.String(), ignoreVariable
	}
	if len(patterns) == 0 {
		return nil
	}
	if s.known, err = anyOf(patterns); err != nil {
		return fmt.Errorf("%s: %w", ignoreOption, err)
	}
	if s.known.MatchString("") {
		return fmt.Errorf("%s: %q matches the empty text, and so would hide every failure: "+
			"want a part of the message of each known one", ignoreOption, patterns)
	}
	if s.ignore == nil {
		s.ignore, s.ignoredBy = s.known, ignoreOption
		return nil
	}
	s.ignoredBy = ignoreOption + " or " + ignoreVariable
	s.ignore, err = anyOf([]string{s.known.String(), s.ignoreText})
	return err
}

// anyOf returns a regular expression that matches what one of the patterns does. They are joined as trees, because
// as text a flag such as (?i) in one would apply to the next.
func anyOf(patterns []string) (*regexp.Regexp, error) {
	all := &syntax.Regexp{Op: syntax.OpAlternate}
	for _, pattern := range patterns {
		one, err := syntax.Parse(pattern, syntax.Perl)
		if err != nil {
			return nil, err
		}
		all.Sub = append(all.Sub, one)
	}
	return regexp.Compile(all.String())
}

func (s *settings) addStrategy(strategy string) error {
	if strategy != "" && !slices.Contains(strategies(), strategy) {
		return fmt.Errorf("%s is %q: want one of %s", strategyOption, strategy, strings.Join(strategies(), ", "))
	}
	if s.strategyText = s.strategy; s.strategy == "" {
		s.strategy = strategy
	}
	if s.strategy == noStrategy {
		s.strategy = ""
	}
	if s.one && !s.bySeed() {
		return fmt.Errorf("%s=%d selects no run, because those of %s %q depend on earlier ones: use the command "+
			"that a failure has printed, or add %s=%s", seedVariable, s.seed, strategyOption, strategy,
			strategyVariable, noStrategy)
	}
	return nil
}

// addDepth must be called after addStrategy.
func (s *settings) addDepth(o Options) error {
	switch {
	case o.Depth < 0:
		return fmt.Errorf("%s is %d: want 1 or more, or 0 for the default", depthOption, o.Depth)
	case o.Depth > 0 && !strategy.HasDepth(o.Strategy):
		return fmt.Errorf("%s is %d, but %s is %q: want pct, exhaustive or sweep",
			depthOption, o.Depth, strategyOption, o.Strategy)
	case s.depth > 0 && !strategy.HasDepth(s.strategy): // no error, since it may be meant for other tests
		s.notes = append(s.notes, depthVariable+" has no effect without the strategy pct, exhaustive or sweep")
		s.depth = 0
	case s.depth == 0 && s.strategy == o.Strategy: // for another strategy, the option would mean something else
		s.depth = o.Depth
	}
	return nil
}

// bySeed reports whether the seed of a run is enough to repeat it.
func (s *settings) bySeed() bool { return (&explore.Hunt{Strategy: s.strategy}).Divisible() }

func (s *settings) addParameters(parameters map[string]string, scenario *runner.Scenario) error {
	if len(parameters) == 0 {
		return nil
	}
	var assignments []string
	for _, name := range slices.Sorted(maps.Keys(parameters)) {
		assignments = append(assignments, name+"="+parameters[name])
	}
	config, notes, err := runspec.ReadParameters(assignments)
	if s.notes = append(s.notes, notes...); err == nil {
		err = scenario.Check(config)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", parametersOption, withKnownNames(err))
	}
	if _, profile := s.config.Parameters["faults"]; profile || s.config.Plan != nil || namesProfile(s.strategyText) {
		delete(config.Parameters, "faults") // a plan replaces a profile too, and the other way round
		config.Plan = s.config.Plan
	}
	maps.Copy(config.Parameters, s.config.Parameters)
	s.config = config
	return nil
}

// setBy returns what has set a parameter, for messages.
func (s *settings) setBy(parameter string) string {
	if strings.Contains(" "+strings.Join(strings.Fields(s.set), " "), " "+parameter+"=") {
		return setVariable
	}
	return parametersOption
}
