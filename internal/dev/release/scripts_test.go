//go:build linux

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// smallRepository has the least that the scripts need.
func smallRepository(t *testing.T) shell {
	s := newShell(t)
	for name, text := range map[string]string{
		"go.mod":       "module m.test\n\ngo 1.26.0\n",
		"LICENSE":      "the license\n",
		".gitignore":   "/dist/\n",
		"a.go":         "package a\n\nimport (\n\t\"m.test/b\"\n\t\"n.test/c\"\n)\n",
		"README.md":    "m.test, m.test/b and m.test-other\n",
		"fleet/go.mod": "module m.test/fleet\n\nrequire (\n\tm.test v0.0.0\n\tn.test v1.0.0\n)\n\nreplace m.test => ..\n",
		"fleet/go.sum": "n.test v1.0.0 h1:x\n",
		pathsFile:      "m.test\n",
		frozen + "a":   "m.test/b\n",

		"testdata/src/m.test/b/b.go": "package   b // m.test\n",
	} {
		if err := writeFile(filepath.Join(s.dir, name), []byte(text)); err != nil {
			t.Fatal(err)
		}
	}
	s.run("git init -q; git add -A; git commit -qm First", 0)
	return s
}

// script does in this process what a script does. It must fail with an error that has a text, unless that is "".
func (s shell) script(args, wantError string) string {
	s.Helper()
	var out strings.Builder
	err := execute(s.Context(), append([]string{s.dir}, strings.Fields(args)...), &out)
	if (err != nil) != (wantError != "") || err != nil && !strings.Contains(err.Error(), wantError) {
		s.Fatalf("%s: got the error %v, want %q", args, err, wantError)
	}
	return out.String()
}

// tag runs the commands of git tag that scripts/release has printed.
func (s shell) tag(printed string) {
	for line := range strings.Lines(printed) {
		if strings.HasPrefix(line, "  git tag ") {
			s.run(line, 0)
		}
	}
}

func TestBadInputChangesNothing(t *testing.T) {
	s := smallRepository(t)
	for args, want := range map[string]string{
		"release":                 "usage:",
		"release 1.0.0":           "want one such as",
		"release v1.0":            "want one such as",
		"release v1.0.0+a":        "want one such as",
		"release v0.0.0":          "not released",
		"release v2.0.0":          "should be v0 or v1",
		"rename-module":           "usage:",
		"rename-module seedbed":   "missing dot",
		"rename-module m.test":    "already",
		"rename-module n.test/v2": "major version",

		"release v0.0.1-0.20260102030405-0123456789ab": "not released",
		"release -platforms linux v1.0.0":              `platform "linux"`,
		"release -platforms= -out / v1.0.0":            "/ exists",
	} {
		s.script(args, want)
	}
	s.run("git status --porcelain --ignored", 0, "^$")

	for _, change := range []string{"touch new", "rm new; echo >>LICENSE"} {
		s.run(change, 0)
		s.script("release -platforms= v1.0.0", "the work tree has changes")
		s.script("rename-module n.test/m", "the work tree has changes")
	}
	s.run("git tag v1.0.0; git commit -qam Second", 0)
	s.script("release -platforms= v1.0.0", "the tag v1.0.0 exists")
	s.run("echo 'replace n.test => ../n' >>fleet/go.mod; git commit -qam Replace", 0)
	s.script("release -platforms= v1.0.1", "go install would refuse")
	s.run("touch readme.md; git add .; git commit -qm Collide", 0)
	s.script("release -platforms= v1.0.1", "case-insensitive file name collision")
	s.run("ls -A dist", 0, "^$")
}

func TestReleaseOfModules(t *testing.T) {
	s := smallRepository(t)
	printed := s.script("release -platforms= v1.0.0", "")
	s.run("git tag; git status --porcelain; git rev-list --count --all", 0, "^1\n$")
	s.run("cd dist/v1.0.0; sha256sum -c SHA256SUMS | grep -c OK", 0, "^8\n")

	s.tag(printed)
	s.run("git diff --name-only v1.0.0 fleet/v1.0.0", 0, "^fleet/go.mod\nfleet/go.sum\n$")
	s.run("git show fleet/v1.0.0:fleet/go.mod", 0, `m.test v1.0.0\n\tn.test v1.0.0\n\)\n$`)
	s.run("git show fleet/v1.0.0:fleet/go.sum", 0, `^m.test v1.0.0 h1:\S+\nm.test v1.0.0/go.mod h1:\S+\nn.test`)

	// Somebody else builds it again, from the tag.
	t.Setenv("GIT_COMMITTER_NAME", "other")
	t.Setenv("GIT_AUTHOR_DATE", "2030-01-01T00:00:00Z")
	other := s.with("FIRST=" + s.dir).empty()
	other.run(`git clone -q -b v1.0.0 "$FIRST" .`, 0)
	other.script("release -platforms= v1.0.0", "")
	other.run(`diff -r dist "$FIRST/dist"`, 0)
}

func TestRename(t *testing.T) {
	s := smallRepository(t)
	s.script("rename-module z.test/m", "")
	for name, want := range map[string]string{
		"go.mod":    "module z.test/m\n\ngo 1.26.0\n",
		"a.go":      "package a\n\nimport (\n\t\"n.test/c\"\n\t\"z.test/m/b\"\n)\n",
		"README.md": "z.test/m, z.test/m/b and m.test-other\n",
		"fleet/go.mod": "module z.test/m/fleet\n\nrequire (\n\tn.test v1.0.0\n\tz.test/m v0.0.0\n)\n\n" +
			"replace z.test/m => ..\n",
		pathsFile:    "m.test\nz.test/m\n",
		frozen + "a": "m.test/b\n",

		"testdata/src/z.test/m/b/b.go": "package   b // z.test/m\n",
	} {
		if got, err := os.ReadFile(filepath.Join(s.dir, name)); string(got) != want {
			t.Errorf("%s: got %q and %v, want %q", name, got, err, want)
		}
	}
	s.run("ls testdata/src", 0, "^z.test\n$")
	s.run("git reset -q --hard; git status --porcelain", 0, "^$")
}
