package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"seedbed.example/checkers/isolation"
	"seedbed.example/internal/histories/historycheck"
	"seedbed.example/internal/histories/historyfile"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/strategy"
	"seedbed.example/internal/teach/compare"
	"seedbed.example/internal/teach/course"
)

// A completer returns the names that may stand at a place, after the arguments of a command.
type completer func(args []string) []row

// A completionFunc is what cobra calls to complete a word. Only its newer versions have a name for the type.
type completionFunc = func(c *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective)

// addCompletions tells the shell what the arguments and flags of a command and of its subcommands can be. A flag means
// the same in all commands, so its name decides.
func (a *app) addCompletions(root *cobra.Command) {
	arguments := map[string]completionFunc{
		"run": names(a.scenarioNames), "hunt": names(a.scenarioNames), "list": names(a.listedNames),
		"view": orClaims(namesOrFiles(a.scenarioNames)), "doctor": namesOrFiles(a.scenarioNames),
		"replay":      orClaims(cobra.FixedCompletions(nil, cobra.ShellCompDirectiveDefault)),
		"learn start": names(lessonNames), "learn check": names(lessonNames), "learn hint": names(lessonNames),
		"learn solution": names(lessonNames), "serve": directories,
	}
	flags := map[string]completionFunc{
		"mistake": names(a.mistakeNames), "faults": namesOrFiles(profileNames), "set": a.completeSetting,
		"strategy": names(strategyNames), "domains": names(words(strategy.DefaultDomains...)),
		"model": names(modelNames), "level": names(levelNames), "design": names(designNames),
		"format": names(words("text", "json")), "input": names(words(historyfile.Formats()...)),
		"fleet": names(words("embedded")),
	}
	var add func(c *cobra.Command)
	add = func(c *cobra.Command) {
		if complete := arguments[strings.TrimPrefix(c.CommandPath(), root.Name()+" ")]; complete != nil {
			c.ValidArgsFunction = onlyFirst(complete)
		} else if !strings.Contains(c.Use, " ") || strings.HasSuffix(c.Use, " ADDRESS") {
			c.ValidArgsFunction = cobra.NoFileCompletions
		}
		register := func(f *pflag.Flag) {
			complete := flags[f.Name]
			switch value, _ := pflag.UnquoteUsage(f); {
			case complete != nil:
			case value == "FILE" || f.NoOptDefVal != "":
				return
			case value == "DIR" || value == "DIRECTORY":
				complete = directories
			default:
				complete = cobra.NoFileCompletions
			}
			_ = c.RegisterFlagCompletionFunc(f.Name, complete) // it fails for a flag that two commands share
		}
		c.Flags().VisitAll(register)
		c.PersistentFlags().VisitAll(register)
		for _, sub := range c.Commands() {
			add(sub)
		}
	}
	add(root)
}

// addCompletionCommand adds the command of package cobra. That alone would take an unknown shell for no error.
func (a *app) addCompletionCommand(root *cobra.Command) {
	root.SetOut(a.rawOut) // the command keeps the output that it is made with
	root.InitDefaultCompletionCmd()
	c, _, _ := root.Find([]string{"completion"})
	c.Short, c.RunE = "print a script with which a shell completes commands and names", a.printHelp
	shells := each(c.Commands(), (*cobra.Command).Name)
	c.Args = func(_ *cobra.Command, args []string) error {
		if len(args) > 0 {
			return &unknownName{What: "shell", Name: args[0], Known: shells}
		}
		return nil
	}
}

// names completes the names that begin with what was typed. Shells that can show their texts do so.
func names(all completer) completionFunc {
	return func(_ *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
		var found []string
		for _, r := range all(args) {
			if strings.HasPrefix(r.name, typed) {
				found = append(found, strings.TrimSuffix(r.name+"\t"+r.text, "\t"))
			}
		}
		return found, cobra.ShellCompDirectiveNoFileComp
	}
}

// namesOrFiles leaves it to the shell to complete a file if no name fits.
func namesOrFiles(all completer) completionFunc {
	return func(c *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
		found, directive := names(all)(c, args, typed)
		if len(found) == 0 {
			directive = cobra.ShellCompDirectiveDefault
		}
		return found, directive
	}
}

func directories(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	return nil, cobra.ShellCompDirectiveFilterDirs
}

// onlyFirst completes nothing after the first argument.
func onlyFirst(complete completionFunc) completionFunc {
	return func(c *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		return complete(c, args, typed)
	}
}

func words[T ~string](all ...T) completer {
	return func([]string) []row { return each(all, func(word T) row { return row{name: string(word)} }) }
}

func (a *app) scenarioNames([]string) []row {
	return each(a.scenarios, func(s *runner.Scenario) row { return row{s.ID, s.Summary} })
}

func (a *app) listedNames([]string) []row {
	return append(each(a.sections(), func(s section) row { return row{s.id, s.title} }), a.scenarioNames(nil)...)
}

// givenScenarios returns the scenario that the arguments name, or all while there are no arguments.
func (a *app) givenScenarios(args []string) []*runner.Scenario {
	return slices.DeleteFunc(slices.Clone(a.scenarios), func(s *runner.Scenario) bool {
		return len(args) > 0 && s.ID != args[0]
	})
}

func (a *app) mistakeNames(args []string) (rows []row) {
	for _, s := range a.givenScenarios(args) {
		for _, m := range s.Mistakes {
			rows = append(rows, row{m.ID, m.Summary})
		}
	}
	return rows
}

// completeSetting completes the NAME= of a parameter.
func (a *app) completeSetting(c *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
	var rows []row
	for _, s := range a.givenScenarios(args) {
		for _, p := range s.Parameters {
			rows = append(rows, row{p.ID + "=", p.Summary + ": " + runner.RangeOf(p)})
		}
	}
	found, directive := names(func([]string) []row { return rows })(c, args, typed)
	return found, directive | cobra.ShellCompDirectiveNoSpace
}

func profileNames([]string) []row {
	return each(faults.Profiles(), func(p faults.Profile) row { return row{string(p.ID), p.Summary} })
}

func strategyNames([]string) []row {
	return each(strategy.All(), func(s strategy.Strategy) row { return row{s.ID, s.Summary} })
}

func modelNames([]string) []row {
	return each(historycheck.Names(), func(m historycheck.Name) row { return row{m.ID, m.Summary} })
}

func levelNames([]string) []row {
	return each(isolation.AllLevels(), func(l isolation.Level) row {
		return row{strings.ReplaceAll(l.String(), " ", "-"), l.Summary()} // one word for the shell
	})
}

func designNames([]string) []row {
	return each(compare.Designs(), func(d compare.Design) row { return row{d.ID, d.Summary} })
}

func lessonNames([]string) []row {
	return append(each(course.Lessons(), func(l course.Lesson) row { return row{l.ID, l.Title()} }),
		each(course.Challenges(), func(c course.Challenge) row { return row{c.Name(), c.Title} })...)
}
