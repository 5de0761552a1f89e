package live

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"seedbed.example/sim"
)

// boot starts a node in a directory, and returns the files that it sees.
func boot(t *testing.T, dir string) (files []string, err error) {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	var listing error
	node := &server{start: func(env sim.Env) {
		files, listing = env.Disk().List()
		stop()
	}}
	err = Run(ctx, node, Options{ID: 1, Listener: listen(t), Dir: dir, Log: slog.New(slog.DiscardHandler)})
	return files, errors.Join(err, listing)
}

func TestDirectoryHasAVersionThatTheNodeDoesNotSee(t *testing.T) {
	dir := t.TempDir()
	for range 2 {
		if files, err := boot(t, dir); err != nil || len(files) > 0 {
			t.Fatalf("the node sees %v, %v; want an empty disk", files, err)
		}
	}
	path := filepath.Join(dir, ".seedbed-live", "version")
	if text, err := os.ReadFile(path); string(text) != `{"seedbed-live": 1}`+"\n" {
		t.Errorf("the version is %q, %v", text, err)
	}
	for text, want := range map[string]string{
		`{"seedbed-live": 2}`:     "live format version 2 is too new",
		`{"seedbed-live": "one"}`: `seedbed-live is "one": want the version of the format`,
		`{"seedbed-li`:            "unexpected end of file",
	} {
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := boot(t, dir); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", text, err, want)
		}
		if kept, _ := os.ReadFile(path); string(kept) != text {
			t.Errorf("%s was replaced by %s", text, kept)
		}
	}
}

func TestNodeRunsIfTheVersionCannotBeWritten(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, ".seedbed-live"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if files, err := boot(t, dir); err != nil || !slices.Equal(files, []string{".seedbed-live"}) {
		t.Errorf("the node sees %v, %v; want its file", files, err)
	}
}
