package cachedir

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

func TestUserWithoutAHomeHasACache(t *testing.T) {
	goCache, temporary := t.TempDir(), t.TempDir()
	private := fmt.Sprint(temporary, "/seedbed-cache-", os.Geteuid())
	for _, test := range []struct{ home, goCache, want string }{
		{"", goCache, goCache + "/seedbed"},
		{os.DevNull, goCache + "/new", goCache + "/new/seedbed"},
		{"", "", private},
		{"", "off", private},
		{os.DevNull, os.DevNull, private},
	} {
		env := map[string]string{"HOME": test.home, "GOCACHE": test.goCache, "TMPDIR": temporary}
		got, err := DirWith(func(name string) string { return env[name] })
		if got != test.want || err != nil {
			t.Errorf("%v: got %q and %v, want %q", env, got, err, test.want)
		}
	}
}

func TestTemporaryCacheMustBePrivate(t *testing.T) {
	for name, prepare := range map[string]func(dir string){
		"link": func(dir string) { must(t, os.Symlink(t.TempDir(), dir)) },
		"open to all": func(dir string) {
			must(t, os.Mkdir(dir, 0o700))
			must(t, os.Chmod(dir, 0o777))
		},
	} {
		env := map[string]string{"TMPDIR": t.TempDir()}
		prepare(fmt.Sprint(env["TMPDIR"], "/seedbed-cache-", os.Geteuid()))
		got, err := DirWith(func(name string) string { return env[name] })
		if err == nil || !strings.Contains(err.Error(), "XDG_CACHE_HOME") {
			t.Errorf("%s: got %q and %v, want an error with the remedy", name, got, err)
		}
	}
}
