//go:build long || slow

package main

import (
	"os"
	"path/filepath"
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

func TestTestsAreCheckedAgainstTheSignaturesOfOtherModules(t *testing.T) {
	for call, compiles := range map[string]bool{"library.F(1)": true, `library.F("one")`: false} {
		dir := t.TempDir()
		if err := os.CopyFS(dir, fstest.MapFS{
			"library/go.mod": {Data: []byte("module library\n\ngo 1.26\n")},
			"library/f.go":   {Data: []byte("package library\n\nimport \"os\"\n\nfunc F(code int) { os.Exit(code) }\n")},
			"m/go.mod":       {Data: []byte("module m\n\ngo 1.26\nrequire library v0.0.0\nreplace library => ../library\n")},
			"m/m_test.go":    {Data: []byte("package m\n\nimport (\"library\"; \"testing\")\n\nfunc TestF(*testing.T) { " + call + " }\n")},
		}); err != nil {
			t.Fatal(err)
		}
		if _, err := check("linux/amd64", filepath.Join(dir, "m")); (err == nil) != compiles {
			t.Errorf("%s: got %v, want success %t", call, err, compiles)
		}
	}
}
