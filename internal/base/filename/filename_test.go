package filename

import "testing"

func TestPortable(t *testing.T) {
	for name, want := range map[string]string{
		"raft-1.repro.json": "raft-1.repro.json",
		"console":           "console",
		"com10":             "com10",
		"größe":             "größe",
		"Aux":               "_Aux",
		"com1.tar.gz":       "_com1.tar.gz",
		"etc.":              "etc_",
		`a->b:"c"\d?`:       "a-_b__c__d_",
	} {
		if got := Portable(name); got != want {
			t.Errorf("Portable(%q) = %q, want %q", name, got, want)
		}
	}
}
