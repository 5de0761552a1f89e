// Package course has the lessons of the learn command. Each is a package of its own: a solution, the worlds that test it, and what a
// learner gets: a text, a skeleton and hints.
package course

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
)

//go:embed all:promise all:clocks all:backup all:quorum all:history all:paxos all:election all:log all:disk all:effect all:saga all:storm all:protocol
var files embed.FS

// A Lesson is an exercise. Its ID is the name of its package.
type Lesson struct{ ID string }

// Lessons returns all lessons in their order.
func Lessons() []Lesson {
	return []Lesson{{"promise"}, {"clocks"}, {"backup"}, {"quorum"}, {"history"}, {"paxos"}, {"election"}, {"log"}, {"disk"}, {"effect"}, {"saga"}, {"storm"}, {"protocol"}}
}

// Find returns the lesson with this ID or number.
func Find(name string) (Lesson, bool) {
	for i, l := range Lessons() {
		if l.ID == name || fmt.Sprint(i+1) == name {
			return l, true
		}
	}
	return Lesson{}, false
}

func (l Lesson) text(name string) string {
	text, err := files.ReadFile(path.Join(l.ID, name))
	if err != nil {
		panic(err) // a test reads all of them
	}
	return withLF(string(text))
}

// withLF returns a text with the line endings of Unix. Git for Windows changes them in any repository without our
// attributes, such as a learner's own, or one that has vendored Seedbed.
func withLF(text string) string { return strings.ReplaceAll(text, "\r\n", "\n") }

// Title returns the title of the text.
func (l Lesson) Title() string {
	title, _, _ := strings.Cut(l.text("lesson.md"), "\n")
	return strings.TrimPrefix(title, "# ")
}

// Claim returns what sounds right.
func (l Lesson) Claim() string {
	_, rest, _ := strings.Cut(l.text("lesson.md"), "**The claim:** ")
	claim, _, _ := strings.Cut(rest, "\n")
	return claim
}

// The last part of the text is for those who have repaired the code.
const afterwards = "\n## What to remember\n\n"

// Remember returns what to remember of the lesson.
func (l Lesson) Remember() string {
	_, remember, _ := strings.Cut(l.text("lesson.md"), afterwards)
	return remember
}

// Hints returns the hints in their order.
func (l Lesson) Hints() []string {
	return strings.Split(strings.TrimSpace(l.text("hints.md")), "\n---\n")
}

// Start writes the text and the code into a new directory. The skeleton has the files that differ from the solution.
// The text calls the program by a command.
func (l Lesson) Start(dir, command string) error {
	if _, err := os.Stat(dir); err == nil {
		return fmt.Errorf("%s exists already: to begin again, remove it", dir)
	}
	if err := errors.Join(l.copy(".", dir), l.copy("_skeleton", dir), writeVersion(dir)); err != nil {
		return err
	}
	text, _, _ := strings.Cut(l.text("lesson.md"), afterwards)
	text = strings.ReplaceAll(text, "go run ./cmd/seedbed", command)
	return os.WriteFile(filepath.Join(dir, "README.md"), []byte(text), 0o666)
}

// Solve writes a solution into a directory.
func (l Lesson) Solve(dir string) error { return l.copy(".", dir) }

// copy writes the Go files in a directory of the lesson, without tests.
func (l Lesson) copy(from, dir string) error {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	for _, name := range l.codeIn(from) {
		if err := os.WriteFile(filepath.Join(dir, path.Base(name)), []byte(l.text(name)), 0o666); err != nil {
			return err
		}
	}
	return nil
}

// codeIn returns the Go files in a directory of the lesson, without tests. Their paths are relative to the lesson.
func (l Lesson) codeIn(dir string) (names []string) {
	all, _ := fs.Glob(files, path.Join(l.ID, dir, "*.go")) // the pattern is valid
	for _, file := range all {
		if !strings.HasSuffix(file, "_test.go") {
			names = append(names, path.Join(dir, path.Base(file)))
		}
	}
	return names
}
