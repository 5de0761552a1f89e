package protocol

import (
	"os"
	"strings"
	"testing"
)

// The text shows own_test.go.
func TestLessonShowsOwnWorld(t *testing.T) {
	text, err := os.ReadFile("lesson.md")
	if err != nil {
		t.Fatal(err)
	}
	source, err := os.ReadFile("own_test.go")
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(text), "```go\n"+string(source)+"```\n") {
		t.Error("lesson.md does not show own_test.go")
	}
}
