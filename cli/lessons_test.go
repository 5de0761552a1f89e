package cli

import (
	"bytes"
	"context"
	"os"
	"regexp"
	"strings"
	"testing"

	"seedbed.example/scenarios/builtin"
)

// TestLessons runs the commands in docs/course/lessons.md: hunts for mistakes find them, and
// all other commands find no violation.
func TestLessons(t *testing.T) {
	text, err := os.ReadFile("../docs/course/lessons.md")
	if err != nil {
		t.Fatal(err)
	}
	commands := regexp.MustCompile("`seedbed ([^`]+)`").FindAllStringSubmatch(string(text), -1)
	if len(commands) < 10 {
		t.Fatalf("%d commands, want at least 10", len(commands))
	}
	for _, command := range commands {
		t.Run(command[1], func(t *testing.T) {
			args, want := strings.Fields(command[1]), 0
			switch {
			case strings.Contains(command[1], "--mistake"):
				args, want = append(args, "--shrink=false", "--repros", t.TempDir()), 1
			case args[0] == "hunt":
				args = append(args, "--seeds", "200") // the last value of a flag is used
			}
			var out bytes.Buffer
			if code := execute(context.Background(), builtin.All(), args, &out, &out); code != want {
				t.Errorf("exit code %d, want %d:\n%s", code, want, &out)
			}
		})
	}
}
