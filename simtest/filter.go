package simtest

import (
	"fmt"
	"regexp"
	"regexp/syntax"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// seedTest returns the name of the subtest for a seed.
func seedTest(seed uint64) string { return fmt.Sprintf("seed=%d", seed) }

// inSubtest calls f in a subtest, or in t itself if -run, -skip or -failfast leaves that out. These flags choose what is
// run, and must not hide what has been found.
func inSubtest(t *testing.T, name string, f func(*testing.T)) {
	t.Helper()
	ran := false
	t.Run(name, func(t *testing.T) {
		t.Helper()
		ran = true
		f(t)
	})
	if !ran {
		f(t)
	}
}

// A filter has the patterns with which -run selects the subtests of a test: one for each of its alternatives that
// matches the test. An empty filter selects all.
type filter []*regexp.Regexp

func filterOf(test string) filter { return parseFilter(flagValue("test.run"), test) }

func parseFilter(run, test string) (f filter) {
	names := strings.Split(test, "/")
	for _, alternative := range splitPattern(run, '|') {
		elements := splitPattern(strings.ReplaceAll(alternative, " ", "_"), '/')
		if !matchEach(elements, names) {
			continue
		}
		element := "" // which matches all
		if len(elements) > len(names) {
			element = elements[len(names)]
		}
		pattern, err := regexp.Compile(element)
		if err != nil { // package testing has refused it before
			return nil
		}
		f = append(f, pattern)
	}
	return f
}

// matchEach reports whether patterns match the names at the same positions, as far as there are both.
func matchEach(patterns, names []string) bool {
	for i := range min(len(patterns), len(names)) {
		matches, _ := regexp.MatchString(patterns[i], names[i])
		if !matches {
			return false
		}
	}
	return true
}

// splitPattern splits a pattern of -run at each separator that is not escaped, or in brackets or parentheses.
func splitPattern(pattern string, separator byte) (parts []string) {
	brackets, parentheses, start := 0, 0, 0
	for i := 0; i < len(pattern); i++ {
		c := pattern[i]
		switch {
		case c == '\\':
			i++
		case c == '[':
			brackets++
		case c == ']':
			brackets = max(brackets-1, 0)
		case brackets > 0:
		case c == '(':
			parentheses++
		case c == ')':
			parentheses--
		case c == separator && parentheses == 0:
			parts = append(parts, pattern[start:i])
			start = i + 1
		}
	}
	return append(parts, pattern[start:])
}

// selects reports whether a subtest is to be run.
func (f filter) selects(name string) bool {
	return len(f) == 0 || slices.ContainsFunc(f, func(pattern *regexp.Regexp) bool { return pattern.MatchString(name) })
}

// selectsAll reports whether the test is to be run as a whole.
func (f filter) selectsAll() bool {
	return len(f) == 0 || slices.ContainsFunc(f, func(pattern *regexp.Regexp) bool { return pattern.String() == "" })
}

// seeds returns those that the filter names, in order.
func (f filter) seeds() (seeds []uint64) {
	for _, pattern := range f {
		seeds = append(seeds, seedsOf(pattern)...)
	}
	slices.Sort(seeds)
	return slices.Compact(seeds)
}

// wantsHunt reports whether the filter asks for anything besides single seeds and the saved failures with these names.
func (f filter) wantsHunt(saved []string) bool {
	return len(f) == 0 || slices.ContainsFunc(f, func(pattern *regexp.Regexp) bool {
		onlySaved := slices.ContainsFunc(saved, pattern.MatchString) && !pattern.MatchString(seedTest(0))
		return !onlySaved && len(seedsOf(pattern)) == 0
	})
}

// seedName matches the subtest of a seed. Package testing numbers further subtests of the same name.
var seedName = regexp.MustCompile(`^seed=(\d+)(#\d+)?$`)

// seedsOf returns the seeds that a pattern spells out, such as seed=5 or ^seed=(5|7)$.
func seedsOf(pattern *regexp.Regexp) (seeds []uint64) {
	tree, _ := syntax.Parse(pattern.String(), syntax.Perl) // it has been compiled
	for _, name := range spellOut(tree) {
		match := seedName.FindStringSubmatch(name)
		if match == nil {
			continue
		}
		seed, err := strconv.ParseUint(match[1], 10, 64)
		if err == nil {
			seeds = append(seeds, seed)
		}
	}
	return seeds
}

// mostNames is the number of texts beyond which a pattern is no list of names.
const mostNames = 100

// spellOut returns all texts that a pattern describes, or nil if there are too many.
func spellOut(tree *syntax.Regexp) (texts []string) {
	switch tree.Op {
	case syntax.OpEmptyMatch, syntax.OpBeginText, syntax.OpEndText, syntax.OpWordBoundary:
		return []string{""}
	case syntax.OpLiteral:
		return []string{string(tree.Rune)}
	case syntax.OpCharClass:
		for bounds := range slices.Chunk(tree.Rune, 2) {
			for r := bounds[0]; r <= bounds[1] && len(texts) <= mostNames; r++ {
				texts = append(texts, string(r))
			}
		}
	case syntax.OpCapture, syntax.OpAlternate:
		for _, sub := range tree.Sub {
			more := spellOut(sub)
			if more == nil {
				return nil
			}
			texts = append(texts, more...)
		}
	case syntax.OpConcat:
		texts = []string{""}
		for _, sub := range tree.Sub {
			texts = concatenations(texts, spellOut(sub))
		}
	}
	if len(texts) > mostNames {
		return nil
	}
	return texts
}

// concatenations returns each head followed by each tail, or nil if there are too many.
func concatenations(heads, tails []string) (texts []string) {
	if len(heads)*len(tails) > mostNames {
		return nil
	}
	for _, head := range heads {
		for _, tail := range tails {
			texts = append(texts, head+tail)
		}
	}
	return texts
}
