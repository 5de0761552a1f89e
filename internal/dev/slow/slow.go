// Package slow lets a test do a little by default, and a long sweep with the build tag "slow":
//
//	go test -tags slow ./...
//
// Only tests import it. A test that takes seconds even at its smallest belongs into a file with the constraint
// "long || slow" instead, which go test ./... leaves out and .ci/run runs.
package slow

import (
	"flag"
	"runtime/debug"
	"slices"
	"strings"

	"seedbed.example/internal/base/module"
)

// Enabled reports whether the build has the tag "slow". It is no constant, because then the tag would make the go command
// compile all tests that import this package again.
var Enabled = hasTag("slow")

func hasTag(tag string) bool {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		panic("this binary does not say with which tags it was built")
	}
	return slices.Contains(strings.Split(module.Setting(info, "-tags"), ","), tag)
}

// Or returns quick, or long if the build has the tag.
func Or[T any](quick, long T) T {
	if Enabled {
		return long
	}
	return quick
}

// DefaultFlag gives a flag of the test binary another default, unless the build has the tag. Call it in TestMain.
// It is for counts that a library takes from a flag.
func DefaultFlag(name, quick string) {
	if Enabled {
		return
	}
	if err := flag.Set(name, quick); err != nil {
		panic(err)
	}
}
