package overlay

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestEditsFitTheToolchain(t *testing.T) {
	cache := t.TempDir()
	toolchain, err := find(t.Context(), ".", cache, os.Environ())
	if err != nil {
		t.Fatal(err)
	}
	if err := toolchain.write(cache); err != nil || !toolchain.New {
		t.Fatalf("got %v, new %t, want a new overlay", err, toolchain.New)
	}
	text, err := os.ReadFile(toolchain.Overlay)
	if err != nil {
		t.Fatal(err)
	}
	var overlay struct{ Replace map[string]string }
	if err := json.Unmarshal(text, &overlay); err != nil {
		t.Fatal(err)
	}
	for i := range edits {
		if e := &edits[i]; e.needed(toolchain.Minor) && overlay.Replace[filepath.Join(toolchain.Root, "src", e.file)] == "" {
			t.Errorf("%s is not replaced", e.file)
		}
	}
	for original, replacement := range overlay.Replace {
		if _, err := os.Stat(replacement); err != nil {
			t.Errorf("the replacement of %s is missing: %v", original, err)
		}
	}
	again := *toolchain
	again.New = false
	if err := again.write(cache); err != nil || again.New || again.Overlay != toolchain.Overlay {
		t.Errorf("the second time got %q, new %t, %v, want %q", again.Overlay, again.New, err, toolchain.Overlay)
	}
}

func TestOtherSourceIsRefused(t *testing.T) {
	toolchain, err := find(t.Context(), ".", t.TempDir(), os.Environ())
	if err != nil {
		t.Fatal(err)
	}
	root := t.TempDir()
	edits := toolchain.edits()
	for i := range edits {
		if !edits[i].needed(toolchain.Minor) {
			continue
		}
		text, err := os.ReadFile(filepath.Join(toolchain.Root, "src", edits[i].file))
		if err != nil {
			t.Fatal(err)
		}
		if edits[i].file == "runtime/coro.go" {
			text = []byte(strings.ReplaceAll(string(text), "canCAS", "mayCAS"))
		}
		path := filepath.Join(root, "src", edits[i].file)
		if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, text, 0o666); err != nil {
			t.Fatal(err)
		}
	}
	toolchain.Root = root
	err = toolchain.write(t.TempDir())
	if want := `runtime/coro.go: "\tcanCAS := true\n\tbubble := gp.bubble\n" occurs 0 times, want 1`; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got error %v, want one with %s", err, want)
	}
}

// fakeGo puts a go command into the path that prints these settings.
func fakeGo(t *testing.T, root, version, modules string) {
	dir := t.TempDir()
	script := fmt.Sprintf("#!/bin/sh\necho '{\"GOROOT\": %q, \"GOVERSION\": %q, \"GOMODCACHE\": %q}'\n", root, version, modules)
	if err := os.WriteFile(filepath.Join(dir, "go"), []byte(script), 0o777); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", dir)
}

func TestOtherVersionsAreRefused(t *testing.T) {
	for _, version := range []string{"go1.25.4", "go1.28.0", "devel +abc"} {
		fakeGo(t, "/go", version, "/modules")
		_, err := find(t.Context(), ".", t.TempDir(), os.Environ())
		if want := version + " is not supported: use Go 1.26 or 1.27"; err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got error %v, want one with %q", err, want)
		}
	}
}

// The go command does not replace files in the module cache.
func TestDownloadedToolchainsGetAnotherPath(t *testing.T) {
	fakeGo(t, "/modules/toolchain", "go1.27.3", "/modules")
	cache := t.TempDir()
	for range 2 {
		toolchain, err := find(t.Context(), ".", cache, os.Environ())
		if err != nil {
			t.Fatal(err)
		}
		if target, err := os.Readlink(toolchain.Root); target != "/modules/toolchain" || err != nil {
			t.Errorf("%s is a link to %q, %v, want /modules/toolchain", toolchain.Root, target, err)
		}
		if len(toolchain.Env) != 3 || toolchain.Env[0] != "GOROOT="+toolchain.Root {
			t.Errorf("got %q, want settings that use %s", toolchain.Env, toolchain.Root)
		}
	}
}
