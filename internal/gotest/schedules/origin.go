package schedules

import (
	"regexp"

	"seedbed.example/internal/base/origin"
)

var (
	platformLine = regexp.MustCompile(`(?m)^\s*platform[ \t]+([^\s#]+)`)
	sourcesLine  = regexp.MustCompile(`(?m)^\s*sources[ \t]+([^\s#]+)`)

	// The versions 5 to 7 have the origin in a comment on their first line.
	originComment = regexp.MustCompile(`(?m)^\s*version\s+[1-7]\s*# platform (\S+)(?: sources (\w+))?`)
)

// OriginOf returns that of a saved schedule.
func OriginOf(path string) origin.Origin {
	text := textOf(path)
	comment := originComment.FindStringSubmatch(text)
	if comment != nil {
		return origin.Origin{Platform: comment[1], Sources: comment[2]}
	}
	return origin.Origin{Platform: valueOf(platformLine, text), Sources: valueOf(sourcesLine, text)}
}

// valueOf returns the value in a line of a schedule, or "" if it has no such line.
func valueOf(line *regexp.Regexp, text string) string {
	found := line.FindStringSubmatch(text)
	if found == nil {
		return ""
	}
	return found[1]
}
