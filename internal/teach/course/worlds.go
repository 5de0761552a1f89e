package course

import (
	_ "embed"
	"regexp"
	"strings"

	"seedbed.example/internal/base/module"
)

//go:embed outage/outage.go
var outageSource string

//go:embed wrongclocks/wrongclocks.go
var wrongClocksSource string

// Worlds returns the test with the worlds in which the learner's code must hold. It is one file, and imports only what
// a learner's module may.
func (l Lesson) Worlds() string {
	worlds := inline(l.text("worlds_test.go"), "outage", "Outage", outageSource)
	return inline(worlds, "wrongclocks", "WithWrongClocks", wrongClocksSource)
}

// inline replaces the import of a package of the course, which declares one name, by its source.
func inline(worlds, pkg, name, source string) string {
	importLine := "\t\"" + module.Path + "/internal/teach/course/" + pkg + "\"\n"
	if !strings.Contains(worlds, importLine) {
		return worlds
	}
	_, rest, _ := strings.Cut(withLF(source), "\nimport (\n")
	imports, declarations, _ := strings.Cut(rest, "\n)\n")
	missing := ""
	for line := range strings.Lines(imports + "\n") {
		if !strings.Contains(worlds, strings.TrimSuffix(line, "\n")) {
			missing += line
		}
	}
	worlds = strings.Replace(worlds, importLine, missing, 1) + declarations
	// The worlds are in the learner's package, which may have the same name.
	return regexp.MustCompile(`\b(`+pkg+`\.)?`+name+`\b`).ReplaceAllString(worlds, "world"+name)
}
