package main

import (
	"strings"
	"testing"

	"seedbed.example/internal/base/goflags"
)

func TestFlagsOfTheUserAreKept(t *testing.T) {
	const tags, symbols = "-tags=netgo,osusergo,seedbed_simtest", "|-ldflags=-s=false|"
	const noDebug = "-gcflags=all=-dwarf=false|"
	for _, test := range []struct{ defaults, args, want string }{
		{"", "-run X ./...", tags + symbols + noDebug + "-vet=off|-run|X|./..."},
		{"-tags=a", "-tags 'b c' .", tags + ",b,c" + symbols + noDebug + "-vet=off|."},
		{"-tags=a -vet=all", ".", tags + ",a" + symbols + noDebug + "."},
		{"-ldflags=-s", "'-ldflags=-X a=b' -c", tags + symbols + "-ldflags=-s -s=false|-ldflags=-X a=b -s=false|-vet=off|-c"},
		{"-gcflags=all=-N", "-args -tags=x", tags + symbols + noDebug + "-gcflags=all=-N|-vet=off|-args|-tags=x"},
	} {
		got := strings.Join(forMachines(goflags.Words(test.defaults), goflags.Words(test.args)), "|")
		if got != test.want {
			t.Errorf("GOFLAGS=%q, arguments %q:\ngot  %s\nwant %s", test.defaults, test.args, got, test.want)
		}
	}
}

func TestMissingDirectoryIsAnError(t *testing.T) {
	if err := run(t.Context(), []string{"-C", "missing"}); err == nil || !strings.Contains(err.Error(), "-C needs") {
		t.Errorf("got %v", err)
	}
}
