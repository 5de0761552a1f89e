package replayer

import (
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/guest/child"
	"seedbed.example/internal/pipeline/store"
)

func TestFileOfAReleaseMayBeFromARM64(t *testing.T) {
	program := child.Build{Go: "go1.26.0", Sources: "a"}
	edited := child.Build{Go: "go1.26.0", Sources: "b"}
	native := child.Build{Sources: "a"}
	for name, c := range map[string]struct {
		platform   string
		saved, now child.Build
		foreign    bool
	}{
		"unchanged":       {"", program, program, true},
		"edited":          {"", program, edited, false},
		"only for amd64":  {"", native, native, false},
		"with a platform": {"linux/amd64", program, program, false},
	} {
		saved := store.Versions{Platform: c.platform, Programs: []child.Build{c.saved}}
		now := store.Versions{Platform: "linux/amd64", Programs: []child.Build{c.now}}
		run := savedRun{&store.Repro{Violation: new(checkers.Violation), Versions: saved}}
		foreign := run.foreignOrigin(now, false) != nil
		if foreign != c.foreign {
			t.Errorf("%s: may be foreign: got %t, want %t", name, foreign, c.foreign)
		}
	}
}
