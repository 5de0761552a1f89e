package seedbed_test

import (
	"path"
	"slices"
	"strings"
	"testing"
)

// With a seed of its own, rapid could fail a change that has nothing to do with the failure. .ci/slow tries other seeds.
func TestRapidHasAFixedSeed(t *testing.T) {
	const (
		rapid = "pgregory.net/rapid"
		fixer = "seedbed.example/internal/dev/rapidseed"
		name  = "rapidseed_test.go"
	)
	// These tests run in a module of a user, and get their seed from a flag.
	outside := []string{"internal/dev/outside/testdata/failures", "integrations/programs/testdata/asserts"}
	var users, fixed []string
	for _, i := range allImports(t) {
		dir := path.Dir(i.file)
		if i.path == rapid && strings.HasSuffix(i.file, "_test.go") && !slices.Contains(outside, dir) {
			users = append(users, dir)
		}
		// An example can't import an internal package, so it sets the flag itself.
		setsSeed := i.path == fixer || within(dir, "examples") && i.path == "flag"
		if setsSeed && path.Base(i.file) == name {
			fixed = append(fixed, dir)
		}
	}
	users = slices.Compact(slices.Sorted(slices.Values(users)))
	if len(users) < 40 {
		t.Errorf("only %d packages were checked", len(users))
	}
	for _, dir := range users {
		if !slices.Contains(fixed, dir) {
			t.Errorf("the tests of %s use rapid with a random seed: copy clock/%s there, or for an example examples/lease/%[2]s", dir, name)
		}
	}
}
