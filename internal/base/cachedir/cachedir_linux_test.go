package cachedir

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"
)

var (
	longAgo = time.Date(2001, 1, 1, 0, 0, 0, 0, time.UTC)
	since   = longAgo.Add(time.Hour)
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// fill writes files of three bytes that were last used long ago.
func fill(t *testing.T, dir string, names ...string) {
	for _, name := range names {
		path := filepath.Join(dir, name)
		must(t, os.MkdirAll(filepath.Dir(path), 0o777))
		must(t, os.WriteFile(path, []byte("abc"), 0o666))
		must(t, os.Chtimes(path, longAgo, longAgo))
	}
}

// trims checks which entries Trim removes.
func trims(t *testing.T, dir string, before time.Time, want ...string) (running []Entry) {
	t.Helper()
	removed, running, err := Trim(t.Context(), dir, before, func() {})
	must(t, err)
	var got []string
	for _, e := range removed {
		got = append(got, e.Path[len(dir)+1:])
		if _, err := os.Lstat(e.Path); err == nil {
			t.Errorf("%s is still there", e.Path)
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("removed %q, want %q", got, want)
	}
	return running
}

func TestTrimRemovesOnlyWhatCanBeMadeAgain(t *testing.T) {
	dir, elsewhere := t.TempDir(), t.TempDir()
	const old, used = "go1.26.8-0123456789abcdef", "go1.27rc1-0123456789abcdef"
	kept := []string{
		"fleet/jetstream/x", "notes", "go1.26.8", "new-york/x", "binaries/mine", "binaries/01234567-dir/x",
		"variables/mine", "copy/binaries/01234567-a.test",
	}
	fill(t, dir, kept...)
	fill(t, dir, "binaries/01234567-a.test", "binaries/89abcdef-b", "variables/0123456789abcdef.12", "new-123/a",
		old+"/overlay.json", used+"/overlay.json", used+"/os/file.go")
	fill(t, elsewhere, "file")
	must(t, os.Symlink(elsewhere, filepath.Join(dir, "go1.27.0")))
	must(t, os.Chtimes(filepath.Join(dir, "binaries/89abcdef-b"), longAgo, since))
	must(t, os.Chtimes(filepath.Join(dir, used, "overlay.json"), since, longAgo))

	trims(t, dir, since, "binaries/01234567-a.test", old, "new-123", "variables/0123456789abcdef.12")
	trims(t, dir, time.Time{}, "binaries/89abcdef-b", "go1.27.0", used)

	entries, err := List(dir)
	must(t, err)
	if len(entries) != len(kept) || slices.ContainsFunc(entries, func(e Entry) bool { return e.Bytes != 3 }) {
		t.Errorf("got %v, want one entry of 3 bytes for each of %q", entries, kept)
	}
	_, err = os.Stat(filepath.Join(elsewhere, "file"))
	must(t, err)
}

func TestTrimFollowsNoLink(t *testing.T) {
	dir, elsewhere := t.TempDir(), t.TempDir()
	fill(t, elsewhere, "01234567-a.test")
	must(t, os.Symlink(elsewhere, filepath.Join(dir, "binaries")))
	trims(t, dir, time.Time{})
}

func TestTrimMakesNoDirectory(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "seedbed")
	trims(t, dir, time.Time{})
	if _, err := os.Stat(dir); err == nil {
		t.Errorf("%s was made", dir)
	}
}

func TestTrimWaitsForUsers(t *testing.T) {
	dir := t.TempDir()
	fill(t, dir, "binaries/01234567-a.test")
	Use(dir)
	ctx, interrupt := context.WithCancel(t.Context())
	if removed, _, err := Trim(ctx, dir, time.Time{}, interrupt); len(removed) > 0 || !errors.Is(err, context.Canceled) {
		t.Errorf("got %v and %v, want it to wait until it is interrupted", removed, err)
	}
}

func TestTrimLeavesRunningBinaries(t *testing.T) {
	dir := t.TempDir()
	must(t, os.Mkdir(filepath.Join(dir, "binaries"), 0o777))
	const name = "binaries/01234567-sh"
	must(t, exec.Command("cp", "/bin/sh", filepath.Join(dir, name)).Run())
	shell := exec.Command(filepath.Join(dir, name))
	shell.Args[0] = "sh"
	input, err := shell.StdinPipe()
	must(t, err)
	must(t, shell.Start())
	if running := trims(t, dir, time.Time{}); len(running) != 1 {
		t.Errorf("running: got %v, want the shell", running)
	}
	must(t, errors.Join(input.Close(), shell.Wait()))
	trims(t, dir, time.Time{}, name)
}
