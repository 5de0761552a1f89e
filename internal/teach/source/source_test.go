package source

import (
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"testing"
)

func TestLocate(t *testing.T) {
	clone := t.TempDir()
	if err := os.WriteFile(filepath.Join(clone, "go.mod"), []byte("// Text.\nmodule a.test/m\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	file, gone := filepath.Join(clone, "p", "p.go"), filepath.Join(t.TempDir(), "p.go")
	const own = "mod\tb.test/own\t(devel)\t\n"
	for name, test := range map[string]struct{ info, file, want string }{
		"installed":    {"mod\ta.test/m\tv1.0.0\th1:x\n", file, "a.test/m@v1.0.0"},
		"clone":        {"mod\ta.test/m\t(devel)\t\n", file, clone},
		"tagged clone": {"mod\ta.test/m\tv1.0.0\t\n", file, clone},
		"moved clone":  {"mod\ta.test/m\tv1.0.0+dirty\t\n", gone, ""},
		"trimmed":      {"mod\ta.test/m\t(devel)\t\n", "a.test/m/p/p.go", ""},
		"replaced":     {own + "dep\ta.test/m\tv0.0.0\n=>\t../m\t(devel)\t\n", file, clone},
		"moved copy":   {own + "dep\ta.test/m\tv0.0.0\n=>\t../m\t(devel)\t\n", gone, ""},
		"fork":         {own + "dep\ta.test/m\tv1.0.0\n=>\tc.test/m\tv1.2.0\th1:x\n", file, "c.test/m@v1.2.0"},
		"vendored":     {own + "dep\ta.test/m\tv1.0.0\t\n", gone, "a.test/m@v1.0.0"},
	} {
		info, err := debug.ParseBuildInfo(test.info)
		if err != nil {
			t.Fatal(name, err)
		}
		s, err := locate(info, "a.test/m", test.file)
		if (err != nil) != (test.want == "") || err == nil && s.String() != test.want {
			t.Errorf("%s: got %v and %v, want %q", name, s, err, test.want)
		}
	}
}

func TestWithoutGo(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	_, lessons := ForLessons(t.Context(), filepath.Join(t.TempDir(), "lessons"), nil)
	_, program := Open(t.Context(), "this")
	for _, err := range []error{lessons, program} {
		if err == nil || !strings.Contains(err.Error(), "needs Go") {
			t.Errorf("got %v, want an error that asks for Go", err)
		}
	}
}

func TestFailureLeavesNoModule(t *testing.T) {
	t.Setenv("GOPROXY", "off")
	t.Setenv("GOMODCACHE", t.TempDir())
	dir := filepath.Join(t.TempDir(), "lessons")
	if _, err := ForLessons(t.Context(), dir, func(Source) {}); err == nil || !strings.Contains(err.Error(), "GOPROXY") {
		t.Errorf("got %v, want the error of the go command", err)
	}
	if _, err := os.Stat(dir); err == nil {
		t.Errorf("%s was left", dir)
	}
}
