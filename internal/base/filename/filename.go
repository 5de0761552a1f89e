// Package filename makes names of files that are valid on every system. Git for Windows can't check out a repository
// that has another name, wherever that was committed.
package filename

import (
	"regexp"
	"strings"
)

var (
	forbidden = regexp.MustCompile(`[\x00-\x1f<>:"/\\|?*]|[. ]$`)
	// Windows takes these names for devices, also with an extension.
	device = regexp.MustCompile(`(?i)^(con|conin\$|conout\$|prn|aux|nul|(com|lpt)[0-9¹²³]) *$`)
)

// Portable returns one element of a path, with underscores for what Windows does not allow.
func Portable(name string) string {
	name = forbidden.ReplaceAllString(name, "_")
	stem, _, _ := strings.Cut(name, ".")
	if device.MatchString(stem) {
		return "_" + name
	}
	return name
}
