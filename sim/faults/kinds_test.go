package faults_test

import (
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/faults"
)

func TestEachKindHasItsNameAndFields(t *testing.T) {
	source, err := os.ReadFile("kinds.go")
	if err != nil {
		t.Fatal(err)
	}
	ofTheSearch := []string{"react", "hold", "outage", "cue", "steady", "longvalues"} // nobody writes these into a plan
	for _, kind := range faults.Kinds() {
		if slices.Contains(ofTheSearch, kind.ID) {
			continue
		}
		fault := faults.TypeOf(kind)
		var fields []string
		for _, field := range reflect.VisibleFields(fault) {
			if field.IsExported() {
				fields = append(fields, field.Name)
			}
		}
		line := fault.Name() + " = faults." + fault.Name() + " // " + strings.Join(fields, ", ")
		if !regexp.MustCompile(`\t` + strings.ReplaceAll(line, " ", " +") + `\r?\n`).Match(source) {
			t.Errorf("kinds.go lacks the line\n%s", line)
		}
	}
}
