//go:build linux && amd64 && slow && !race

// The race detector needs cgo, so with it no program is built without.

package nativetest

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/sim"
)

func TestProgramThatStartsAThreadInCIsBuiltWithout(t *testing.T) {
	r := mustRun(t, client(sim.Command{Package: "./testdata/optional"}), runner.Config{})
	expect(t, r, checkers.Holds, "")
	if store.VersionsOf(r).Programs[0].Cgo {
		t.Error("the run names the build with C")
	}

	// The crash loop of the other build says nothing about the program.
	expect(t, mustRun(t, server(sim.Command{Package: "./testdata/stub", Args: []string{"thread"}}), runner.Config{}),
		checkers.Unknown, `without the C code of \S+/stub, because it starts a thread .* with.go:\d+.*not available`)
	expect(t, mustRun(t, client(sim.Command{Package: "./testdata/optional", CGOEnabled: "1"}), runner.Config{}),
		checkers.Unknown, `starts a thread or a process in C code`)
}

func TestCommandSaysHowItIsBuilt(t *testing.T) {
	c := sim.Command{Package: "./testdata/stub"}
	expect(t, mustRun(t, server(c), runner.Config{}), checkers.Holds, "")
	c.CGOEnabled = "0"
	expect(t, mustRun(t, server(c), runner.Config{}), checkers.Violated, "this driver is not available")
}

func TestEnvironmentWithoutCgo(t *testing.T) {
	if os.Getenv("CGO_ENABLED") == "0" {
		expect(t, mustRun(t, server(sim.Command{Package: "./testdata/stub"}), runner.Config{}), checkers.Unknown,
			`without the C code of \S+/stub, because CGO_ENABLED is 0`)
		return
	}
	self, _ := os.Executable()
	again := exec.Command(self, "-test.v", "-test.run=^"+t.Name()+"$")
	again.Env = append(os.Environ(), "CGO_ENABLED=0")
	output, err := again.CombinedOutput()
	if err != nil || !strings.Contains(string(output), "seedbed: ./testdata/stub is built without the C code") {
		t.Errorf("%v\n%s", err, output)
	}
}

// A file from before programs were built with cgo does not say so, and its run had the build without.
func TestSavedRunKeepsItsBuild(t *testing.T) {
	s := server(sim.Command{Package: "./testdata/stub"})
	repro := store.NewRepro(mustRun(t, s, runner.Config{}))
	for _, cgo := range []bool{true, false} {
		repro.Versions.Programs[0].Cgo = cgo
		replay, err := replayer.Exact(t.Context(), repro, s, false)
		if err != nil {
			t.Fatal(err)
		}
		if got := store.VersionsOf(replay.Result).Programs[0].Cgo; got != cgo || replay.SameTrace != cgo {
			t.Errorf("saved with cgo = %v: got a build with cgo = %v, and %+v", cgo, got, replay)
		}
	}
}
