package schedules

import (
	"regexp"
	"strings"

	"seedbed.example/internal/toolchain/origin"
)

// The origin of a saved schedule is a comment on its first line, so that earlier releases can read the file.
var originComment = regexp.MustCompile(`(?m)^\s*version\s+\d+\s*# platform (\S+)(?: sources (\w+))?`)

// FormatWith is [Schedule.Format] for a file that is saved.
func (s *Schedule) FormatWith(o origin.Origin) string {
	comment := " # platform " + o.Platform
	if o.Sources != "" {
		comment += " sources " + o.Sources
	}
	return strings.Replace(s.Format(), "\n", comment+"\n", 1)
}

// OriginOf returns that of a saved schedule.
func OriginOf(path string) origin.Origin {
	found := originComment.FindStringSubmatch(textOf(path))
	if found == nil {
		return origin.Origin{}
	}
	return origin.Origin{Platform: found[1], Sources: found[2]}
}
