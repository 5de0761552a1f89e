package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"seedbed.example/checkers/isolation"
	"seedbed.example/internal/core/checklog"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/strategy"
	"seedbed.example/protocols/mistake"
)

// A listedModel is a model or an isolation level.
type listedModel struct {
	ID      string `json:"id"`
	Summary string `json:"summary"`
}

type listedScenario struct {
	ID         string             `json:"id"`
	Summary    string             `json:"summary"`
	Model      string             `json:"model"`
	Checkers   []string           `json:"checkers"`
	Parameters []runner.Parameter `json:"parameters"`
}

type listedMistake struct {
	mistake.Mistake
	Scenario string `json:"scenario"`
}

// A section lists everything of one kind.
type section struct {
	id      string // argument of the list command, and key in JSON
	title   string
	use     string // the command or flag that takes the names
	objects any    // JSON array
	rows    []row
	brief   bool // among the other sections it shows only its names
}

func (a *app) sections() []section {
	mistakes := []listedMistake{}
	for _, s := range a.scenarios {
		for _, m := range s.Mistakes {
			mistakes = append(mistakes, listedMistake{m, s.ID})
		}
	}
	models := modelNames(nil)
	levels := each(isolation.AllLevels(), func(l isolation.Level) row { return row{l.String(), l.Summary()} })
	return []section{
		{
			id: "scenarios", title: "Scenarios", use: programName() + " run SCENARIO",
			objects: each(a.scenarios, newListedScenario), rows: a.scenarioNames(nil),
		},
		{
			id: "mistakes", title: "Injected bugs", use: programName() + " hunt SCENARIO --mistake ID",
			objects: mistakes, rows: a.mistakeNames(nil), brief: true,
		},
		{
			id: "strategies", title: "Strategies", use: programName() + " hunt SCENARIO --strategy NAME",
			objects: strategy.All(), rows: strategyNames(nil),
		},
		{id: "profiles", title: "Fault profiles", use: "--faults PROFILE", objects: faults.Profiles(), rows: profileNames(nil)},
		{
			id: "faults", title: "Faults", use: "--faults FILE", objects: faults.Kinds(),
			rows: each(faults.Kinds(), func(k faults.Kind) row { return row{k.ID, k.Summary} }), brief: true,
		},
		{
			id: "checkers", title: "Checkers", use: "what detects violations", objects: checklog.Checkers(),
			rows: each(checklog.Checkers(), func(c checklog.Checker) row { return row{c.ID, c.Summary} }), brief: true,
		},
		{
			id: "models", title: "Models", use: programName() + " check FILE --model NAME",
			objects: each(models, newListedModel), rows: models, brief: true,
		},
		{
			id: "levels", title: "Isolation levels", use: programName() + " check FILE --level LEVEL",
			objects: each(levels, newListedModel), rows: levels, brief: true,
		},
	}
}

func newListedModel(r row) listedModel { return listedModel{r.name, r.text} }

func newListedScenario(s *runner.Scenario) listedScenario {
	return listedScenario{s.ID, s.Summary, s.Model, s.Checkers, s.Parameters}
}

// printFaultKinds prints the kinds of fault with the fields that they have in a
// plan.
func (a *app) printFaultKinds() {
	fmt.Fprint(a.out, `  FILE is a JSON array. An entry without "for" lasts until the end:
  [{"at": "1.5s", "for": "300ms", "fault": "loss", "rate": "20%"}]

`)
	var rows []row
	for _, k := range faults.Kinds() {
		rows = append(rows, row{k.ID, k.Summary + " (" + k.StandsFor + ")"})
		for _, p := range k.Parameters {
			rows = append(rows, row{"  " + p.ID, p.Summary + ": " + p.Range})
		}
	}
	a.printRows(rows)
	badDisk := strings.Join(faultkind.Names(faultkind.BadDiskKinds()...), ", ")
	fmt.Fprintf(a.out, "\n  In Setup.Without, %s stands for these faults:\n  %s\n", faultkind.BadDisk, badDisk)
}

func (a *app) listCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "list [SECTION | SCENARIO]",
		Short: "list scenarios, injectable bugs, faults and other names",
		Long: `List prints the names that the other commands take. With the name of a section,
it describes each entry of that section; with the name of a scenario, it describes
the scenario's parameters and the bugs that --mistake can inject.

Sections: scenarios, mistakes, strategies, profiles, faults, checkers, models, levels.`,
		Example: `  seedbed list
  seedbed list mistakes
  seedbed list raft`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(_ *cobra.Command, args []string) error {
			sections := a.sections()
			if len(args) == 0 {
				a.listAll(sections)
				return nil
			}
			if i := slices.IndexFunc(sections, func(s section) bool { return s.id == args[0] }); i >= 0 {
				a.listSection(sections[i])
				return nil
			}
			if s, err := runner.Find(a.scenarios, args[0]); err == nil {
				a.listScenario(s)
				return nil
			}
			known := each(a.listedNames(nil), func(r row) string { return r.name })
			return &unknownName{What: "section or scenario", Name: args[0], Known: known}
		},
	}
}

func (a *app) listAll(sections []section) {
	if a.json() {
		object := make(map[string]any)
		for _, s := range sections {
			object[s.id] = s.objects
		}
		a.print(object)
		return
	}
	for _, s := range sections {
		if len(s.rows) == 0 {
			continue
		}
		a.printTitle(s.title, s.use)
		if s.brief {
			a.printNames(each(s.rows, func(r row) string { return r.name }))
		} else {
			a.printRows(s.rows)
		}
		fmt.Fprintln(a.out)
	}
	fmt.Fprintf(a.out, "For details: %s list mistakes (or another section), %[1]s list %s (or another scenario)\n", self(), a.scenarios[0].ID)
}

func (a *app) listSection(s section) {
	if a.json() {
		a.print(s.objects)
		return
	}
	a.printTitle(s.title, s.use)
	if s.id == "faults" {
		a.printFaultKinds()
	} else {
		a.printRows(s.rows)
	}
}

func (a *app) listScenario(s *runner.Scenario) {
	if a.json() {
		a.print(struct {
			listedScenario
			Mistakes []mistake.Mistake `json:"mistakes"`
		}{newListedScenario(s), emptyNotNull(s.Mistakes)})
		return
	}
	fmt.Fprintf(a.out, "%s\n\n", strings.TrimSuffix(a.paint.Bold.Sprint(s.ID)+": "+s.Summary, ": "))
	a.printTitle("Parameters", "--set NAME=VALUE")
	a.printRows(each(s.Parameters, func(p runner.Parameter) row {
		return row{strings.TrimSuffix(p.ID+"="+p.Default, "="), p.Summary + ": " + runner.RangeOf(p)}
	}))
	if len(s.Mistakes) > 0 {
		fmt.Fprintln(a.out)
		a.printTitle("Injected bugs", programName()+" hunt "+s.ID+" --mistake ID")
		a.printRows(each(s.Mistakes, func(m mistake.Mistake) row { return row{m.ID, m.Summary} }))
	}
}

func (a *app) printTitle(title, use string) {
	fmt.Fprintf(a.out, "%s  %s\n", a.paint.Bold.Sprint(title+":"), a.paint.Faint.Sprint(use))
}
