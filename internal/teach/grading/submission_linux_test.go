package grading

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

func TestFollowsNoLinksAndOpensNoPipes(t *testing.T) {
	dir := dirWith(t, "other/secret.go", store, "ben/notes.txt", "", "ana/quorum/store.go", store+`import "lessons/shared"`)
	err := errors.Join(
		os.Symlink("../other", filepath.Join(dir, "ana/shared")),
		os.Symlink("../../other/secret.go", filepath.Join(dir, "ana/quorum/ask.go")),
		syscall.Mkfifo(filepath.Join(dir, "ana/go.mod"), 0o666),
		os.Symlink("../other", filepath.Join(dir, "ben/quorum")))
	if err != nil {
		t.Fatal(err)
	}
	if got := copyOf(t, filepath.Join(dir, "ana"), isGoCode); got != "quorum: store.go" {
		t.Errorf("got %q, want only store.go", got)
	}
	if got := copyOf(t, filepath.Join(dir, "ben"), isGoCode); !strings.HasPrefix(got, "quorum is a link") {
		t.Errorf("got %q, want the name of the link", got)
	}
}

// Unpacking a zip file from Windows leaves such names.
func TestGradesNamesThatAreNotUTF8(t *testing.T) {
	dir := t.TempDir()
	for _, student := range []string{"M\x81ller", "M\x94ller"} {
		code := filepath.Join(dir, student, "\x9abung")
		if err := errors.Join(os.MkdirAll(code, 0o777), os.WriteFile(code+"/l\x94sung.go", []byte(store), 0o666)); err != nil {
			t.Fatal(err)
		}
	}
	rows, err := newClass(copying{quorum}, dir, t.TempDir()).Grade(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []string{`M\x81ller`, `M\x94ller`} {
		if row := rows[i]; row.Submission != want || row.Result != Pass || row.Code != "x9abung" {
			t.Errorf("got %+v, want %s to pass", row, want)
		}
	}
}
