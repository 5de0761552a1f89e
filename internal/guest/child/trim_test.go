//go:build linux && (amd64 || arm64)

package child

import (
	"os"
	"path/filepath"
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
		for i, name := range []string{"a", "b", "c", "d"} {
			name, at := filepath.Join(dir, name), time.Unix(int64(i+1), 0)
			if err := os.WriteFile(name, make([]byte, 10), 0o666); err != nil {
				t.Fatal(err)
			}
			if err := os.Chtimes(name, at, at); err != nil {
				t.Fatal(err)
			}
		}
		trimBinaries(dir, test.most, time.Unix(test.used, 0))
		left, _ := filepath.Glob(filepath.Join(dir, "*"))
		if got := strings.ReplaceAll(strings.Join(left, " "), dir+"/", ""); got != test.want {
			t.Errorf("%+v: %q are left", test, got)
		}
	}
}
