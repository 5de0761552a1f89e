package cli

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/judge"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/internal/search/store"
	"seedbed.example/sim/choice"
)

// A request says what to run. It is set by the flags that all commands that run a
// scenario have in common.
type request struct {
	mistakes []string // at most one is valid
	faults   string
	nodes    string
	set      []string
}

func (r *request) flags(c *cobra.Command) {
	c.Flags().StringArrayVar(&r.mistakes, "mistake", nil, "inject the documented bug `ID`; see the list command")
	c.Flags().StringVar(&r.faults, "faults", "", "inject the faults of `PROFILE`, or of the plan in a file; - is standard input (default: the scenario's profile)")
	c.Flags().StringVar(&r.nodes, "nodes", "", "run `N` servers; short for --set nodes=N")
	c.Flags().StringArrayVar(&r.set, "set", nil, "set parameter `NAME=VALUE` of the scenario; repeatable")
}

// resolve finds the scenario and turns the flags into a configuration.
func (r *request) resolve(a *app, id string) (*runner.Scenario, runner.Config, error) {
	all := a.scenarios
	scenario, err := runner.Find(all, id)
	if err != nil {
		return nil, runner.Config{}, err
	}
	assignments := slices.Clip(r.set)
	if r.nodes != "" {
		assignments = append(assignments, "nodes="+r.nodes)
	}
	if r.faults != "" {
		assignments = append(assignments, "faults="+r.faults)
	}
	config, err := interruptible(a.ctx, func() (runner.Config, error) {
		config, notes, err := runspec.ReadParameters(assignments)
		for _, note := range notes {
			fmt.Fprintln(a.err, "seedbed:", note)
		}
		return config, err
	})
	if err != nil {
		return nil, config, err
	}
	config.Mixed = true
	config.Plan = store.TranslatePlan(scenario.ID, config.Plan)
	if config.Mistake, err = r.mistake(all, scenario); err != nil {
		return nil, config, err
	}
	return scenario, config, scenario.Check(config)
}

// mistake returns the mistake to plant, "" for none.
func (r *request) mistake(all []*runner.Scenario, in *runner.Scenario) (string, error) {
	switch len(r.mistakes) {
	case 0:
		return "", nil
	case 1:
	default:
		return "", fmt.Errorf("--mistake %s: want only one; the zoo command hunts for several", strings.Join(r.mistakes, " --mistake "))
	}
	id := r.mistakes[0]
	for _, other := range all {
		if _, known := other.Mistake(id); known && other.ID != in.ID {
			return "", fmt.Errorf("--mistake %s: a bug of scenario %s, not of %s", id, other.ID, in.ID)
		}
	}
	return id, nil
}

// planFile returns the file with the plan of faults, "" if there is none.
func (r *request) planFile() string {
	if _, ok := faults.FindProfile(faults.ProfileID(r.faults)); ok {
		return ""
	}
	return r.faults
}

// firstFailure returns the command that runs the first failing run of a hunt as
// it was found, "" if flags cannot express that run.
func (r *request) firstFailure(scenario string, report *explore.Report, found *firstFailure) string {
	if len(report.Failures) == 0 || report.Sweep != nil {
		return ""
	}
	first, flags := report.Failures[0], *r
	if first.Choices != (choice.Mode{}) || len(first.Overrides) > 0 || first.Plan != nil && r.faults == "" {
		return ""
	}
	if !first.Mixed && r.faults == "" { // the run command has another default
		if found.result == nil {
			return ""
		}
		flags.faults = found.result.Values["faults"]
	}
	for _, name := range slices.Sorted(maps.Keys(first.Parameters)) { // those that the strategy has set
		switch value := first.Parameters[name]; {
		case slices.Contains(r.set, name+"="+value), name == "nodes" && r.nodes != "":
		case name == "faults":
			flags.faults = value
		default:
			flags.set = append(slices.Clip(flags.set), name+"="+value)
		}
	}
	return fmt.Sprintf("%s --seed %d --hash %s", flags.line("run", scenario), first.Seed, judge.ShortHash(first.Hash))
}

// words returns the arguments of a command that runs the same.
func (r *request) words(command, scenario string) []string {
	words := []string{command, scenario}
	for _, id := range r.mistakes {
		words = append(words, "--mistake", id)
	}
	if r.faults != "" {
		words = append(words, "--faults", r.faults)
	}
	if r.nodes != "" {
		words = append(words, "--nodes", r.nodes)
	}
	for _, s := range r.set {
		words = append(words, "--set", s)
	}
	return words
}

// line returns a command that runs the same, to be pasted into a shell.
func (r *request) line(command, scenario string) string {
	line := self()
	for _, word := range r.words(command, scenario) {
		line += " " + quote(word)
	}
	return line
}
