//go:build long || slow

package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestOnlyATestThatPassesWithoutAMutationKillsIt(t *testing.T) {
	const source = "package sum\n\nconst Sum = 1 + 2\n"
	const test = `package sum

import ("os"; "testing")

func TestSum(t *testing.T) {
	if Sum != 3 {
		t.Error(os.MkdirAll("testdata/seedbed", 0o777))
	}
}

func TestBroken(t *testing.T) { t.Fail() }
`
	root := t.TempDir()
	for name, text := range map[string]string{"go.mod": "module sum\n", "sum.go": source, "sum_test.go": test} {
		if err := os.WriteFile(filepath.Join(root, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct{ new, run, want string }{
		{"1 - 2", "Sum", ". TestSum <nil>"},
		{"2 + 1", "Sum", "it survived"},
		{"1 +", "Sum", "did not run"},
		{"1 - 2", "Broken", "TestBroken does not pass without the mutation"},
	} {
		m := mutation{file: "sum.go", old: "1 + 2", new: c.new, expected: []tests{{".", c.run}}}
		killer, err := m.try(t.Context(), root, false)
		if got := fmt.Sprint(killer, " ", err); !strings.Contains(got, c.want) {
			t.Errorf("%s, -run %s: got %q, want %q", c.new, c.run, got, c.want)
		}
	}
	if _, err := os.Stat(filepath.Join(root, "testdata")); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("what a failing test has saved is left: %v", err)
	}
}
