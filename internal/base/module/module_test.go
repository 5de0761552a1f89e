package module

import (
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
)

func TestPathIsThatOfGoMod(t *testing.T) {
	text, err := os.ReadFile("../../../go.mod")
	if err != nil {
		t.Fatal(err)
	}
	if want := strings.Fields(string(text))[1]; Path != want {
		t.Errorf("got %s, want %s", Path, want)
	}
}

func TestBuilds(t *testing.T) {
	const (
		pseudo = "v0.1.1-0.20260102030405-0123456789ab"
		dirty  = "build\tvcs.revision=abc\nbuild\tvcs.modified=true\n"
		own    = "mod\texample.com/own\tv3.0.0\t\n"
		clone  = "dep\tPATH\tv0.0.0\n=>\t..\t(devel)\t\n"
	)
	for name, test := range map[string]struct{ info, seedbed, main string }{
		"no information":   {"", "(devel)", "(devel)"},
		"installed":        {"mod\tPATH\tv0.1.0\th1:x\n", "v0.1.0", "v0.1.0"},
		"installed commit": {"mod\tPATH\t" + pseudo + "\th1:x\n", pseudo + ", commit 0123456789ab", ""},
		"clone":            {"mod\tPATH\t(devel)\t\n" + dirty, "(devel), commit abc with changes", ""},
		"installed fleet":  {"mod\tPATH/fleet\tv0.1.0\th1:x\ndep\tPATH\tv0.1.0\th1:y\n", "v0.1.0", ""},
		"fleet in a clone": {"mod\tPATH/fleet\t(devel)\t\n" + clone + dirty, "(devel), commit abc with changes", ""},
		"own":              {own + "dep\tPATH\tv0.1.0\th1:x\n" + dirty, "v0.1.0", "v3.0.0, commit abc with changes"},
		"own with a clone": {own + clone + dirty, "(devel)", ""},
		"own with a fork":  {own + "dep\tPATH\tv0.1.0\n=>\texample.com/fork\tv0.2.0\th1:x\n", "v0.2.0", "v3.0.0"},
	} {
		info, err := debug.ParseBuildInfo(strings.ReplaceAll(test.info, "PATH", Path))
		if err != nil {
			t.Fatal(name, err)
		}
		if got := Seedbed(info).String(); got != test.seedbed {
			t.Errorf("%s: Seedbed is %q, want %q", name, got, test.seedbed)
		}
		if got := Main(info).String(); test.main != "" && got != test.main {
			t.Errorf("%s: the main module is %q, want %q", name, got, test.main)
		}
	}
}

func TestTranslate(t *testing.T) {
	if !slices.Contains(strings.Fields(paths), Path) {
		t.Errorf("paths.txt lacks %s", Path)
	}
	const text = `"a.test/sim.Run" a.test/b/sim a.tester/sim`
	for current, want := range map[string]string{
		"a.test":   `"a.test/sim.Run" a.test/sim a.tester/sim`,
		"a.test/b": `"a.test/b/sim.Run" a.test/b/sim a.tester/sim`,
	} {
		if got := translate([]byte(text), []string{"a.test", "a.test/b"}, current); string(got) != want {
			t.Errorf("to %s: got %s, want %s", current, got, want)
		}
	}
}
