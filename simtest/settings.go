package simtest

import (
	"errors"
	"fmt"
	"math"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/base/testinputs"
	"seedbed.example/internal/base/variables"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/sabotage"
	"seedbed.example/internal/search/doctor"
	"seedbed.example/internal/search/judge"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/internal/search/strategy"
)

// The environment variables that change what a test runs.
const (
	seedVariable      = "SEEDBED_SEED"
	hashVariable      = "SEEDBED_SEED_HASH"
	fromVariable      = "SEEDBED_FROM"
	seedsVariable     = "SEEDBED_SEEDS"
	lengthVariable    = "SEEDBED_FOR"
	shrinkVariable    = "SEEDBED_SHRINK_FOR"
	setVariable       = "SEEDBED_SET"
	strategyVariable  = "SEEDBED_STRATEGY"
	depthVariable     = "SEEDBED_DEPTH"
	ignoreVariable    = "SEEDBED_IGNORE"
	fleetVariable     = "SEEDBED_FLEET"
	huntsVariable     = "SEEDBED_HUNTS"
	sabotageVariable  = "SEEDBED_SABOTAGE"
	doctorVariable    = doctor.SeedsVariable
	doctorOutVariable = doctor.OutVariable
	traceVariable     = "SEEDBED_TRACE"
	grepVariable      = "SEEDBED_GREP"
	disksVariable     = "SEEDBED_DISKS"
	keepGoingVariable = "SEEDBED_KEEP_GOING"
	countsVariable    = "SEEDBED_COUNTS"
	summaryVariable   = "SEEDBED_SUMMARY"
	debugVariable     = "SEEDBED_DEBUG"
	replayVariable    = "SEEDBED_REPLAY"
	writeTestVariable = "SEEDBED_WRITE_TEST"
)

// settings are the values of these variables, and the [Options] of a test.
type settings struct {
	notes     []string        // about the plan in a file, and about settings without effect
	one       bool            // run only one seed
	seed      uint64          // that seed
	hash      string          // of the failure for which the command was printed; "" if not set
	from      uint64          // the first seed
	seeds     uint64          // number of seeds to run; 0 if not set
	length    time.Duration   // real time to run seeds for; 0 if not set
	shrinkFor time.Duration   // real time that a shrink may take; 0 if not set
	set       string          // parameters, as the variable has them
	config    runner.Config   // the same as a configuration for every run
	strategy  string          // that chooses the runs; "" runs one seed after another
	depth     int             // of that strategy; 0 for its default
	depthText string          // the value of the variable alone, for commands
	ignore    *regexp.Regexp  // known failures; nil for none
	fleet     string          // address of the server that shares the hunt with other machines; "" for none
	hunts     uint64          // number of hunts to measure instead; 0 if not set
	doctor    uint64          // number of seeds to check for determinism instead; 0 if not set
	doctorOut string          // file for the results of that
	keepGoing bool            // after a failure
	debug     string          // the step or the program to debug in the first failure; "" for none
	replay    string          // the file whose reported run is the only one; "" for none
	writeTest string          // the file to which that run is written as a test; "" for none
	sabotage  []sabotage.Kind // with which to repeat the runs of a test that passes

	// These are set by addOptions, which also adds the options to config, strategy and ignore.
	strategyText string         // the value of the variable alone, for commands
	ignoreText   string         // likewise
	known        *regexp.Regexp // the failures that the options alone ignore; nil for none
	ignoredBy    string         // where ignore comes from, for messages
}

// checkVariables ends the test if a variable is misspelled: it would test something else than it was asked to.
func (p *property) checkVariables(t testing.TB) {
	t.Helper()
	notes, err := variables.Check(os.Environ())
	if err != nil {
		p.fatal(t, err.Error())
	}
	// A cached result of go test would neither search for a time, nor join a fleet, nor write a file.
	for _, name := range []string{lengthVariable, huntsVariable, fleetVariable, summaryVariable, traceVariable, doctorOutVariable, replayVariable} {
		if os.Getenv(name) != "" {
			testinputs.NeverCache()
		}
	}
	for _, note := range notes {
		t.Log(note) // only with -v, since the variable may be the user's own
	}
}

// variablesOfRun are those that [Rapid] and [Fuzz] don't have, since they don't choose their own runs.
var variablesOfRun = []string{
	seedVariable, fromVariable, seedsVariable, lengthVariable, setVariable, strategyVariable, depthVariable,
	ignoreVariable, keepGoingVariable, fleetVariable, huntsVariable, doctorVariable, debugVariable, replayVariable,
	hashVariable, writeTestVariable,
}

// noteVariablesOfRun says which of them are set.
func (p *property) noteVariablesOfRun(t testing.TB) {
	t.Helper()
	set := slices.DeleteFunc(slices.Clone(variablesOfRun), func(name string) bool {
		return os.Getenv(name) == "" || name == replayVariable && p.draw != nil
	})
	if len(set) > 0 {
		p.note(t, "this test ignores "+strings.Join(set, ", ")+", which only simtest.Run has")
	}
	if len(filterOf(p.test).seeds()) > 0 {
		p.note(t, "this test ignores the seed that -run names, since only simtest.Run has a subtest for each")
	}
	if os.Getenv(sabotageVariable) != "" {
		p.note(t, "no sabotage is tried, since only simtest.Run has it")
	}
}

// readSettings reads the environment. The error names each bad value and what would be
// right.
func readSettings(getenv func(string) string) (settings, error) {
	var s settings
	var bad []error
	number := func(name string, min uint64, into *uint64) (set bool) {
		text := getenv(name)
		if text == "" {
			return false
		}
		n, err := strconv.ParseUint(text, 10, 64)
		if err != nil || n < min {
			bad = append(bad, fmt.Errorf("%s=%s: want a number from %d to %d", name, text, min, uint64(math.MaxUint64)))
		}
		*into = n
		return true
	}
	s.one = number(seedVariable, 0, &s.seed)
	s.debug, s.replay = getenv(debugVariable), getenv(replayVariable)
	s.writeTest = getenv(writeTestVariable)
	if s.writeTest != "" && s.replay == "" {
		bad = append(bad, fmt.Errorf("%s is set without %s, the saved failure to write", writeTestVariable, replayVariable))
	}
	number(fromVariable, 0, &s.from)
	number(seedsVariable, 1, &s.seeds)
	number(huntsVariable, 1, &s.hunts)
	number(doctorVariable, 1, &s.doctor)
	var depth uint64
	number(depthVariable, 1, &depth)
	s.depth, s.depthText = int(min(depth, math.MaxInt32)), getenv(depthVariable)
	duration := func(name, example string) time.Duration {
		text := getenv(name)
		d, err := time.ParseDuration(text)
		if text != "" && (err != nil || d <= 0) {
			bad = append(bad, fmt.Errorf("%s=%s: want a positive duration, such as %s", name, text, example))
		}
		return d
	}
	s.length, s.shrinkFor = duration(lengthVariable, "10m"), duration(shrinkVariable, "30s")
	if text := getenv(keepGoingVariable); text != "" {
		keepGoing, err := strconv.ParseBool(text)
		if err != nil {
			bad = append(bad, fmt.Errorf("%s=%s: want 1 or 0", keepGoingVariable, text))
		}
		s.keepGoing = keepGoing
	}
	s.hash = getenv(hashVariable)
	if err := judge.CheckShortHash(s.hash); s.hash != "" && err != nil {
		bad = append(bad, fmt.Errorf("%s=%s: %w", hashVariable, s.hash, err))
	}
	s.fleet = getenv(fleetVariable)
	if s.fleet != "" && s.length > 0 {
		bad = append(bad, fmt.Errorf("%s and %s: a fleet's hunt has a number of seeds: set %s", fleetVariable, lengthVariable, seedsVariable))
	}
	var err error
	if s.set = getenv(setVariable); s.set != "" {
		if s.config, s.notes, err = runspec.ReadParameters(strings.Fields(s.set)); err != nil {
			bad = append(bad, fmt.Errorf("%s: %w", setVariable, withKnownNames(err)))
		}
	}
	if s.strategy = getenv(strategyVariable); s.strategy != "" && !slices.Contains(strategies(), s.strategy) {
		bad = append(bad, fmt.Errorf("%s=%s: want one of %s", strategyVariable, s.strategy, strings.Join(strategies(), ", ")))
	}
	if text := getenv(ignoreVariable); text != "" {
		if s.ignore, err = regexp.Compile(text); err != nil {
			bad = append(bad, fmt.Errorf("%s: %w", ignoreVariable, err))
		}
	}
	if text := getenv(sabotageVariable); text != "" {
		s.sabotage, err = sabotage.Parse(text)
		if err != nil {
			bad = append(bad, fmt.Errorf("%s=%s: %w", sabotageVariable, text, err))
		}
		for _, other := range []string{doctorVariable, huntsVariable, fleetVariable} {
			if getenv(other) != "" {
				bad = append(bad, fmt.Errorf("%s and %s are both set: unset one of them", sabotageVariable, other))
			}
		}
	}
	if s.doctorOut = getenv(doctorOutVariable); s.doctorOut != "" && s.doctor == 0 {
		bad = append(bad, fmt.Errorf("%s is set without %s, the number of seeds to check", doctorOutVariable, doctorVariable))
	}
	for _, other := range []string{doctorVariable, strategyVariable, huntsVariable} {
		if text := getenv(other); s.one && text != "" && text != noStrategy {
			bad = append(bad, fmt.Errorf("%s and %s are both set: unset one of them", seedVariable, other))
		}
	}
	for _, other := range []string{seedVariable, doctorVariable, huntsVariable} {
		if s.replay != "" && getenv(other) != "" {
			bad = append(bad, fmt.Errorf("%s and %s are both set: unset one of them", replayVariable, other))
		}
	}
	s.notes = append(s.notes, overruled(getenv)...)
	return s, errors.Join(bad...)
}

// overruled returns a note for each variable that has no effect, because another one asks for something else than a hunt.
func overruled(getenv func(string) string) (notes []string) {
	for _, mode := range []struct {
		variable string
		ignores  []string
	}{
		{doctorVariable, []string{huntsVariable, seedsVariable, lengthVariable, fleetVariable}},
		{replayVariable, []string{setVariable, sabotageVariable}},
		{huntsVariable, []string{fleetVariable, keepGoingVariable}},
	} {
		for _, other := range mode.ignores {
			if getenv(mode.variable) != "" && getenv(other) != "" {
				notes = append(notes, other+" has no effect, because "+mode.variable+" is set")
			}
		}
	}
	return notes
}

// strategies returns the strategies that a test can use. Saved runs, for which there is one too,
// go first with each.
func strategies() []string {
	var ids []string
	for _, s := range strategy.All() {
		if s.ID != "replay" {
			ids = append(ids, s.ID)
		}
	}
	return append(ids, noStrategy)
}
