package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/cli"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/scenarios/builtin"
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

// flagsOf returns the names of the flags in a help text, as code and without their arguments.
func flagsOf(help string) (names []string) {
	for _, flag := range helpLines(help, "Flags") {
		if flag[0] != helpFlag && flag[0] != "" {
			names = append(names, code(flagName.FindString(flag[0])))
		}
	}
	return names
}

// flagName matches the name of a flag, with its shorthand if it has one.
var flagName = regexp.MustCompile(`^(-\w, )?--[\w-]+`)

// commands lists each command with its purpose and the names of its flags. The details are left to its help.
func commands() (string, error) {
	help, err := seedbed("help")
	if err != nil {
		return "", err
	}
	return commandsBelow(nil, help)
}

// commandsBelow returns an item for each command that a help text lists, followed by the items of its subcommands.
func commandsBelow(parent []string, parentHelp string) (string, error) {
	var b strings.Builder
	for _, sub := range commandsOf(parentHelp) {
		if sub[0] == "help" {
			continue
		}
		path := append(slices.Clip(parent), sub[0])
		name := strings.Join(path, " ")
		help, err := seedbed(slices.Concat([]string{"help"}, path)...)
		if err != nil {
			return "", err
		}
		b.WriteString(describeCommand(name, sub[1], help))

		var below string
		switch name {
		case "completion": // its subcommands come from the library that parses flags
		case "compare":
			below, err = comparisons(help)
		default:
			below, err = commandsBelow(path, help)
		}
		if err != nil {
			return "", err
		}
		b.WriteString(below)
	}
	return b.String(), nil
}

// pagesOfCommands has the page for each command about which the manual says more.
var pagesOfCommands = map[string]string{
	"cache":          "install.md#the-cache",
	"check":          "checks.md#histories-from-other-tools",
	"compare":        "../course/services.md",
	"completion":     "install.md#shell-completion",
	"findings":       "fleet.md#how-failures-are-grouped",
	"hunt":           "search.md#hunts",
	"learn":          "../course/README.md#the-lessons",
	"learn archive":  "../course/README.md#preparation",
	"learn grade":    "../course/README.md#grading",
	"learn prepare":  "../course/README.md#preparation",
	"maelstrom test": "../course/maelstrom.md",
	"replay":         "repro-files.md#results-of-a-replay",
	"serve":          "../course/playground.md",
	"test":           "gotests.md#running-a-search",
	"vet":            "nodes.md#determinism",
	"work":           "fleet.md",
}

// describeCommand returns an item of the list of commands.
func describeCommand(name, purpose, help string) string {
	var b strings.Builder
	usage := code(strings.TrimSuffix(helpLines(help, "Usage")[0][0], " [flags]"))
	if page, ok := pagesOfCommands[name]; ok {
		usage = "[" + usage + "](" + page + ")"
	}
	fmt.Fprintf(&b, "- %s: %s.\n", usage, plain(purpose))
	flags := flagsOf(help)
	if len(flags) > 0 {
		fmt.Fprintf(&b, "  Flags: %s.\n", strings.Join(flags, ", "))
	}
	return b.String()
}

// comparisons names the subcommands of compare and their flags. The course describes them.
func comparisons(help string) (string, error) {
	var names, flags []string
	for _, sub := range commandsOf(help) {
		help, err := seedbed("help", "compare", sub[0])
		if err != nil {
			return "", err
		}
		names = append(names, code(sub[0]))
		flags = append(flags, flagsOf(help)...)
	}
	slices.Sort(flags)
	flags = slices.Compact(flags)
	return fmt.Sprintf("  Comparisons: %s.\n  Flags of some or all: %s.\n", strings.Join(names, ", "), strings.Join(flags, ", ")), nil
}

// An entry is an item of a section of the list command.
type entry struct{ ID, Summary string }

func entriesOf(section string) (entries []entry, err error) {
	output, err := seedbed("list", section, "--format", "json")
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal([]byte(output), &entries)
	return entries, err
}

// listed returns a function that makes the table of a section of the list command.
func listed(section string) func() (string, error) {
	return func() (string, error) {
		entries, err := entriesOf(section)
		rows := table{{"name", "meaning"}}
		for _, e := range entries {
			rows = append(rows, []string{code(e.ID), plain(e.Summary)})
		}
		return rows.String(), err
	}
}

// namesOnly is like [listed], but leaves the meanings to the list command.
func namesOnly(section string) func() (string, error) {
	return func() (string, error) {
		entries, err := entriesOf(section)
		var names []string
		for _, e := range entries {
			names = append(names, code(e.ID))
		}
		return strings.Join(names, ", "), err
	}
}

// kindsOfFault names the fields of each kind. The list command has their meanings and ranges.
func kindsOfFault() (string, error) {
	rows := table{{"fault", "what happens", "fields"}}
	for _, k := range faults.Kinds() {
		if faults.IsOnRequest(k) {
			k.Summary += " (on request)"
		}
		var fields []string
		for _, p := range k.Parameters {
			fields = append(fields, code(p.ID))
		}
		rows = append(rows, []string{code(k.ID), plain(k.Summary), strings.Join(fields, ", ")})
	}
	return rows.String(), nil
}

// scenarioNames only names the bundled scenarios. They are used through the command, which describes them.
func scenarioNames() (string, error) {
	var names []string
	for _, s := range bundled.All() {
		names = append(names, code(s.ID))
	}
	return strings.Join(names, ", "), nil
}
