package audience_test

import (
	"testing"

	"seedbed.example/internal/base/audience"
)

func TestOnlySentencesAboutTheSetupAreRemoved(t *testing.T) {
	for _, test := range []struct{ text, want string }{
		{"  A message takes 1.2s. If delays are shorter, set Setup.MaxDelay to its bound.", "  A message takes 1.2s."},
		{"it halts: disk full\nIf that is intended, list it in Setup.MayExit.\nlast", "it halts: disk full\nlast"},
		{"First. Setup.Done can make the run wait longer. Last.", "First. Last."},
		{`Add "outage" to Setup.Without.`, ""},
		{"a.go:3:1: undefined: Setup\n\n  indented ", "a.go:3:1: undefined: Setup\n\n  indented "},
	} {
		got := audience.WithoutSetup(test.text)
		if got != test.want {
			t.Errorf("%q: got %q, want %q", test.text, got, test.want)
		}
	}
}
