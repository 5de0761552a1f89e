package main

import (
	"os"
	"testing"
	"testing/fstest"
)

func TestErrorsOfOtherPlatformsAreFound(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, fstest.MapFS{
		"go.mod":     {Data: []byte("module m\n\ngo 1.26\n")},
		"m.go":       {Data: []byte("package m\n\nfunc f() int { onLinux(); return 1 << 40 }\n")},
		"m_linux.go": {Data: []byte("package m\n\nfunc onLinux() {}\n")},
	}); err != nil {
		t.Fatal(err)
	}
	for platform, compiles := range map[string]bool{"linux/arm64": true, "linux/386": false, "windows/amd64": false} {
		if _, err := check(platform, dir); (err == nil) != compiles {
			t.Errorf("%s: got %v, want success %t", platform, err, compiles)
		}
	}
}

func TestUsesOfTheStandardLibraryAreChecked(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, fstest.MapFS{
		"go.mod": {Data: []byte("module m\n\ngo 1.26\n")},
		"m.go":   {Data: []byte("package m\n\nimport \"syscall\"\n\nfunc f() error { return syscall.Kill(1, 0) }\n")},
	}); err != nil {
		t.Fatal(err)
	}
	for platform, compiles := range map[string]bool{"darwin/arm64": true, "windows/amd64": false} {
		if _, err := check(platform, dir); (err == nil) != compiles {
			t.Errorf("%s: got %v, want success %t", platform, err, compiles)
		}
	}
}
