package cli

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"seedbed.example/internal/run/runner"
)

// programName returns the name of the program, for help texts.
func programName() string { return strings.TrimSuffix(filepath.Base(os.Args[0]), ".exe") }

// adaptHelp adapts the help texts, which are written for the seedbed program, to a
// program with another name or without the scenario raft.
func (a *app) adaptHelp(c *cobra.Command) {
	adapt := strings.NewReplacer("  seedbed ", "  "+programName()+" ").Replace
	if _, err := runner.Find(a.scenarios, "raft"); err != nil && len(a.scenarios) > 0 {
		c.Example = withoutLines(c.Example, "--mistake")
		adapt = strings.NewReplacer("  seedbed ", "  "+programName()+" ", " raft", " "+a.scenarios[0].ID, "/raft-staleLeaderRead", "/"+a.scenarios[0].ID).Replace
	}
	c.Long, c.Example = adapt(c.Long), adapt(c.Example)
	for _, sub := range c.Commands() {
		a.adaptHelp(sub)
	}
}

// withoutLines removes the lines that contain a word.
func withoutLines(text, word string) string {
	var lines []string
	for _, line := range strings.Split(text, "\n") {
		if !strings.Contains(line, word) {
			lines = append(lines, line)
		}
	}
	return strings.Join(lines, "\n")
}

// firstHunt is the example in the help of the program.
func (a *app) firstHunt() string {
	if _, err := runner.Find(a.scenarios, "raft"); err == nil {
		return "To find a bug that is injected into Raft:\n\n  seedbed hunt raft --mistake raft.staleLeaderRead --faults network"
	}
	return "To find a run that fails:\n\n  seedbed hunt raft"
}

// commandGroups has the commands by what their user has.
var commandGroups = []struct {
	title string
	names []string
}{
	{"If you have a saved failure:", []string{"replay", "shrink", "view"}},
	{"If you have Go code:", []string{"doctor", "env", "test", "vet"}},
	{"If you have a scenario, such as a bundled protocol:", []string{"hunt", "list", "run", "zoo"}},
	{"If you have a recorded history, or a program for Maelstrom:", []string{"check", "maelstrom"}},
	{"If you teach or learn:", []string{"compare", "learn", "serve"}},
	{"If you have many machines:", []string{"findings", "work"}},
}

// groupCommands makes the help list the commands in their groups. Those in none come last.
func groupCommands(root *cobra.Command) {
	for _, group := range commandGroups {
		root.AddGroup(&cobra.Group{ID: group.title, Title: group.title})
		for _, c := range root.Commands() {
			if slices.Contains(group.names, c.Name()) {
				c.GroupID = group.title
			}
		}
	}
}
