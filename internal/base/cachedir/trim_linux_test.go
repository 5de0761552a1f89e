package cachedir

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestTrimmingKeepsTheLatestBinaries(t *testing.T) {
	for _, test := range []struct {
		most int64
		used int64
		want string
	}{{40, 9, "a b c d"}, {25, 9, "c d"}, {0, 2, "b c d"}, {0, 9, ""}} {
		dir := t.TempDir()
		must(t, os.Mkdir(filepath.Join(dir, Binaries), 0o777))
		prefix := filepath.Join(dir, Binaries, "01234567-")
		for i, name := range []string{"a", "b", "c", "d"} {
			name, at := prefix+name, time.Unix(int64(i+1), 0)
			if err := os.WriteFile(name, make([]byte, 10), 0o666); err != nil {
				t.Fatal(err)
			}
			if err := os.Chtimes(name, at, at); err != nil {
				t.Fatal(err)
			}
		}
		LimitBinaries(dir, test.most, time.Unix(test.used, 0))
		left, _ := filepath.Glob(prefix + "?")
		if got := strings.ReplaceAll(strings.Join(left, " "), prefix, ""); got != test.want {
			t.Errorf("%+v: %q are left", test, got)
		}
	}
}

func TestBinaryThatIsBeingBuiltStaysWithItsLock(t *testing.T) {
	dir := t.TempDir()
	fill(t, dir, "binaries/01234567-a")
	binary := filepath.Join(dir, "binaries/01234567-a")
	expect := func(when string, want ...string) {
		t.Helper()
		if left, _ := filepath.Glob(binary + "*"); !slices.Equal(left, want) {
			t.Errorf("%s: %q are left, want %q", when, left, want)
		}
	}
	unlock, err := LockBinary(t.Context(), binary)
	must(t, err)
	LimitBinaries(dir, 0, since)
	expect("during the build", binary, binary+".lock")
	must(t, unlock())
	LimitBinaries(dir, 0, since)
	expect("after it", binary+".lock")
	trims(t, dir, since)
	expect("after Trim")
}

func TestDirIsInTheUsersCache(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	for _, value := range []string{"", t.TempDir(), "relative"} {
		t.Setenv("XDG_CACHE_HOME", value)
		want, wantErr := os.UserCacheDir()
		got, err := Dir()
		if (err == nil) != (wantErr == nil) || err == nil && got != want+"/seedbed" {
			t.Errorf("with %q: got %q and %v, want a directory in %q and %v", value, got, err, want, wantErr)
		}
	}
}
