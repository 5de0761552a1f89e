package web

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// The workload does not know how a service lists its things. In JSON it takes the elements of arrays for the entries, which
// leaves out a cursor or a query that is echoed.

// countMentions returns how many entries of some answers have a name.
func countMentions(answers []string, name string) int {
	texts := 0
	for _, answer := range answers {
		texts += strings.Count(answer, name)
	}
	return cmp.Or(len(elementsWith(answers, name)), texts)
}

// countAlike is countMentions for entries that differ only in words with a digit. Others may say what has become of the
// thing, as in a log of events.
func countAlike(answers []string, name string) int {
	counts := make(map[string]int)
	for _, e := range elementsWith(answers, name) {
		text, _ := json.Marshal(e) // it was JSON
		counts[wordWithDigit.ReplaceAllString(string(text), "")]++
	}
	if len(counts) == 0 {
		for line := range strings.Lines(strings.Join(answers, "\n")) {
			counts[wordWithDigit.ReplaceAllString(strings.TrimSpace(line), "")] += strings.Count(line, name)
		}
	}
	return slices.Max(append(slices.Sorted(maps.Values(counts)), 0))
}

var wordWithDigit = regexp.MustCompile(`[\w.:+-]*\d[\w.:+-]*`)

// elementsWith returns the entries with a name of those answers that are JSON.
func elementsWith(answers []string, name string) (elements []any) {
	for _, answer := range answers {
		if json.Valid([]byte(answer)) {
			value, _ := parseJSON(answer)
			elements = append(elements, elementsBelow(value, name)...)
		}
	}
	return elements
}

func elementsBelow(value any, name string) (elements []any) {
	switch value := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			elements = append(elements, elementsBelow(value[key], name)...)
		}
	case []any:
		for _, e := range value {
			if !strings.Contains(fmt.Sprint(e), name) {
				continue
			}
			inner := elementsBelow(e, name) // entries may be grouped
			if len(inner) == 0 {
				inner = []any{e}
			}
			elements = append(elements, inner...)
		}
	}
	return elements
}

// countEntries returns how many entries a page has. In doubt it counts too few, since pages may overlap but must leave no
// gap.
func (l *workload) countEntries(page string) int {
	var arrays [][]any
	if json.Valid([]byte(page)) {
		value, _ := parseJSON(page)
		arrays = slices.DeleteFunc(outermostArrays(value), func(array []any) bool { return len(array) == 0 })
	}
	byLength := func(a, b []any) int { return cmp.Compare(len(a), len(b)) }
	if !l.hasAnyThing(page) && len(arrays) > 0 && len(arrays) <= 2 { // more would be parts of the entries of an object
		return len(slices.MinFunc(arrays, byLength))
	}
	withThings := slices.DeleteFunc(arrays, func(array []any) bool { return !l.hasAnyThing(fmt.Sprint(array)) })
	if len(withThings) > 0 {
		return len(slices.MinFunc(withThings, byLength))
	}

	things := 0
	for _, r := range l.attempted {
		if strings.Contains(page, r.Name) {
			things++
		}
	}
	return max(things, 1)
}

func outermostArrays(value any) (arrays [][]any) {
	switch value := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			arrays = append(arrays, outermostArrays(value[key])...)
		}
	case []any:
		arrays = append(arrays, value)
	}
	return arrays
}
