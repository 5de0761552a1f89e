package playground

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestCompressingCanBeInterrupted(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	if _, err := pack(ctx, []byte("program")); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want the interruption", err)
	}
}

func TestOnlyPlaygroundsAreReplaced(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "index.html"), []byte("mine"), 0o666); err != nil {
		t.Fatal(err)
	}
	if err := Write(t.Context(), nil, dir); err == nil || !strings.Contains(err.Error(), "index.html would be replaced") {
		t.Errorf("got %v, want a refusal", err)
	}
	if err := os.WriteFile(filepath.Join(dir, packedProgram), nil, 0o666); err != nil {
		t.Fatal(err)
	}
	if err := checkUnused(dir, map[string][]byte{"index.html": []byte("newer")}); err != nil {
		t.Errorf("an older playground: %v", err)
	}
}
