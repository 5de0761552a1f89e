package grading

import (
	"fmt"
	"regexp"
	"strings"

	"seedbed.example/internal/teach/course"
)

// undefinedName matches the messages of the compiler about a name that nothing declares.
var undefinedName = regexp.MustCompile(`(?:undefined: (?:[^\s.]+\.)?|has no field or method |missing method )([\pL\pN_]+)`)

// explainLeftOut puts a line before the error of a build, if that has failed for a file which the code in a directory
// lacks. Want says what would be right.
func explainLeftOut(failure error, handout course.Handout, dir, want string) error {
	for line := range strings.Lines(failure.Error()) {
		found := undefinedName.FindStringSubmatch(line)
		if found == nil {
			continue
		}
		file := handout.LeftOut(dir, found[1])
		if file != "" {
			return fmt.Errorf("%s; that is in %s, which is left out: %s\n\n%w", firstProblem(line), file, want, failure)
		}
	}
	return failure
}
