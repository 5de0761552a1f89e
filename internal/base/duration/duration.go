// Package duration reads durations as people type them into files.
package duration

import (
	"regexp"
	"strings"
	"time"
)

// gap matches spaces between a number and a unit, in either order. Word processors put a no-break space there. A space
// between two digits is a mistake, and stays one.
var gap = regexp.MustCompile(`([\d.])\pZ+(\pL)|(\pL)\pZ+(\d)`)

// Parse is like [time.ParseDuration], but also accepts "1.2 s" and "1 m 30 s".
func Parse(text string) (time.Duration, error) {
	// The plans of worker processes are decoded while a run with machines may begin. That reads the memory pools of
	// package regexp, so what Seedbed has written itself must not get that far.
	if d, err := time.ParseDuration(text); err == nil {
		return d, nil
	}
	text = strings.TrimSpace(text)
	for gap.MatchString(text) { // two matches may share a character
		text = gap.ReplaceAllString(text, "$1$2$3$4")
	}
	return time.ParseDuration(text)
}
