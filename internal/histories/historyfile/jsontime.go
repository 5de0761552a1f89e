package historyfile

import (
	"fmt"
	"math"
	"strings"
	"time"
)

// A jsonClock reads the times of the events in JSON lines.
type jsonClock struct {
	notation    string // of the first time, which all must have
	origin      time.Time
	first, last time.Duration
	previous    []byte // as it was written
}

const (
	inNanoseconds = "a number"
	withZone      = "a time with a zone"
	withoutZone   = "a time without a zone"
)

func (c *jsonClock) read(v *value) (time.Duration, error) {
	ns, isNumber := parseInteger(v.text)
	at, notation := time.Duration(ns), inNanoseconds
	if !isNumber {
		var t time.Time
		if t, notation = parseTime(string(v.text)); notation == "" {
			return 0, fmt.Errorf(`field "at" is %s: want an integer of nanoseconds, `+
				`or a time such as "2026-01-02T10:00:00.5Z"`, describe(v))
		}
		if c.notation == "" {
			c.origin = t
		}
		at = t.Sub(c.origin)
	}
	if c.notation == "" {
		c.notation, c.first, c.previous = notation, at, []byte("0")
	}
	switch {
	case notation != c.notation:
		return 0, fmt.Errorf("at %s is %s: want %s, as in the first event", v.text, notation, c.notation)
	case !isNumber && at == math.MaxInt64:
		return 0, fmt.Errorf("at %s: want a time within 292 years of the first event", v.text)
	case at < c.last:
		return 0, fmt.Errorf("at %s after %s: want times of at least 0 that do not decrease; "+
			"sort the events of all clients by their times", v.text, c.previous)
	}
	c.last, c.previous = at, append(c.previous[:0], v.text...)
	return at, nil
}

// parseTime parses a time of RFC 3339, also with a space for the T, or with the zones of ISO 8601
// or none. The notation is "" if the text is no time.
func parseTime(text string) (t time.Time, notation string) {
	text = strings.Replace(strings.ToUpper(text), " ", "T", 1)
	const local = "2006-01-02T15:04:05"
	for _, layout := range []string{time.RFC3339, local + "Z0700", local + "Z07"} {
		if t, err := time.Parse(layout, text); err == nil {
			return t, withZone
		}
	}
	if t, err := time.Parse(local, text); err == nil {
		return t, withoutZone
	}
	return t, ""
}
