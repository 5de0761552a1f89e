package cli

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/vet"
)

// finding is a place where simulated code is not deterministic, as JSON.
type finding struct {
	File    string `json:"file"`
	Line    int    `json:"line"`
	Column  int    `json:"column"`
	Message string `json:"message"`
}

// vetObject is the result of vet as JSON.
type vetObject struct {
	Findings   []finding `json:"findings"`
	Examined   int       `json:"examined"`   // number of functions that run inside a simulation
	Unexamined []finding `json:"unexamined"` // calls in them that were not followed
}

func (a *app) vetCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "vet [PACKAGE]...",
		Short: "find simulated code that is not deterministic",
		Long: `Checks the source code of packages, by default the one in this directory.
Simulated code must do the same in every run of a seed. The command reports where
it depends on the iteration order of a map, the real clock, randomness that
doesn't come from the seed, goroutines, package variables, files or the network.

Simulated code is the code of nodes and processes, the functions passed to the
engine, and everything that these call, also in other modules. Tests that only
start a simulation are not checked. Calls through interfaces are not followed:
without findings, the command prints which.
For details, see: go doc seedbed.example/internal/search/vet

A comment //seedbed:allow REASON suppresses the findings on its line and the next.

Exit codes: 0 no findings, 1 findings, 2 the packages can't be checked.`,
		Example: `  seedbed vet ./...
  seedbed vet ./protocols/raft --format json
  go vet -vettool=$(which seedbed) ./...`,
		RunE: func(c *cobra.Command, packages []string) error {
			result, err := vetPackages(c.Context(), packages)
			if err != nil {
				return err
			}
			if len(result.Findings) > 0 {
				a.code = exitViolated
			}
			if a.json() {
				a.print(result)
				return nil
			}
			for _, f := range result.Findings {
				fmt.Fprintf(a.out, "%s:%d:%d: %s\n", f.File, f.Line, f.Column, f.Message)
			}
			if len(result.Findings) == 0 {
				a.printExamined(result)
			}
			return nil
		},
	}
}

// printExamined says what it means that there are no findings.
func (a *app) printExamined(result *vetObject) {
	if result.Examined == 0 {
		fmt.Fprintln(a.out, "These packages have no simulated code: nothing was examined.")
		return
	}
	fmt.Fprintf(a.out, "No findings in %s of simulated code, and in what they call in other packages.\n",
		prose.LargeCount(result.Examined, "function"))
	names := each(result.Unexamined, func(f finding) string { return f.Message })
	slices.Sort(names)
	const shown = 5
	if names = slices.Compact(names); len(names) > shown {
		names = append(names[:shown], fmt.Sprintf("%d more (see --format json)", len(names)-shown))
	}
	if len(names) > 0 {
		fmt.Fprintf(a.out, "Not examined, because it is not known what they call: %s\n", strings.Join(names, ", "))
	}
}

// vetPackages runs go vet, which loads the packages, calls this program for each
// of them and caches the results.
func vetPackages(ctx context.Context, packages []string) (*vetObject, error) {
	for _, p := range packages {
		if strings.HasPrefix(p, "-") {
			return nil, fmt.Errorf("vet: %q is not a package: want packages, such as ./internal", p)
		}
	}
	self, err := ownPath()
	if err != nil {
		return nil, err
	}
	command := exec.CommandContext(ctx, "go", append([]string{"vet", "-vettool=" + self, "-json", "-seedbed.coverage"}, packages...)...)
	var out, errorText bytes.Buffer
	command.Stdout, command.Stderr = &out, &errorText
	if err := command.Run(); err != nil {
		if text := strings.TrimSpace(errorText.String()); text != "" {
			return nil, fmt.Errorf("the packages can't be checked:\n%s", text)
		}
		return nil, fmt.Errorf("the packages can't be checked: go vet: %w", err)
	}
	return readFindings(&out)
}

// ownPath returns the path of this program, under the name that it was called by.
func ownPath() (string, error) {
	path, err := exec.LookPath(os.Args[0])
	if err != nil {
		return os.Executable()
	}
	return filepath.Abs(path)
}

// readFindings reads the output of go vet -json, an object for each package.
func readFindings(out io.Reader) (*vetObject, error) {
	byCategory := make(map[string][]finding)
	for decoder := json.NewDecoder(out); ; {
		var byPackage map[string]map[string][]struct{ Category, Posn, Message string }
		if err := decoder.Decode(&byPackage); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return nil, fmt.Errorf("go vet -json: %w", err)
		}
		for _, byAnalyzer := range byPackage {
			for _, found := range byAnalyzer {
				for _, f := range found {
					file, line, column := splitPosition(f.Posn)
					byCategory[f.Category] = append(byCategory[f.Category], finding{file, line, column, f.Message})
				}
			}
		}
	}
	return &vetObject{
		Findings: sorted(byCategory[""]), Examined: len(sorted(byCategory[vet.Examined])), Unexamined: sorted(byCategory[vet.Unexamined]),
	}, nil
}

// sorted sorts findings and removes duplicates, since go vet checks a package again
// together with its tests.
func sorted(all []finding) []finding {
	slices.SortFunc(all, func(a, b finding) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line), cmp.Compare(a.Column, b.Column), cmp.Compare(a.Message, b.Message))
	})
	return emptyNotNull(slices.Compact(all))
}

// splitPosition parses file:line:column. It makes the file relative to the
// current directory if it is in there.
func splitPosition(position string) (file string, line, column int) {
	rest, last := cutLast(position)
	file, middle := cutLast(rest)
	line, _ = strconv.Atoi(middle)
	column, _ = strconv.Atoi(last)
	if here, err := os.Getwd(); err == nil {
		if relative, err := filepath.Rel(here, file); err == nil && filepath.IsLocal(relative) {
			file = relative
		}
	}
	return file, line, column
}

// cutLast splits text at its last colon.
func cutLast(text string) (before, after string) {
	i := max(strings.LastIndexByte(text, ':'), 0)
	return text[:i], strings.TrimPrefix(text[i:], ":")
}
