package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/internal/pipeline/shrinker"
	"seedbed.example/internal/pipeline/triage"
	"seedbed.example/internal/search/explore"
)

// failureGroups is the failures of a hunt that kept going, grouped by what they
// violate and which faults they need.
type failureGroups struct {
	Groups    []groupObject    `json:"groups"`
	Ungrouped []ungroupedCount `json:"ungrouped"` // failures that were counted and not shrunk
}

type groupObject struct {
	*shrinker.Group
	Smallest shrinker.Size `json:"smallest"`
	Repro    string        `json:"repro"` // file of the smallest failure; "" if it could not be written

	OutOfTime bool `json:"outOfTime,omitempty"` // as in [shrunkObject]
}

type ungroupedCount struct {
	Checker string `json:"checker"`
	Kind    string `json:"kind,omitempty"`
	Count   int    `json:"count"`
}

// groupFailures groups the failures of a hunt and writes a repro file for the
// smallest in each group. If only a file could not be written, it also returns the
// groups.
func (a *app) groupFailures(ctx context.Context, report *explore.Report, hunt explore.Hunt, dir string) (*failureGroups, error) {
	if len(report.Failures) < 2 || report.Stuck || report.Strategy == "replay" {
		return nil, nil
	}
	display := a.newDisplay()
	defer display.Clear()
	grouping := shrinker.Grouping{
		Shrink: hunt.Shrink(),
		Progress: func(done, all int) {
			display.Update(func() progress.Status {
				return progress.Textf("grouping failures: %d of %d shrunk", done, all)
			})
		},
	}
	groups, unsorted, err := grouping.Groups(ctx, report.Failures)
	if err != nil {
		return nil, err
	}
	stuck := executor.Blocked()
	result := &failureGroups{Groups: []groupObject{}, Ungrouped: []ungroupedCount{}}
	var unwritten []error
	for _, group := range groups {
		if err := group.Smallest.Abandoned; err != nil {
			fmt.Fprintf(a.err, "seedbed: seed %d: %v\n", group.Smallest.Result.Config.Seed, err)
			stuck = nil // it has been said
		}
		path, err := triage.Save(group.Smallest.Result, triage.In(dir))
		unwritten = append(unwritten, err)
		result.Groups = append(result.Groups, groupObject{group, group.Smallest.After, path, group.Smallest.Late})
	}
	if stuck != nil {
		fmt.Fprintf(a.err, "seedbed: not all failures were grouped: %v\n", stuck)
	}
	for _, u := range unsorted {
		result.Ungrouped = append(result.Ungrouped, ungroupedCount{u.Checker, u.Kind, u.Count})
	}
	return result, errors.Join(unwritten...)
}

// printGroups prints the groups by violation.
func (a *app) printGroups(g *failureGroups) {
	printed := make(map[string]bool)
	for _, first := range g.Groups {
		violated := property(first.Checker, first.Kind)
		if printed[violated] {
			continue
		}
		printed[violated] = true
		fmt.Fprintf(a.out, "%s: %s\n", a.paint.bad.Sprint(violated), g.total(violated))
		for _, group := range g.Groups {
			if property(group.Checker, group.Kind) != violated {
				continue
			}
			faults := "without faults"
			if len(group.Families) > 0 {
				faults = "with faults of " + strings.Join(group.Families, " and ")
			}
			fmt.Fprintf(a.out, "  %s %s, first seed %d, smallest %v\n", runs(uint64(group.Count)), faults, group.First, group.Smallest)
			if group.OutOfTime {
				fmt.Fprintln(a.out, "    The time for shrinking it ran out before it was done.")
			}
			if group.Repro != "" {
				fmt.Fprintf(a.out, "    %s replay %s\n", self(), quote(group.Repro))
			}
		}
	}
	for _, u := range g.Ungrouped {
		if violated := property(u.Checker, u.Kind); !printed[violated] {
			fmt.Fprintf(a.out, "%s: %s, not shrunk\n", a.paint.bad.Sprint(violated), runs(uint64(u.Count)))
		}
	}
}

// total says how many failures violate a property, and how many of them were
// shrunk to group them.
func (g *failureGroups) total(violated string) string {
	shrunk, others := 0, 0
	for _, group := range g.Groups {
		if property(group.Checker, group.Kind) == violated {
			shrunk += group.Count
		}
	}
	for _, u := range g.Ungrouped {
		if property(u.Checker, u.Kind) == violated {
			others += u.Count
		}
	}
	if others == 0 {
		return runs(uint64(shrunk))
	}
	return fmt.Sprintf("%s, of which %d were shrunk:", runs(uint64(shrunk+others)), shrunk)
}

// property names what a violation violates.
func property(checker, kind string) string {
	if kind == "" {
		return checker
	}
	return checker + ", " + kind
}
