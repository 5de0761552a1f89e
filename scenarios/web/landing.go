package web

import (
	"errors"
	"regexp"
	"slices"
	"strings"
)

// A form has the status 200 whether it is saved or not. What tells is the page to which it is redirected. The first trials
// show where a success lands, and a change that lands elsewhere may or may not have taken effect.

var errOtherPage = errors.New("not the page of a success")

// A landing is the page of a change that is known to have taken effect.
type landing struct {
	page  string   // "" without a redirect
	words []string // of its text
}

// landings are those of each verb.
type landings map[verb][]landing

func (l landings) add(c *change) { l[c.verb] = append(l[c.verb], landing{c.page, wordsOf(c.text)}) }

func (l landings) pages(v verb) (pages []string) {
	for _, known := range l[v] {
		pages = append(pages, known.page)
	}
	return pages
}

// needsAnotherTrial reports whether there is only one page of a creation or a deletion. It takes two to tell which of their
// parts are IDs.
func (l landings) needsAnotherTrial() bool {
	isAlone := func(pages []string) bool { return len(pages) == 1 && pages[0] != "" }
	return isAlone(l.pages(creating)) || isAlone(l.pages(deleting))
}

// deniesInQuery matches a query that tells a page to show a failure.
var deniesInQuery = regexp.MustCompile(`(?i)err|fail|invalid|denied|reject|refus|retry|sorry|=(false|no)\b`)

// showsSuccess reports whether a change has led to the page of a success with further parameters, and neither those nor the
// text of the page say anything against it.
func (l landings) showsSuccess(c *change) bool {
	return slices.ContainsFunc(l[c.verb], func(known landing) bool {
		parts, knownParts := partsOf(c.page), partsOf(known.page)
		path, _, _ := strings.Cut(c.page, "?")
		hasMoreParameters := known.page != "" && len(parts) > len(knownParts) && len(partsOf(path)) <= len(knownParts)
		if !hasMoreParameters {
			return false
		}
		same, further := parts[:len(knownParts)], parts[len(knownParts):]
		isKnown := func(word string) bool { return slices.Contains(known.words, word) }
		return isLikePages("/"+strings.Join(same, "/"), l.pages(c.verb)) && all(wordsOf(c.text), isKnown) &&
			!deniesInQuery.MatchString(strings.Join(further, "="))
	})
}

// endsElsewhere reports whether a change without an error has led to another page than those that have taken effect.
func (l *workload) endsElsewhere(c *change, said tone) bool {
	known := l.landings.pages(c.verb)
	switch {
	case len(known) == 0 || len(l.trials) > 0: // they are still being learned
		return false
	case c.page != "":
		return !isLikePages(c.page, known) && !l.landings.showsSuccess(c)
	}
	// Where a success is redirected, a form that comes back at once shows what is wrong with it.
	isForm := strings.HasPrefix(c.header.Get("Content-Type"), "text/html")
	return isForm && said != affirms && !slices.Contains(known, "")
}

func (c *change) describePage() string {
	if c.page == "" {
		return "a page without a redirect"
	}
	return excerpt(c.page)
}

// isLikePages reports whether a page differs from known ones only in their IDs.
func isLikePages(page string, known []string) bool {
	parts := partsOf(page)
	var alike [][]string
	for _, other := range known {
		otherParts := partsOf(other)
		if other != "" && len(otherParts) == len(parts) {
			alike = append(alike, otherParts)
		}
	}
	for i, part := range parts {
		var samples []string
		for _, otherParts := range alike {
			samples = append(samples, otherParts[i])
		}
		if len(samples) > 0 && !isLikeParts(part, samples) {
			return false
		}
	}
	return len(alike) > 0
}

// partsOf returns the segments of the path of a page, and the names and values of its query.
func partsOf(page string) []string {
	return strings.FieldsFunc(page, func(c rune) bool { return strings.ContainsRune("/?&=", c) })
}

// isLikeParts reports whether a part of a page fits what known pages have in its place.
func isLikeParts(part string, samples []string) bool {
	isConstant := all(samples, func(sample string) bool { return sample == samples[0] })
	mayBeID := !isConstant || len(samples) == 1 && hasDigit(samples[0])
	switch {
	case !mayBeID:
		return part == samples[0]
	case all(samples, isNumber):
		return isNumber(part)
	case all(samples, hasDigit): // which a word such as "new" or "error" has not
		return hasDigit(part)
	}
	return true
}
