package course

import (
	_ "embed"
	"regexp"
	"strings"

	"seedbed.example/internal/base/module"
)

//go:embed outage/outage.go
var outageSource string

var outageImport = "\t\"" + module.Path + "/internal/teach/course/outage\"\n"

// outageType matches the one name that package outage declares.
var outageType = regexp.MustCompile(`\b(outage\.)?Outage\b`)

// Worlds returns the test with the worlds in which the learner's code must hold. It is one file, and imports only what
// a learner's module may.
func (l Lesson) Worlds() string {
	worlds := l.text("worlds_test.go")
	if !strings.Contains(worlds, outageImport) {
		return worlds
	}
	_, rest, _ := strings.Cut(withLF(outageSource), "\nimport (\n")
	imports, declarations, _ := strings.Cut(rest, "\n)\n")
	missing := ""
	for line := range strings.Lines(imports + "\n") {
		if !strings.Contains(worlds, line) {
			missing += line
		}
	}
	worlds = strings.Replace(worlds, outageImport, missing, 1) + declarations
	// The worlds are in the learner's package, which may have a type Outage.
	return outageType.ReplaceAllString(worlds, "worldOutage")
}
