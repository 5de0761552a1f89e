package overlay

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestProgressIsPrintedOnlyWhileManyPackagesAreCompiled(t *testing.T) {
	work := t.TempDir()
	var out strings.Builder
	for _, packages := range []int{3, 8} {
		for i := range packages {
			dir := filepath.Join(work, "go-build1", fmt.Sprint("b", i))
			if err := os.MkdirAll(dir, 0o777); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(filepath.Join(dir, "_pkg_.a"), nil, 0o666); err != nil {
				t.Fatal(err)
			}
		}
		ticks, done := make(chan time.Time), make(chan struct{})
		go func() {
			ticks <- time.Time{}
			ticks <- time.Time{} // nothing is new
			close(done)
		}()
		reportProgress(work, &out, "it", ticks, done)
	}
	if want := "seedbed: building it: 8 packages compiled\n"; out.String() != want {
		t.Errorf("got %q, want %q", out.String(), want)
	}
}
