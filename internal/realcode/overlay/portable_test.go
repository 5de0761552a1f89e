package overlay

import (
	"os"
	"slices"
	"strings"
	"testing"
)

// What the edits compute is compared by .ci/arm64.
func TestOnlyARM64IsMadeToFollowAMD64(t *testing.T) {
	for settings, want := range map[string]bool{
		"GOARCH=arm64 SEEDBED_LIKE_AMD64=":  true,
		"GOARCH=arm64 SEEDBED_LIKE_AMD64=0": false,
		"GOARCH=amd64 SEEDBED_LIKE_AMD64=1": false,
	} {
		env := append(os.Environ(), strings.Fields(settings+" GOCOMPILEDEBUG=checkptr=0")...)
		toolchain, err := find(t.Context(), ".", t.TempDir(), env)
		if err != nil {
			t.Fatal(err)
		}
		files, err := toolchain.changed()
		if err != nil {
			t.Fatal(err)
		}
		hashes := strings.Contains(files[hashesOfGo126]+files[hashesOfGo127], toHashBytes)
		unfused := slices.Contains(toolchain.Env, "GOCOMPILEDEBUG=checkptr=0,"+noFusing)
		if hashes != want || unfused != want {
			t.Errorf("%s: portable hash %t, no fusing %t, want %t", settings, hashes, unfused, want)
		}
	}
	_, err := find(t.Context(), ".", t.TempDir(), append(os.Environ(), "SEEDBED_LIKE_AMD64=no"))
	if err == nil || !strings.Contains(err.Error(), "want 0 or 1") {
		t.Errorf("got %v, want an error about the value", err)
	}
}
