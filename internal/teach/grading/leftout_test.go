package grading

import (
	"errors"
	"strings"
	"testing"

	"seedbed.example/internal/teach/course"
)

func TestErrorOfABuildNamesTheFileThatIsLeftOut(t *testing.T) {
	handout := course.Handout{
		{Name: "mine.go", Text: "package p; func Mine() {}"},
		{Name: "größe.go", Text: "package p; const A, Größe = 1, 2; func (*T) Add() {}"},
	}
	dir := dirWith(t, "mine.go", "package p")
	for message, named := range map[string]bool{
		"undefined: Größe": true, "undefined: p.A": true, "t.Add undefined (type *T has no field or method Add)": true,
		"undefined: Mine": false, "undefined: Other": false, "syntax error": false,
	} {
		want := "mine.go:1:2: " + message
		failure := errors.New("# p\n./" + want + "\n")
		if named {
			want += "; that is in größe.go, which is left out: want it"
		}
		got := explainLeftOut(failure, handout, dir, "want it").Error()
		if firstProblem(got) != want || !strings.HasSuffix(got, failure.Error()) {
			t.Errorf("got %q, want %q and then the whole error", got, want)
		}
	}
}
