//go:build (long || slow) && linux && (amd64 || arm64)

package machinetest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"seedbed.example/internal/realcode/overlay"
)

func TestEachFrontEndDiagnosesASetupAndSavesNothing(t *testing.T) {
	binary := filepath.Join(t.TempDir(), "broken.test")
	// With debug information, which -c keeps by default, the standard library and Seedbed would be compiled once more.
	build := exec.CommandContext(t.Context(), "go", "tool", "simtest", overlay.NoDebugInformation, "-c", "-o", binary, "./testdata/broken")
	if output, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v:\n%s", err, output)
	}
	const failed, unknown = 1, 3
	for _, test := range []struct {
		args, variable string
		code           int
	}{
		{"-test.run=TestRun", "", failed},
		{"-test.run=TestRun", "SEEDBED_SEED=7", failed},
		{"-test.run=TestRun", "SEEDBED_KEEP_GOING=1", failed},
		{"-test.run=FuzzWorld", "", failed},
		{"-test.run=TestRapid$", "", failed},
		{"-test.run=TestRapidThatChecksNothing", "", failed},
		{"hunt broken", "", unknown},
		{"hunt broken --strategy sweep", "", unknown},
		{"hunt broken --format json", "", unknown},
	} {
		name := test.variable + " " + test.args
		command := exec.CommandContext(t.Context(), binary, strings.Fields(test.args)...)
		command.Dir, command.Env = t.TempDir(), append(os.Environ(), strings.Fields(test.variable)...)
		output, _ := command.CombinedOutput()
		matches(t, name, string(output), `unknown.*the service does not start.* 1\. api: listens on 127.0.0.1:80`)
		saved, _ := os.ReadDir(command.Dir)
		if code := command.ProcessState.ExitCode(); code != test.code || len(saved) > 0 {
			t.Errorf("%s: exit code %d and the files %v, want %d and none", name, code, saved, test.code)
		}
	}
}
