//go:build long || slow

package origin

import (
	"os"
	"runtime/debug"
	"testing"
	"testing/fstest"
)

func TestSourcesChangeOnlyWithTheCode(t *testing.T) {
	info := &debug.BuildInfo{Path: "tests.test"}
	with := func(name, text string) string {
		files := fstest.MapFS{
			"go.mod":       {Data: []byte("module tests\ngo 1.26\nrequire store v0.0.0\nreplace store => ./store\n")},
			"a_test.go":    {Data: []byte("package tests\nimport _ \"store\"\n")},
			"store/go.mod": {Data: []byte("module store\n")},
			"store/a.go":   {Data: []byte("package store\n")},
		}
		files[name] = &fstest.MapFile{Data: []byte(text)}
		directory := t.TempDir()
		if err := os.CopyFS(directory, files); err != nil {
			t.Fatal(err)
		}
		return Sources(info, directory)
	}
	before := with("testdata/saved", "")
	for _, edit := range []struct {
		name, text string
		same       bool
	}{
		{"store/a.go", "package store\r\n", true},
		{"store/a.go", "package store\nvar fixed bool\n", false},
		{"store/a_arm64.go", "package store\n", false},
		{"b_test.go", "package tests_test\n", false},
	} {
		after := with(edit.name, edit.text)
		if after == "" || (after == before) != edit.same {
			t.Errorf("%+v: the hash was %q, and is %q", edit, before, after)
		}
	}
	if Sources(info, t.TempDir()) != "" {
		t.Error("an empty directory has sources")
	}
}
