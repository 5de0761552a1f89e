package cli

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"seedbed.example/internal/base/goflags"
	"seedbed.example/internal/base/variables"
	"seedbed.example/internal/teach/bundled"
)

// A vocabulary has the commands and flags that a page may name.
type vocabulary struct {
	root      *cobra.Command
	testFlags []string // of the command test, which parses its arguments itself
}

func newVocabulary(t *testing.T) vocabulary {
	root := (&app{scenarios: bundled.All(), out: io.Discard, err: io.Discard}).rootCommand()
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	root.InitDefaultVersionFlag()
	v := vocabulary{root: root, testFlags: []string{"help", "h"}}

	// The command test has the flags in its line of usage, and those of go test.
	for _, match := range regexp.MustCompile(`\[-([\w-]+)`).FindAllStringSubmatch(subcommand(root, "test").Use, -1) {
		v.testFlags = append(v.testFlags, match[1])
	}
	for _, topic := range []string{"build", "test", "testflag"} {
		help, err := exec.CommandContext(t.Context(), "go", "help", topic).Output()
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range regexp.MustCompile(`(?m)^\t-(\w+)`).FindAllStringSubmatch(string(help), -1) {
			v.testFlags = append(v.testFlags, match[1])
		}
	}
	return v
}

// subcommand returns nil if there is none with that name.
func subcommand(c *cobra.Command, name string) *cobra.Command {
	for _, sub := range c.Commands() {
		if sub.Name() == name || sub.HasAlias(name) {
			return sub
		}
	}
	return nil
}

var (
	fencedCode   = regexp.MustCompile("(?ms)^ *```(\\w*)\n(.*?)^ *```$")
	indentedCode = regexp.MustCompile(`(?m)^(?:    |\t).*$`)
	inlineCode   = regexp.MustCompile("`([^`]+)`")
	quotedText   = regexp.MustCompile(`'[^']*'|"[^"$]*"`)
	// A command begins a line, or follows an operator of the shell or a label such as "Replay:". Variables may be set
	// before it. It ends at the next operator or comment, or at a wide gap, after which tables have other text.
	seedbedCall = regexp.MustCompile(`(?:^|[;&|(:$]) *(?:[A-Z_]+=\S* +)*` +
		`(?:(?:\./)?seedbed|go run (?:\.|seedbed\.example)/cmd/seedbed)((?: [^\s;&|()#<>]+)+)`)
	commandName  = regexp.MustCompile(`^[a-z]+$`) // unlike a placeholder, such as COMMAND
	flagName     = regexp.MustCompile(`^(--?)([a-zA-Z][\w.-]*)`)
	variableName = regexp.MustCompile(`\bSEEDBED_[A-Z0-9_]+`)
)

// callsIn returns the arguments of each call of the command in the code of a Markdown text.
func callsIn(text string) (calls [][]string) {
	text = strings.ReplaceAll(text, "\r\n", "\n")
	text = regexp.MustCompile(` *\\\n\s*`).ReplaceAllString(text, " ")
	var lines []string
	for _, block := range fencedCode.FindAllStringSubmatch(text, -1) {
		if block[1] != "go" {
			lines = append(lines, strings.Split(block[2], "\n")...)
		}
	}
	text = fencedCode.ReplaceAllString(text, "")
	lines = append(lines, indentedCode.FindAllString(text, -1)...)
	for _, span := range inlineCode.FindAllStringSubmatch(text, -1) {
		lines = append(lines, strings.Join(strings.Fields(span[1]), " ")) // it may continue on the next line
	}
	for _, line := range lines {
		line = quotedText.ReplaceAllString(strings.TrimSpace(line), "TEXT")
		for _, call := range seedbedCall.FindAllStringSubmatch(line, -1) {
			calls = append(calls, strings.Fields(call[1]))
		}
	}
	return calls
}

// checkCall returns an error if the arguments name a command or a flag that does not exist.
func (v vocabulary) checkCall(args []string) error {
	c := v.root
	for _, arg := range args {
		arg = strings.Trim(arg, "[]") // optional, in a line of usage
		flag := flagName.FindStringSubmatch(arg)
		switch {
		case arg == "--" || arg == "-args":
			return nil // the rest is for another program
		case flag != nil:
			if !v.hasFlag(c, flag[1], flag[2]) {
				return fmt.Errorf("%s has no flag %s", c.Name(), flag[0])
			}
		case c.HasSubCommands() && commandName.MatchString(arg) && arg != "flags" && arg != "command":
			sub := subcommand(c, arg)
			if sub != nil {
				c = sub
			} else if arg != "json" && arg != "text" { // the values of --format, which may come before a subcommand
				return fmt.Errorf("there is no command %s", arg)
			}
		}
	}
	return nil
}

func (v vocabulary) hasFlag(c *cobra.Command, dashes, name string) bool {
	if c.DisableFlagParsing {
		// A flag with a dot belongs to a library of the test, such as -ginkgo.skip.
		name = goflags.Name(dashes + name)
		return slices.Contains(v.testFlags, name) || strings.Contains(name, ".")
	}
	c.InitDefaultHelpFlag()
	if dashes == "-" {
		return len(name) == 1 && c.Flags().ShorthandLookup(name) != nil
	}
	return c.Flag(name) != nil
}

// problemsIn describes each command, flag and variable in a Markdown text that does not exist.
func (v vocabulary) problemsIn(text string) (problems []string) {
	for _, args := range callsIn(text) {
		if err := v.checkCall(args); err != nil {
			problems = append(problems, fmt.Sprintf("seedbed %s: %v", strings.Join(args, " "), err))
		}
	}
	for _, name := range variableName.FindAllString(text, -1) {
		notes, err := variables.Check([]string{name + "=1"})
		if len(notes) > 0 || err != nil {
			problems = append(problems, "there is no variable "+name)
		}
	}
	return problems
}

func TestPagesNameOnlyWhatExists(t *testing.T) {
	v := newVocabulary(t)
	repository := os.DirFS("..")
	calls := 0
	err := fs.WalkDir(repository, ".", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && (path == ".git" || path == "testdata/released" || entry.Name() == "vendor"):
			return fs.SkipDir
		case filepath.Ext(path) != ".md":
			return nil
		}
		text, err := fs.ReadFile(repository, path)
		if err != nil {
			return err
		}
		calls += len(callsIn(string(text)))
		for _, problem := range v.problemsIn(string(text)) {
			t.Errorf("%s: %s", path, problem)
		}
		return nil
	})
	if err != nil || calls < 200 {
		t.Errorf("checked %d command lines, want hundreds; error: %v", calls, err)
	}
}

func TestWrongNamesOnAPageAreNoticed(t *testing.T) {
	v := newVocabulary(t)
	for text, want := range map[string]string{
		"Run `seedbed\nhunts raft`.":                               "no command hunts",
		"    go run ./cmd/seedbed hunt raft --seed 1":              "no flag --seed",
		"    A=1 ./seedbed cache trim --old # comment":             "no flag --old",
		"    seedbed hunt raft \\\n      --fast":                   "no flag --fast",
		"```sh\n$ cd x && seedbed learn begin\n```":                "no command begin",
		"    Replay: seedbed replay FILE -explain":                 "no flag -explain",
		"`eval \"$(seedbed environment)\"`":                        "no command environment",
		"`seedbed test -seeds 5 -run 'A|B' -leak`":                 "no flag -leak",
		"Set SEEDBED_SPEED.":                                       "no variable SEEDBED_SPEED",
		"`SEEDBED_SEED=1 seedbed test -race -count=2 ./... | tee`": "",
		"`seedbed maelstrom test -w echo --bin x -- --own`":        "",
		"    cp -r ../seedbed other; seedbed --version":            "",
	} {
		got := strings.Join(v.problemsIn(text), "\n")
		if !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
