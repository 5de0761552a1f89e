//go:build linux && amd64

package redis

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestWhichServerIsUsed(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("PATH", dir)
	t.Setenv(variable, "")
	if _, err := find(); err == nil || !strings.Contains(err.Error(), "apt-get install redis-server") {
		t.Errorf("without a server: got %v, want how to install one", err)
	}
	for _, name := range []string{"valkey-server", "redis-server"} {
		if err := os.WriteFile(filepath.Join(dir, name), nil, 0o777); err != nil {
			t.Fatal(err)
		}
		if got, err := find(); got != name {
			t.Errorf("got %q, %v, want %s", got, err, name)
		}
	}
	t.Setenv(variable, "valkey-server")
	if got, err := find(); got != "valkey-server" {
		t.Errorf("got %q, %v, want the server of the variable", got, err)
	}
	t.Setenv(variable, dir)
	if _, err := find(); err == nil || !strings.Contains(err.Error(), "must name the executable") {
		t.Errorf("with a directory: got %v", err)
	}
}

func TestEachTestChoosesItsServer(t *testing.T) {
	for _, want := range []string{"go", os.Args[0]} { // any executables
		t.Setenv(variable, want)
		got, err := find()
		if got != want || err != nil {
			t.Errorf("got %q and %v, want %q", got, err, want)
		}
	}
}
