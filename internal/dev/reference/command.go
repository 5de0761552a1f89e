package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/cli"
	"seedbed.example/internal/base/cachedir"
	"seedbed.example/scenarios/builtin"
	"seedbed.example/sim/faults"
)

// beCommand makes this process the seedbed command if [seedbed] has started it.
func beCommand() {
	if os.Args[0] == "seedbed" {
		cli.Main(builtin.All()...)
	}
}

// seedbed returns the output of the command.
func seedbed(args ...string) (string, error) {
	self, err := os.Executable()
	if err != nil {
		return "", err
	}
	command := exec.Command(self, args...)
	command.Args[0], command.Stderr = "seedbed", os.Stderr
	output, err := command.Output()
	if err != nil {
		return "", fmt.Errorf("seedbed %s: %w", strings.Join(args, " "), err)
	}
	return string(output), nil
}

// helpFlag is the flag that every command has.
const helpFlag = "-h, --help"

// helpLines returns the indented lines below a heading of a help text, each split at its first wide gap.
func helpLines(help, heading string) (lines [][2]string) {
	_, rest, _ := strings.Cut(help, "\n"+heading+":\n")
	section, _, _ := strings.Cut(rest, "\n\n")
	for line := range strings.Lines(section) {
		gap := "  "
		if listsCommands.MatchString(heading + ":") { // the longest name has only one space after it
			gap = " "
		}
		name, text, _ := strings.Cut(strings.TrimSpace(line), gap)
		lines = append(lines, [2]string{name, strings.TrimSpace(text)})
	}
	return lines
}

// listsCommands matches the headings of a help text below which it has commands.
var listsCommands = regexp.MustCompile(`(?m)^(Available Commands|Additional Commands|If you .*):$`)

// commandsOf returns the name and the purpose of each command that a help text lists, sorted.
func commandsOf(help string) (all [][2]string) {
	_, usage, _ := strings.Cut(help, "\nUsage:\n")
	for _, heading := range listsCommands.FindAllStringSubmatch(usage, -1) {
		all = append(all, helpLines(usage, heading[1])...)
	}
	slices.SortFunc(all, func(a, b [2]string) int { return strings.Compare(a[0], b[0]) })
	return all
}

// flagsOf returns the name and the meaning of each flag in a help text.
func flagsOf(help string) [][2]string {
	return slices.DeleteFunc(helpLines(help, "Flags"), func(flag [2]string) bool { return flag[0] == helpFlag })
}

// A commandHelp is the help text of a command. The name is without "seedbed".
type commandHelp struct{ name, text string }

// helpTexts returns the help of a command, and then that of each one below it that gets a section.
func helpTexts(path ...string) ([]commandHelp, error) {
	text, err := seedbed(slices.Concat([]string{"help"}, path)...)
	if err != nil {
		return nil, err
	}
	name := strings.Join(path, " ")
	all := []commandHelp{{name, text}}
	for _, sub := range commandsOf(text) {
		// Comparisons get a table, and the other two have the texts of the library that parses flags.
		if name == "compare" || name == "completion" || sub[0] == "help" {
			continue
		}
		below, err := helpTexts(append(slices.Clip(path), sub[0])...)
		if err != nil {
			return nil, err
		}
		all = append(all, below...)
	}
	return all, nil
}

// commands describes each command as its help does.
func commands() (string, error) {
	all, err := helpTexts()
	if err != nil {
		return "", err
	}
	root, subcommands := all[0], all[1:]
	index := table{{"command", "purpose"}}
	for _, sub := range commandsOf(root.text) {
		if sub[0] != "help" {
			index = append(index, []string{fmt.Sprintf("[%s](#seedbed-%[1]s)", sub[0]), plain(sub[1])})
		}
	}
	shared := sharedFlags(subcommands)
	sharedRows := table{{"flag", "meaning"}}
	for _, name := range slices.Sorted(maps.Keys(shared)) {
		sharedRows = append(sharedRows, []string{code(name), plain(shared[name])})
	}
	var b strings.Builder
	fmt.Fprintf(&b, "%v\n## Shared flags\n\n%v", index, sharedRows)
	for _, help := range subcommands {
		b.WriteString(describeCommand(help, shared))
		if help.name == "compare" {
			rows, err := comparisons(help.text)
			if err != nil {
				return "", err
			}
			fmt.Fprintf(&b, "\n%v", rows)
		}
	}
	return b.String(), nil
}

// sharedFlags returns the meanings of the flags that are the same in several commands, by their names.
func sharedFlags(all []commandHelp) map[string]string {
	shared := make(map[string]string)
	seen := make(map[[2]string]bool)
	for _, help := range all {
		for _, flag := range flagsOf(help.text) {
			if seen[flag] {
				shared[flag[0]] = flag[1]
			}
			seen[flag] = true
		}
	}
	return shared
}

// describedElsewhere has a link for each command whose help would only repeat another page.
var describedElsewhere = map[string]string{
	"cache":          "[The cache](install.md#the-cache)",
	"cache trim":     "[The cache](install.md#the-cache)",
	"check":          "[Histories from other tools](checks.md#histories-from-other-tools)",
	"compare":        "[Comparisons](../course/services.md)",
	"completion":     "[Shell completion](install.md#shell-completion)",
	"findings":       "[Fleets](fleet.md#how-failures-are-grouped)",
	"learn":          "[The lessons](../course/README.md#the-lessons)",
	"learn archive":  "[Preparation](../course/README.md#preparation)",
	"learn grade":    "[Grading](../course/README.md#grading)",
	"learn prepare":  "[Preparation](../course/README.md#preparation)",
	"maelstrom test": "[Maelstrom](../course/maelstrom.md)",
	"replay":         "[Results of a replay](repro-files.md#results-of-a-replay) and [Reports](reports.md#commands)",
	"serve":          "[The playground](../course/playground.md)",
	"test":           "[Searching Go tests](gotests.md#running-a-search)",
	"version":        "[Installing](install.md)",
	"work":           "[Fleets](fleet.md)",
}

// description returns the text with which the help begins, or a link in its place.
func (h commandHelp) description() string {
	if link, ok := describedElsewhere[h.name]; ok {
		return "See " + link + "."
	}
	text, _, _ := strings.Cut(h.text, "\n\nUsage:\n")
	text, _, _ = strings.Cut(text, "\n\nSharing a hunt with other machines is optional") // which depends on how it was built
	text = regexp.MustCompile(`(?m)^ {1,3}(\S)`).ReplaceAllString(text, "    $1")
	return strings.TrimSpace(text)
}

func describeCommand(help commandHelp, shared map[string]string) string {
	var b strings.Builder
	fmt.Fprintf(&b, "\n## seedbed %s\n", help.name)
	usage := strings.TrimSuffix(helpLines(help.text, "Usage")[0][0], " [flags]")
	if usage != "seedbed "+help.name { // without arguments, it would only repeat the heading
		fmt.Fprintf(&b, "\n    %s\n", usage)
	}
	fmt.Fprintf(&b, "\n%s\n", help.description())
	own := table{{"flag", "meaning"}}
	var others []string
	for _, flag := range flagsOf(help.text) {
		if shared[flag[0]] == flag[1] {
			name, _, _ := strings.Cut(flag[0], " ")
			others = append(others, code(name))
		} else {
			own = append(own, []string{code(flag[0]), plain(flag[1])})
		}
	}
	if len(own) > 1 {
		fmt.Fprintf(&b, "\n%v", own)
	}
	if len(others) > 0 {
		fmt.Fprintf(&b, "\n[Shared flags](#shared-flags): %s.\n", strings.Join(others, ", "))
	}
	return b.String()
}

// comparisons returns a row for each subcommand of compare. Their long texts belong to the course.
func comparisons(help string) (table, error) {
	rows := table{{"comparison", "subject", "flags"}}
	for _, sub := range commandsOf(help) {
		help, err := seedbed("help", "compare", sub[0])
		if err != nil {
			return nil, err
		}
		var flags []string
		for _, flag := range flagsOf(help) {
			flags = append(flags, code(flag[0]))
		}
		rows = append(rows, []string{code(sub[0]), plain(sub[1]), strings.Join(flags, ", ")})
	}
	return rows, nil
}

// listed returns a function that makes the table of a section of the list command.
func listed(section string) func() (string, error) {
	return func() (string, error) {
		output, err := seedbed("list", section, "--format", "json")
		if err != nil {
			return "", err
		}
		var entries []struct{ ID, Summary string }
		err = json.Unmarshal([]byte(output), &entries)
		rows := table{{"name", "meaning"}}
		for _, e := range entries {
			rows = append(rows, []string{code(e.ID), plain(e.Summary)})
		}
		return rows.String(), err
	}
}

// modelsWithoutWorkloads leaves out the models that the table of workloads in checks.md describes.
func modelsWithoutWorkloads() (string, error) {
	checks, err := os.ReadFile(directory + "checks.md")
	if err != nil {
		return "", err
	}
	_, section, _ := strings.Cut(string(checks), "\n## Workloads")
	section, _, _ = strings.Cut(section, "\n#")
	namesOfRow := regexp.MustCompile("(?m)^\\| (`.*?`) \\|")
	described := strings.Join(namesOfRow.FindAllString(section, -1), "")

	models, err := listed("models")()
	rows := slices.DeleteFunc(slices.Collect(strings.Lines(models)), func(row string) bool {
		name := namesOfRow.FindStringSubmatch(row)
		return name != nil && strings.Contains(described, name[1])
	})
	return strings.Join(rows, ""), err
}

// checkersWithoutModels leaves out the checkers that have the same row in the list of models.
func checkersWithoutModels() (string, error) {
	checkers, err := listed("checkers")()
	if err != nil {
		return "", err
	}
	models, err := listed("models")()
	rows := slices.DeleteFunc(slices.Collect(strings.Lines(checkers)), func(row string) bool {
		return strings.HasPrefix(row, "| `") && strings.Contains(models, row)
	})
	return strings.Join(rows, ""), err
}

// usualRanges has the fields that many kinds of fault have. The page states their ranges once.
var usualRanges = map[string]string{
	"node":  "1 to N",
	"nodes": "1 to N, each at most once",
	"kinds": "names, each at most once",
	"rate":  "more than 0%, at most 100%",
	"times": "1 to 1000000000",
}

func kindsOfFault() (string, error) {
	usual := table{{"field", "values"}}
	for _, field := range slices.Sorted(maps.Keys(usualRanges)) {
		usual = append(usual, []string{code(field), usualRanges[field]})
	}
	rows := table{{"fault", "what happens", "fields"}}
	firstWith := make(map[string]string) // the first kind with each list of several fields
	for _, k := range faults.Kinds() {
		var fields []string
		for _, p := range k.Parameters {
			field := code(p.ID) + ": " + plain(p.Summary)
			if p.Range != usualRanges[p.ID] {
				field += " (" + p.Range + ")"
			}
			fields = append(fields, field)
		}
		cell := strings.Join(fields, "<br>")
		if first, ok := firstWith[cell]; ok {
			cell = "those of " + code(first)
		} else if len(fields) > 1 {
			firstWith[cell] = k.ID
		}
		rows = append(rows, []string{code(k.ID), plain(k.Summary), cell})
	}
	return usual.String() + "\n" + rows.String(), nil
}

func cacheEntries() (string, error) {
	rows := table{{"kind", "content", "removed by `seedbed cache trim`"}}
	for _, k := range cachedir.Kinds() {
		rows = append(rows, []string{k.ID, plain(k.Summary), map[bool]string{true: "yes", false: "no"}[k.Trimmed]})
	}
	return rows.String(), nil
}
