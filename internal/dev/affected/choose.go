package main

import (
	"fmt"
	"path"
	"slices"
	"strings"
)

// A choice is a step that must run.
type choice struct{ step, reason string }

// choose returns the steps that some changed files can affect, in their order.
func choose(t *tree, steps []step, changed []string) (chosen []choice) {
	reasonForAll := whyAll(t, steps, changed)
	for _, s := range steps {
		reason := reasonForAll
		if reason == "" {
			reason = s.whyAffected(t, changed)
		}
		if reason != "" {
			chosen = append(chosen, choice{s.name, reason})
		}
	}
	return chosen
}

// whyAll returns the reason to run all steps, or "".
func whyAll(t *tree, steps []step, changed []string) string {
	for _, file := range changed {
		if matches(file, usedByAll) {
			return fmt.Sprintf("all steps use %q", file)
		}
		named := slices.ContainsFunc(steps, func(s step) bool { return matches(file, s.files) || matches(file, s.tests) })
		if !named && t.owner(file) == "" && !matches(file, checkedByGate) {
			return fmt.Sprintf("internal/dev/affected does not know %q", file)
		}
	}
	return ""
}

// whyAffected returns how the first of the files that can affect the step does so, or "".
func (s step) whyAffected(t *tree, changed []string) string {
	tested := s.testedPackages(t)
	roots := slices.Concat(s.builds, tested)
	for _, dir := range tested {
		roots = append(roots, t.packages[dir].testImports...)
	}
	built := t.withImports(roots)
	for _, file := range changed {
		if matches(file, s.files) || s.text != nil && s.text.Match(t.testOfRootModule(file)) {
			return fmt.Sprintf("it checks %q", file)
		}
		// The second condition is for files outside of packages, such as the go.mod of some modules.
		if slices.Contains(tested, t.owner(file)) || matches(file, s.tests) {
			return fmt.Sprintf("it tests %q", file)
		}
		for _, dir := range t.compiledInto(file) {
			if built[dir] {
				return fmt.Sprintf("it builds package %s, which has %q", dir, file)
			}
		}
	}
	return ""
}

func (s step) testedPackages(t *tree) (tested []string) {
	for _, top := range s.tests {
		for _, dir := range t.packagesIn(top) {
			if strings.Contains(t.packages[dir].testSource, s.having) {
				tested = append(tested, dir)
			}
		}
	}
	return tested
}

// matches reports whether one of the patterns of [path.Match] fits a file, or a directory around it.
func matches(file string, patterns []string) bool {
	for name := file; name != "."; name = path.Dir(name) {
		for _, pattern := range patterns {
			if ok, _ := path.Match(pattern, name); ok {
				return true
			}
		}
	}
	return false
}
