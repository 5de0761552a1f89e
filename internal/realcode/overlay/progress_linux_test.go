package overlay

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
)

func TestProgressIsPrintedOnlyWhileManyPackagesAreCompiled(t *testing.T) {
	var count int
	var got []string
	status := buildStatus("it", func() int { return count })
	for _, count = range []int{3, 8, 8, 0, 9} {
		got = append(got, status().Text)
	}
	want := []string{"", "seedbed: building it: 8 packages compiled", "", "", "seedbed: building it: 9 packages compiled"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// This process stands for the go command, and a shell for its compiler.
func TestPackagesAreCountedWhereTheToolsWrite(t *testing.T) {
	work := filepath.Join(t.TempDir(), "with space", "go-build1")
	for i, name := range []string{"_pkg_.a", "_pkg_.a", "importcfg"} {
		dir := filepath.Join(work, fmt.Sprint("b", i))
		if err := os.MkdirAll(dir, 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, name), nil, 0o666); err != nil {
			t.Fatal(err)
		}
	}
	tool := exec.Command("sh", "-c", "echo; read line", "-o", work+"/b2/_pkg_.a")
	input, _ := tool.StdinPipe()
	output, _ := tool.StdoutPipe()
	if err := tool.Start(); err != nil {
		t.Fatal(err)
	}
	defer tool.Wait()
	defer input.Close()
	output.Read(make([]byte, 1)) // it has started
	if got := countPackages(workDirectory(toolsInProc(os.Getpid()))); got != 2 {
		t.Errorf("got %d packages, want 2", got)
	}

	// A container may have no ps. This one prints a table like that of macOS.
	table := fmt.Sprintf("    1 compile -o /other/go-build2/b1/_pkg_.a\n  %d /bin/link -o %s/b2/a.test\n", os.Getpid(), work)
	bin := t.TempDir()
	if err := os.WriteFile(filepath.Join(bin, "ps"), []byte("#!/bin/sh\necho '"+table+"'"), 0o777); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", bin)
	if got := workDirectory(toolsOfPS(os.Getpid())); got != work {
		t.Errorf("with ps the directory is %q, want %q", got, work)
	}
}
