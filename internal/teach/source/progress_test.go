package source

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
)

func TestCountsPackagesInTheChosenDirectoryAndRemovesThem(t *testing.T) {
	chosen := t.TempDir()
	t.Setenv("GOTMPDIR", chosen)
	ctx, stop := ShowProgress(t.Context(), nil, "building")
	expect := func(pattern string) {
		t.Helper()
		got := ctx.Value(workKey{}).(*work).status().Text
		if !regexp.MustCompile(pattern).MatchString(got) {
			t.Errorf("got %q, want a match of %q", got, pattern)
		}
	}
	env := Place{}.Command(ctx, "build").Env
	dir := strings.TrimPrefix(env[len(env)-1], "GOTMPDIR=")
	if filepath.Dir(dir) != chosen {
		t.Fatalf("the go command gets %s, want a directory in %s", dir, chosen)
	}
	expect(`^building: \w+$`)

	files := fstest.MapFS{"go-build1/b001/_pkg_.a": {}, "go-build1/b002/_pkg_.a": {}, "go-build1/b003/importcfg": {}}
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	expect(`^building: \w+, 2 packages compiled$`)

	stop()
	expect(`2 packages`)
	if left, err := os.ReadDir(chosen); err != nil || len(left) > 0 {
		t.Errorf("%v is left; error: %v", left, err)
	}
}
