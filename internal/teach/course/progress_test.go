package course

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

func TestLineEndingsDoNotChangeProgress(t *testing.T) {
	const unix, windows = "package a\n", "package a\r\n"
	for _, c := range []struct {
		recorded, now string
		want          Progress
	}{
		{unix, windows, Finished},
		{windows, windows, Finished}, // as earlier releases have recorded it
		{unix, "package b\r\n", Changed},
	} {
		dir := t.TempDir()
		digest := sha256.Sum256(fmt.Appendf(nil, "%q %q\n", "a.go", c.recorded))
		for name, text := range map[string]string{"a.go": c.now, finishedName: fmt.Sprintf("%x\r\n", digest)} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
				t.Fatal(err)
			}
		}
		if got := ProgressIn(dir); got != c.want {
			t.Errorf("%q has passed, and %q is %s, want %s", c.recorded, c.now, got, c.want)
		}
	}
}
