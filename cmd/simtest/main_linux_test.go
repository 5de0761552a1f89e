package main

import (
	"os"
	"path/filepath"
	"testing"
)

func TestUnsupportedGoRunsPlainTests(t *testing.T) {
	const newer = `#!/bin/sh
case $1 in
env) echo '{"GOVERSION": "go1.99.0"}' ;;
*) echo "$@" >"$0.called" ;;
esac
`
	program := filepath.Join(t.TempDir(), "go")
	if err := os.WriteFile(program, []byte(newer), 0o777); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", filepath.Dir(program))
	err := run(t.Context(), []string{"-short", "."})
	called, _ := os.ReadFile(program + ".called")
	if err != nil || string(called) != "test -short .\n" {
		t.Errorf("got the error %v and the arguments %q, want plain go test", err, called)
	}
}
