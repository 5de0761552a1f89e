package schedules

import (
	"bytes"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// A selector is one alternative of the flag -run.
type selector struct {
	tests    string // a regular expression
	subtests string // "", or the rest of the pattern with its slash
}

// selectors splits the flag -run as package testing does: at the bars and slashes outside of brackets.
func (b *Binary) selectors() []selector {
	pattern := b.Flag("run")
	var all []selector
	start, slash, depth, inClass := 0, -1, 0, false
	add := func(end int) {
		if slash < start {
			slash = end
		}
		all = append(all, selector{pattern[start:slash], pattern[slash:end]})
		start = end + 1
	}
	for i := 0; i < len(pattern); i++ {
		switch c := pattern[i]; {
		case c == '\\':
			i++
		case c == '[' || c == ']':
			inClass = c == '['
		case inClass:
		case c == '(':
			depth++
		case c == ')':
			depth--
		case depth == 0 && c == '|':
			add(i)
		case depth == 0 && c == '/' && slash < start:
			slash = i
		}
	}
	add(len(pattern))
	return all
}

// only returns a value for -run that selects what the arguments do, but only in the tests with these names.
func (b *Binary) only(names []string) string {
	var alternatives []string
	for _, s := range b.selectors() {
		pattern, err := regexp.Compile(s.tests)
		if err != nil {
			continue // package testing reports it when the tests run as with go test
		}
		selected := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !pattern.MatchString(name) })
		if len(selected) > 0 {
			alternatives = append(alternatives, "^("+strings.Join(selected, "|")+")$"+s.subtests)
		}
	}
	return strings.Join(alternatives, "|")
}

// testName need not begin a line: TestMain may have printed something without a newline.
var testName = regexp.MustCompile(`(?m)\bTest[\pL\pN_]*$`)

// list returns the names of the tests that -run selects.
func (b *Binary) list(ctx context.Context) ([]string, error) {
	output, err := b.command(ctx, "-test.list=.").CombinedOutput()
	if err != nil {
		return nil, fmt.Errorf("the test binary can't list its tests: %w: %s", err, bytes.TrimSpace(output))
	}
	names := testName.FindAllString(string(output), -1)
	return slices.DeleteFunc(names, func(name string) bool { return b.only([]string{name}) == "" }), nil
}
