package simtest

import (
	"flag"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"

	"seedbed.example/internal/base/filename"
)

func TestSavedDirIsValidForEveryTestName(t *testing.T) {
	for name, want := range map[string]string{
		"TestRegister":          "testdata/seedbed/TestRegister",
		"TestRegister/a=1,b#01": "testdata/seedbed/TestRegister/a=1,b#01",
		`Test/a:b*c"d`:          "testdata/seedbed/Test/a_b_c_d-bb3059c1",
		"Test/../..":            "testdata/seedbed/Test/_..-a3d4a70d/_..-a3d4a70d",
		"Test//x":               "testdata/seedbed/Test/_-811c9dc5/x",
	} {
		if got := filepath.ToSlash(savedDir(name)); got != want {
			t.Errorf("%s: %s, want %s", name, got, want)
		}
	}
	long := strings.Repeat("ä", 200)
	if dir := filepath.Base(savedDir("Test/" + long)); len(dir) > 140 || !utf8.ValidString(dir) {
		t.Errorf("the directory for a long name is %s, which has %d bytes", dir, len(dir))
	}
	for _, two := range [][2]string{{"Test/a:b", "Test/a?b"}, {"Test/" + long, "Test/" + long + "x"}} {
		if savedDir(two[0]) == savedDir(two[1]) {
			t.Errorf("%s and %s have the same directory", two[0], two[1])
		}
	}
	rapid.Check(t, func(t *rapid.T) {
		name := rapid.String().Draw(t, "name")
		if dir := filepath.ToSlash(savedDir(name)); !strings.HasPrefix(dir, "testdata/seedbed/") {
			t.Fatalf("the directory for %q is %s", name, dir)
		}
	})
}

func TestFailuresOfNamesThatWindowsRefuses(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"aux", "NUL.txt", "etc."} {
		t.Run(name, func(t *testing.T) {
			dir := savedDir(t.Name())
			base := filepath.Base(dir)
			if filename.Portable(base) != base {
				t.Errorf("Windows does not allow the directory %s", dir)
			}
			var want []string
			if runtime.GOOS != "windows" { // where earlier releases have saved it
				want = append(want, filepath.Join("testdata", "seedbed", t.Name(), "old.repro.json"))
			}
			want = append(want, filepath.Join(dir, "new.repro.json"))
			for _, file := range want {
				if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
					t.Fatal(err)
				}
				if err := os.WriteFile(file, nil, 0o666); err != nil {
					t.Fatal(err)
				}
			}
			if got := saved(t); !slices.Equal(got, want) {
				t.Errorf("the saved failures are %q, want %q", got, want)
			}
		})
	}
}

func TestSeedOfRapidWithCRLF(t *testing.T) {
	header := rapidHeader.FindStringSubmatch("# a draw\r\nv0.4.8#17\r\n0x1")
	if header == nil || header[1] != "17" {
		t.Errorf("got %q, want the seed 17", header)
	}
}

func TestTestCommandIsQuoted(t *testing.T) {
	want := `go test -run '^TestX$/^it'\''s_1\.5$' seedbed.example/simtest` + ownFlags(flag.CommandLine)
	if got := (invocation{}).command("TestX/it's_1.5"); got != want {
		t.Errorf("%s, want %s", got, want)
	}
	if got, want := packagePath(), "seedbed.example/simtest"; got != want {
		t.Errorf("the package is %s, want %s", got, want)
	}
}

func TestCommandHasTheFlagsOfTheTest(t *testing.T) {
	flags := flag.NewFlagSet("test", flag.ContinueOnError)
	flags.Bool("test.v", false, "")
	flags.Bool("strict", false, "")
	flags.String("mode", "", "")
	flags.String("unused", "", "")
	if err := flags.Parse([]string{"-test.v", "-strict", "-mode", "a b"}); err != nil {
		t.Fatal(err)
	}
	if got, want := ownFlags(flags), " -mode='a b' -strict='true'"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
