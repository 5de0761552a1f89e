package vet

import (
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

	"seedbed.example/internal/base/gocmd"
)

// A Finding is a place where simulated code is not deterministic, as JSON.
type Finding struct {
	File    string `json:"file"`
	Line    int    `json:"line"`
	Column  int    `json:"column"`
	Message string `json:"message"`
}

// A Result is that of [Packages], as JSON.
type Result struct {
	Findings   []Finding `json:"findings"`
	Examined   int       `json:"examined"`   // number of functions that run inside a simulation
	Unexamined []Finding `json:"unexamined"` // calls in them that were not followed
}

// Packages runs go vet, which loads the packages, calls this program for each
// of them and caches the results.
func Packages(ctx context.Context, packages []string) (*Result, error) {
	for _, p := range packages {
		if strings.HasPrefix(p, "-") {
			return nil, fmt.Errorf("vet: %q is not a package: want packages, such as ./internal", p)
		}
	}
	self, err := ownPath()
	if err != nil {
		return nil, err
	}
	args := append([]string{"vet", "-vettool=" + self, "-json", "-seedbed.coverage"}, packages...)
	output, err := gocmd.Go{}.Output(ctx, args...)
	if err != nil {
		return nil, fmt.Errorf("the packages can't be checked: %w", err)
	}
	return readFindings(strings.NewReader(output))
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
func readFindings(out io.Reader) (*Result, error) {
	byCategory := make(map[string][]Finding)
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
					byCategory[f.Category] = append(byCategory[f.Category], Finding{file, line, column, f.Message})
				}
			}
		}
	}
	return &Result{
		Findings: sorted(byCategory[""]), Examined: len(sorted(byCategory[Examined])), Unexamined: sorted(byCategory[Unexamined]),
	}, nil
}

// sorted sorts findings and removes duplicates, since go vet checks a package again
// together with its tests.
func sorted(all []Finding) []Finding {
	slices.SortFunc(all, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line), cmp.Compare(a.Column, b.Column), cmp.Compare(a.Message, b.Message))
	})
	return append([]Finding{}, slices.Compact(all)...) // not null in JSON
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
