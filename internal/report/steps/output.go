package steps

import (
	"strings"

	"seedbed.example/internal/base/prose"
)

// LimitLine returns a line of output, or only its beginning and its size if it is huge. A report searches each line many
// times with regular expressions, which take seconds for megabytes.
func LimitLine(line string) string {
	const longest = 32 << 10
	if len(line) <= longest {
		return line
	}
	return strings.ToValidUTF8(line[:longest], "") + "… (" + prose.Large(len(line)) + " bytes in all)"
}
