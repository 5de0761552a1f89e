package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/internal/base/gocmd"
)

// A mutation replaces a text that occurs once in a file.
type mutation struct {
	name     string
	file     string
	old, new string
	expected []tests // to notice it, the cheapest first
}

// tests are those of a package that match a pattern of go test -run. The empty pattern matches all.
type tests struct{ dir, run string }

var errSurvived = errors.New("it survived")

// apply returns the text of the mutated file in the module at root.
func (m mutation) apply(root string) (string, error) {
	text, err := os.ReadFile(filepath.Join(root, m.file))
	if err != nil {
		return "", err
	}
	if n := strings.Count(string(text), m.old); n != 1 {
		return "", fmt.Errorf("%s has %q %d times: want it once", m.file, m.old, n)
	}
	return strings.Replace(string(text), m.old, m.new, 1), nil
}

// try returns the first test that fails with the mutation. It runs the expected tests and then, if rest is set, their
// whole packages and all others.
func (m mutation) try(ctx context.Context, tree string, rest bool) (killer string, err error) {
	order := slices.Clone(m.expected)
	var dirs []string
	if rest {
		for _, t := range m.expected {
			dirs = append(dirs, t.dir)
		}
		others, err := testedPackages(ctx, tree)
		if err != nil {
			return "", err
		}
		dirs = append(dirs, others...)
	}
	for _, dir := range dirs {
		if whole := (tests{dir: dir}); !slices.Contains(order, whole) {
			order = append(order, whole)
		}
	}
	for _, t := range order {
		failed, err := m.test(ctx, tree, t)
		if err != nil {
			return "", err
		}
		if failed == nil {
			continue
		}
		if again, err := failed.firstFailure(ctx, tree); err != nil || again != nil {
			return "", errors.Join(fmt.Errorf("%v does not pass without the mutation", failed), err)
		}
		return failed.String(), nil
	}
	return "", errSurvived
}

// test runs tests while the file is mutated, and returns their first failure.
func (m mutation) test(ctx context.Context, tree string, t tests) (*tests, error) {
	file := filepath.Join(tree, m.file)
	original, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	mutated, err := m.apply(tree)
	if err != nil {
		return nil, err
	}
	if err := os.WriteFile(file, []byte(mutated), 0o666); err != nil {
		return nil, err
	}
	failed, err := t.firstFailure(ctx, tree)
	return failed, errors.Join(err, os.WriteFile(file, original, 0o666))
}

// testedPackages returns the directories of the packages that have tests.
func testedPackages(ctx context.Context, tree string) (dirs []string, err error) {
	const format = `{{if or .TestGoFiles .XTestGoFiles}}.{{slice .ImportPath (len .Module.Path)}}{{end}}`
	list := gocmd.Go{Dir: tree}.Command(ctx, "list", "-tags=long", "-f", format, "./...")
	list.Stderr = os.Stderr
	output, err := list.Output()
	for _, dir := range strings.Fields(string(output)) {
		dirs = append(dirs, strings.TrimPrefix(dir, "./"))
	}
	return dirs, err
}

func (t tests) String() string {
	return t.dir + " " + strings.NewReplacer("^", "", "$", "").Replace(t.run)
}

var failedTest = regexp.MustCompile(`(?m)^--- FAIL: (\S+)`)

// firstFailure runs the tests, and returns the one that has failed, or nil. If their process has crashed or timed
// out, it returns all of them.
func (t tests) firstFailure(ctx context.Context, tree string) (*tests, error) {
	// simtest and rapid save failures here, and would replay them in later runs.
	for _, dir := range []string{"testdata", "testdata/seedbed", "testdata/rapid"} {
		dir = filepath.Join(tree, t.dir, dir)
		if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) {
			defer os.RemoveAll(dir)
		}
	}
	command := []string{"test", "-vet=off"}
	if t.dir == machines { // after go test, their binary would build itself a second time
		command = []string{"tool", "simtest"}
	}
	arguments := append(command, "-tags=long", "-count=1", "-failfast", "-run="+t.run, "./"+t.dir)
	test := gocmd.Go{Dir: tree}.Command(ctx, arguments...)
	test.Cancel = func() error { return test.Process.Signal(os.Interrupt) } // so that it waits for the tests
	output, err := test.CombinedOutput()
	switch name := failedTest.FindSubmatch(output); {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case err == nil:
		return nil, nil
	case name != nil:
		_, subtests, _ := strings.Cut(t.run, "/")
		return &tests{t.dir, strings.TrimSuffix("^"+string(name[1])+"$/"+subtests, "/")}, nil
	case regexp.MustCompile(`(?m)^FAIL\t\S+\t[\d.]+s$`).Match(output):
		return &t, nil
	default:
		return nil, fmt.Errorf("the tests of %s did not run: %w\n%s", t.dir, err, output)
	}
}
