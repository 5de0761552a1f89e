//go:build linux

package outside

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A recipe says how to test the commands of the course that match a pattern, in which * is any word.
type recipe struct {
	pattern string
	test    commandTest
}

// A commandTest runs a command in an empty directory.
type commandTest func(t *testing.T, dir, command string)

// courseCommands returns the commands of all pages of the course, each once.
func courseCommands(t *testing.T) []string {
	pages, err := filepath.Glob(filepath.Join(clone(), "docs", "course", "*.md"))
	if err != nil {
		t.Fatal(err)
	}
	var commands []string
	for _, page := range pages {
		commands = append(commands, commandsIn(read(t, page))...)
	}
	slices.Sort(commands)
	return slices.Compact(commands)
}

// matches reports whether the recipe is for a command.
func (r recipe) matches(command string) bool {
	expression := strings.ReplaceAll(regexp.QuoteMeta(r.pattern), `\*`, `\S+`)
	return regexp.MustCompile("^" + expression + "$").MatchString(command)
}

// recipeFor returns the first recipe for a command. The quick ones come before the slow ones.
func recipeFor(command string) (found recipe, slow, ok bool) {
	for i, r := range slices.Concat(quickRecipes, slowRecipes) {
		if r.matches(command) {
			return r, i >= len(quickRecipes), true
		}
	}
	return recipe{}, false, false
}

// This also notices a new command that only the tests with the tag "slow" would run.
func TestCourseHasARecipeForEachCommand(t *testing.T) {
	used := make(map[string]bool)
	for _, command := range courseCommands(t) {
		r, _, ok := recipeFor(command)
		if !ok {
			t.Errorf("the course has a command that no test runs: %s\nAdd a recipe to recipes_test.go.", command)
		}
		used[r.pattern] = true
	}
	for _, r := range slices.Concat(quickRecipes, slowRecipes) {
		if !used[r.pattern] {
			t.Errorf("the course has no command for the recipe %q", r.pattern)
		}
	}
}

func TestCourseQuickCommands(t *testing.T) { runCourse(t, false) }

// runCourse runs either the quick or the slow commands of the course.
func runCourse(t *testing.T, slow bool) {
	for _, command := range courseCommands(t) {
		r, isSlow, ok := recipeFor(command)
		if ok && isSlow == slow {
			t.Run(command, func(t *testing.T) { r.test(t, emptyDirectory(t), command) })
		}
	}
}
