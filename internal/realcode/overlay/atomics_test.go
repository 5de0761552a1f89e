//go:build linux && (long || slow)

package overlay

import (
	"regexp"
	"slices"
	"testing"
)

func TestOnlyTheUsersPackagesLoseTheirIntrinsics(t *testing.T) {
	toolchain, err := Prepare(t.Context(), ".")
	if err != nil {
		t.Fatal(err)
	}
	const tests = "seedbed.example/internal/gotest/schedules/testdata/ordinary" // only they import net/http
	compiled := regexp.MustCompile(`(?m)^.* -p (\S+) .*` + noIntrinsics)
	for _, given := range [][]string{nil, {"all=-N -l"}, {"-N"}} {
		args := append(toolchain.TestFlags(given), "-a", "-n", "-c", "-vet=off", tests)
		output, err := toolchain.Command(t.Context(), "test", args...).CombinedOutput()
		if err != nil {
			t.Fatalf("%v\n%s", err, output)
		}
		var packages []string
		for _, found := range compiled.FindAllSubmatch(output, -1) {
			packages = append(packages, string(found[1]))
		}
		if want := []string{tests, "main"}; !slices.Equal(packages, want) {
			t.Errorf("with %q: got %q, want %q", given, packages, want)
		}
	}
}
