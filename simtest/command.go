package simtest

import (
	"flag"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/base/shell"
	"seedbed.example/internal/realcode/overlay"
	"seedbed.example/internal/search/judge"
	"seedbed.example/sim"
)

// testPattern returns the pattern that selects one test or subtest.
func testPattern(test string) string {
	elements := strings.Split(test, "/")
	for i, element := range elements {
		elements[i] = "^" + regexp.QuoteMeta(element) + "$"
	}
	return strings.Join(elements, "/")
}

// testCommand returns the command that runs one test or subtest.
func testCommand(test string) string { return invoked().command(test) }

func (in invocation) command(test string) string {
	chdir := ""
	if in.chdir != "" {
		chdir = " -C " + quoteIfNeeded(in.chdir)
	}
	command := "go test" + chdir
	firstBuild := overlay.IsFirstBuild(module.Info()) // go test would compile it all again
	if firstBuild || in.container != nil {
		command = "go run" + chdir + " " + module.Path + "/cmd/simtest"
	}
	for _, word := range in.container {
		command += " " + shell.Current().Word(word)
	}
	if in.tags != "" {
		command += " -tags " + quoteIfNeeded(in.tags)
	}
	pkg := packagePath()
	if pkg == "command-line-arguments" { // the user has named files
		pkg = quoteIfNeeded(packageDir)
	}
	selection := " -run "
	if isBenchmark(test) {
		selection = " -run " + quote("^$") + " -bench "
	}
	return command + selection + quote(testPattern(test)) + " " + pkg + ownFlags(flag.CommandLine)
}

var plainWord = regexp.MustCompile(`^[\w./,-]+$`)

func quoteIfNeeded(text string) string {
	if plainWord.MatchString(text) {
		return shell.Current().Word(text)
	}
	return quote(text)
}

// ownFlags returns the flags that were given and are not those of go test. The world can depend on them. A variable of
// rapid is repeated as its flag.
func ownFlags(flags *flag.FlagSet) (text string) {
	given := make(map[string]bool)
	flags.Visit(func(f *flag.Flag) { given[f.Name] = true })
	flags.VisitAll(func(f *flag.Flag) {
		if given[f.Name] && !strings.HasPrefix(f.Name, "test.") || hasRapidVariable(f) {
			text += " " + shell.Current().Flag(f.Name, f.Value.String())
		}
	})
	return text
}

// quote quotes text for a shell.
func quote(text string) string { return shell.Current().Quote(text) }

// commandFor returns the command that repeats a run: by its seed or, if a strategy has chosen
// the runs, by the same hunt up to this number of runs. It repeats only variables, since the test has its options.
func (p *property) commandFor(seed, runs uint64, more ...string) string {
	s := &p.settings
	if s.strategy != "" && (s.strategyText != "" || !s.bySeed()) {
		return p.commandForRuns(s.from, runs, more...)
	}
	return p.commandWith(append([]string{fmt.Sprintf("%s=%d", seedVariable, seed)}, more...)...)
}

// hashSetting returns the variable with which a command can tell whether it still makes the run with this trace hash. A run
// that has never ended has no hash, and so gets no variable.
func hashSetting(hash sim.Hash) []string {
	if hash == 0 {
		return nil
	}
	return []string{hashVariable + "=" + judge.ShortHash(hash)}
}

// commandForSeed is commandFor if the seed alone decides a run.
func (p *property) commandForSeed(seed uint64, more ...string) string {
	if p.settings.strategy != "" && p.settings.strategyText != "" { // SEEDBED_SEED excludes that variable
		return p.commandForRuns(seed, 1, more...)
	}
	return p.commandFor(seed, 1, more...)
}

func (p *property) commandForRuns(from, runs uint64, more ...string) string {
	variables := []string{fmt.Sprintf("%s=%d", fromVariable, from), fmt.Sprintf("%s=%d", seedsVariable, runs)}
	return p.commandWith(append(variables, more...)...)
}

// commandWith returns the command of the test, with some variables and all others that change its runs.
func (p *property) commandWith(variables ...string) string {
	s := &p.settings
	var others []string
	if s.set != "" {
		others = append(others, setVariable+"="+quote(s.set))
	}
	if s.ignoreText != "" { // or the hunt would end at an earlier failure, and the shrink might find a simpler bug
		others = append(others, ignoreVariable+"="+quote(s.ignoreText))
	}
	if s.keepGoing { // likewise
		others = append(others, keepGoingVariable+"=1")
	}
	if s.strategyText != "" {
		others = append(others, strategyVariable+"="+s.strategyText)
	}
	if s.depthText != "" {
		others = append(others, depthVariable+"="+s.depthText)
	}
	command := testCommand(p.test)
	hasHash := slices.ContainsFunc(variables, func(v string) bool { return strings.HasPrefix(v, hashVariable+"=") })
	if hasHash { // otherwise go test hides what a test that passes says about its run
		command += " -v"
	}
	return shell.Current().WithVariables(append(others, variables...), command)
}
