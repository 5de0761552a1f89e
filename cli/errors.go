package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
)

type unknownName = runner.UnknownError

// flagTypes describes the values of each type of flag.
var flagTypes = map[string]string{
	"uint64":   "an integer, 0 or more",
	"int":      "an integer",
	"float64":  "a number",
	"bool":     "true or false",
	"duration": "a duration, such as 90s or 10m",
}

// flagError says what is wrong with a flag and what would be right.
func flagError(c *cobra.Command, err error) error {
	var invalid *pflag.InvalidValueError
	var unknown *pflag.NotExistError
	switch {
	case errors.As(err, &invalid) && flagTypes[invalid.GetFlag().Value.Type()] != "":
		f := invalid.GetFlag()
		return fmt.Errorf("--%s %s: want %s", f.Name, invalid.GetValue(), flagTypes[f.Value.Type()])
	case errors.As(err, &unknown) && unknown.GetSpecifiedShortnames() == "":
		var known []string
		c.Flags().VisitAll(func(f *pflag.Flag) { known = append(known, "--"+f.Name) })
		return &unknownName{What: flagOf + c.CommandPath(), Name: "--" + unknown.GetSpecifiedName(), Known: known}
	default:
		return err
	}
}

// checkNotEmpty returns an error if a flag is set to "", as in --resume "$DIR" without
// that variable. The command would do something else than the user wants.
func checkNotEmpty(flags *pflag.FlagSet) (err error) {
	flags.Visit(func(f *pflag.Flag) {
		empty := f.Value.Type() == "string" && f.Value.String() == ""
		if list, ok := f.Value.(pflag.SliceValue); ok {
			empty = len(list.GetSlice()) == 0 || slices.Contains(list.GetSlice(), "")
		}
		if empty && err == nil {
			want, _ := pflag.UnquoteUsage(f)
			err = fmt.Errorf("--%s \"\": want %s", f.Name, want)
		}
	})
	return err
}

// flagOf is what the What of an unknown flag begins with.
const flagOf = "flag of "

// listedBy is the argument with which the list command prints the names of a kind.
var listedBy = map[string]string{
	"scenario": "scenarios", "mistake": "mistakes", "profile": "profiles", "strategy": "strategies", "model": "models",
	"parameter": "SCENARIO",
}

// maxKnown limits the list of known names in a hint, in bytes.
const maxKnown = 200

// hints returns lines that help after an error about an unknown name: the nearest
// names, and where all are listed.
func hints(err error) []string {
	if errors.Is(err, explore.ErrNoFleet) {
		return strings.Split(strings.Replace(fleetAdvice(module.Info()), "\n\n", "\n", 1), "\n")
	}
	var unknown *runner.UnknownError
	if !errors.As(err, &unknown) {
		return nil
	}
	isKind := slices.ContainsFunc(faults.Kinds(), func(k faults.Kind) bool { return k.ID == unknown.Name })
	if unknown.What == "profile" && isKind {
		return []string{
			"That is a kind of fault. Put it into a plan, and pass the file: --faults plan.json",
			"For the profiles: " + self() + " list profiles",
		}
	}
	var lines []string
	if near := nearest(unknown.Name, unknown.Known); len(near) > 0 {
		lines = append(lines, "Did you mean "+strings.Join(near, " or ")+"?")
	} else if all := strings.Join(unknown.Known, ", "); all != "" && len(all) <= maxKnown {
		lines = append(lines, "Want one of: "+all)
	}
	if path, ok := strings.CutPrefix(unknown.What, flagOf); ok {
		lines = append(lines, "For all flags: "+path+" --help")
	} else if argument, ok := listedBy[unknown.What]; ok {
		lines = append(lines, "For all names: "+self()+" list "+argument)
	}
	return lines
}

// nearest returns up to three known names that are similar to name, the most
// similar first.
func nearest(name string, known []string) []string {
	type candidate struct {
		name     string
		distance int
	}
	var near []candidate
	for _, k := range known {
		_, short, _ := strings.Cut(k, ".")
		distance := edits(name, k)
		if short != "" {
			distance = min(distance, edits(name, short))
		}
		if contains := len(name) > 2 && strings.Contains(strings.ToLower(k), strings.ToLower(name)); contains {
			distance = 0
		}
		if distance <= max(2, len(name)/3) {
			near = append(near, candidate{k, distance})
		}
	}
	slices.SortStableFunc(near, func(a, b candidate) int { return cmp.Compare(a.distance, b.distance) })
	var names []string
	for _, c := range near[:min(3, len(near))] {
		names = append(names, c.name)
	}
	return names
}

func edits(a, b string) int {
	return prose.EditDistance(strings.ToLower(a), strings.ToLower(b))
}
