package main

import (
	"fmt"
	"os"
	"path"
	"slices"
	"strings"
)

// A choice is a step that must run.
type choice struct{ step, reason string }

// choose returns the steps that some changed files can affect, in their order.
func choose(steps []step, changed []string) (chosen []choice) {
	reasonForAll := whyAll(steps, changed)
	for _, s := range steps {
		if s.random {
			continue
		}
		reason := reasonForAll
		if reason == "" {
			reason = s.whyAffected(changed)
		}
		if reason != "" {
			chosen = append(chosen, choice{s.name, reason})
		}
	}
	return chosen
}

// whyAll returns the reason to run all steps, or "".
func whyAll(steps []step, changed []string) string {
	for _, file := range changed {
		if matches(file, usedByAll) {
			return fmt.Sprintf("all steps use %q", file)
		}
		named := slices.ContainsFunc(steps, func(s step) bool { return matches(file, s.files) })
		if !named && !matches(file, checkedByGate) {
			return fmt.Sprintf("internal/dev/affected does not know %q", file)
		}
	}
	return ""
}

// whyAffected returns how the first of the files that can affect the step does so, or "".
func (s step) whyAffected(changed []string) string {
	for _, file := range changed {
		isTest := strings.HasSuffix(file, "_test.go") || strings.Contains(file, "/testdata/")
		text, _ := os.ReadFile(file) // a deleted file has none
		switch {
		case matches(file, s.files), isTest && s.text != nil && s.text.Match(text):
			return fmt.Sprintf("it checks %q", file)
		case s.builds && !isTest && matches(file, code):
			return fmt.Sprintf("it may build %q", file)
		}
	}
	return ""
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
