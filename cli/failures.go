package cli

import (
	"context"
	"errors"
	"fmt"

	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/printer"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/triage"
)

// failureGroups is the failures of a hunt that kept going, grouped by what they
// violate and which faults they need.
type failureGroups struct {
	Groups    []groupObject    `json:"groups"`
	Ungrouped []ungroupedCount `json:"ungrouped"` // failures that were counted and not shrunk
}

type groupObject struct {
	*shrinker.Group
	FirstText string        `json:"firstText"` // `first` as a string
	Smallest  shrinker.Size `json:"smallest"`
	Repro     string        `json:"repro"` // file of the smallest failure; "" if it could not be written

	OutOfTime bool `json:"outOfTime,omitempty"` // as in [shrunkObject]
}

type ungroupedCount struct {
	Checker   string `json:"checker"`
	Kind      string `json:"kind,omitempty"`
	Symptom   string `json:"symptom,omitempty"` // as in a group
	Count     int    `json:"count"`
	First     uint64 `json:"first"`           // seed of the first of them
	FirstText string `json:"firstText"`       // `first` as a string
	Repro     string `json:"repro,omitempty"` // its file as it was found, if no group has this symptom

	alone bool // no group has this symptom
}

// groupFailures groups the failures of a hunt and writes a repro file for the smallest in each group. Without shrinking,
// each symptom gets the file of its first failure. If only a file could not be written, it also returns the groups.
func (a *app) groupFailures(ctx context.Context, report *explore.Report, hunt explore.Hunt, shrink bool, dir string,
) (*failureGroups, error) {
	if len(report.Failures) < 2 || report.Strategy == "replay" {
		return nil, nil
	}
	how := triage.Triage{Shrink: hunt.Shrink(), Unshrunk: !shrink || report.Stuck}
	display := a.newDisplay()
	grouped, err := how.Group(ctx, report.Failures, func(done, all int) {
		display.Update(func() progress.Status {
			return progress.Textf("grouping failures: %d of %d shrunk", done, all)
		})
	})
	display.Clear()
	if err != nil {
		return nil, err
	}
	stuck := executor.Blocked()
	result := &failureGroups{Groups: []groupObject{}, Ungrouped: []ungroupedCount{}}
	var unwritten []error
	for _, group := range grouped.Groups {
		if err := group.Smallest.Abandoned; err != nil {
			fmt.Fprintf(a.err, "seedbed: seed %d: %v\n", group.Smallest.Result.Config.Seed, err)
			stuck = nil // it has been said
		}
		path, err := triage.Save(group.Smallest.Result, triage.In(dir))
		unwritten = append(unwritten, err)
		result.Groups = append(result.Groups, groupObject{group.Group, exact(group.First), group.Smallest.After, path, group.Smallest.Late})
	}
	if stuck != nil {
		fmt.Fprintf(a.err, "seedbed: not all failures were grouped: %v\n", stuck)
	}
	for _, u := range grouped.Rests {
		count := ungroupedCount{Checker: u.Checker, Kind: u.Kind, Symptom: u.Detail, Count: u.Count, First: u.First.Seed}
		count.FirstText = exact(count.First)
		count.alone = u.Alone
		if count.alone && !u.First.Stuck {
			asFound := triage.Triage{Shrink: hunt.Shrink(), Unshrunk: true, Path: triage.In(dir)}
			if c, err := asFound.Run(ctx, triage.Failure{Config: u.First.Config()}); err == nil { // otherwise it has its seed
				count.Repro = c.Path
				unwritten = append(unwritten, c.SaveErr)
			}
		}
		result.Ungrouped = append(result.Ungrouped, count)
	}
	return result, errors.Join(unwritten...)
}

// printGroups prints the groups by violation.
func (a *app) printGroups(g *failureGroups) {
	printed := make(map[string]bool)
	for _, first := range g.Groups {
		violated := printer.Property(first.Checker, first.Kind)
		if printed[violated] {
			continue
		}
		printed[violated] = true
		fmt.Fprintf(a.out, "%s: %s\n", a.paint.Bad.Sprint(violated), g.total(violated))
		for _, group := range g.Groups {
			if printer.Property(group.Checker, group.Kind) != violated {
				continue
			}
			fmt.Fprintf(a.out, "  %s %s, first seed %d, smallest %v\n", runs(uint64(group.Count)), group.Needs(), group.First, group.Smallest)
			if group.OutOfTime {
				fmt.Fprintln(a.out, "    The time for shrinking it ran out before it was done.")
			}
			a.printSymptom(group.Symptom, group.Repro)
		}
	}
	for _, u := range g.Ungrouped {
		if !u.alone {
			continue
		}
		violated := printer.Property(u.Checker, u.Kind)
		fmt.Fprintf(a.out, "%s: %s, not shrunk, first seed %d\n", a.paint.Bad.Sprint(violated), runs(uint64(u.Count)), u.First)
		a.printSymptom(u.Symptom, u.Repro)
	}
}

// printSymptom prints what some failures have in common, and the command that replays one. Either may be "".
func (a *app) printSymptom(symptom, repro string) {
	if symptom != "" {
		fmt.Fprintf(a.out, "    %s\n", prose.Shorten(symptom))
	}
	if repro != "" {
		fmt.Fprintf(a.out, "    %s replay %s\n", self(), quote(repro))
	}
}

// total says how many failures violate a property, and how many of them were
// shrunk to group them.
func (g *failureGroups) total(violated string) string {
	shrunk, others := 0, 0
	for _, group := range g.Groups {
		if printer.Property(group.Checker, group.Kind) == violated {
			shrunk += group.Count
		}
	}
	for _, u := range g.Ungrouped {
		if printer.Property(u.Checker, u.Kind) == violated {
			others += u.Count
		}
	}
	if others == 0 {
		return runs(uint64(shrunk))
	}
	return fmt.Sprintf("%s, of which %d were shrunk:", runs(uint64(shrunk+others)), shrunk)
}
