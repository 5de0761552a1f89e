package course

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func writeFile(t *testing.T, dir, name, text string) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

func TestFindsTheProgramOfAChallenge(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "c1")
	if _, err := Challenges()[0].Start(dir, "seedbed"); err != nil {
		t.Fatal(err)
	}
	for _, step := range []struct {
		file, text, program string
		progress            Progress // if the code before it had passed
	}{
		{"notes.txt", "", "c1", Finished},
		{"echo.py", "", "echo.py", Changed},
		{"node.py", "", "main.c or main.cpp", Changed},
		{"echo.py", "#!/usr/bin/python3", "echo.py", Changed},
		{"main.js", "", "main.js", Changed},
		{"main.go", "package main", "c1", Changed},
		{"plot.py", "", "c1", Finished},
	} {
		passed, _ := codeDigest(dir)
		writeFile(t, dir, finishedName, passed)
		writeFile(t, dir, step.file, step.text)
		program, err := Program(t.Context(), dir)
		if err != nil {
			program = err.Error()
		}
		if !strings.HasSuffix(program, step.program) || ProgressIn(dir) != step.progress {
			t.Errorf("%+v: got %s, %s", step, program, ProgressIn(dir))
		}
	}
}

func TestNoticesChangesOfGivenCode(t *testing.T) {
	l := Lesson{"storm"}
	server := l.text("server.go")
	for _, c := range []struct {
		file, text, changed string
		hasServer           bool
	}{
		{"gateway.go", l.text("gateway.go"), "[]", true},
		{"all.go", strings.ReplaceAll(server, "\n", " // mine\r\n"), "[]", false},
		{"server.go", strings.ReplaceAll(server, "10 * time", "1 * time"), "[server.go]", true},
	} {
		dir := t.TempDir()
		writeFile(t, dir, c.file, c.text)
		changed, err := l.Handout().Complete(dir)
		_, missing := os.Stat(filepath.Join(dir, "server.go"))
		if err != nil || fmt.Sprint(changed) != c.changed || (missing == nil) != c.hasServer {
			t.Errorf("%s: got %v, %v, %v", c.file, changed, err, missing)
		}
	}
}
