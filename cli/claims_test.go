package cli

import (
	"io"
	"strings"
	"testing"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
)

func TestClaimOfAScenarioThatTheProgramLacks(t *testing.T) {
	const want = "claim:figure-8 is a run of the bundled scenario raft, which this program does not have"
	own := []*runner.Scenario{bundled.Paxos()}
	for _, command := range []string{"replay", "view", "shrink"} {
		var errOut strings.Builder
		code := execute(t.Context(), own, []string{command, "claim:figure-8"}, io.Discard, &errOut)
		if code != exitError || !strings.Contains(errOut.String(), want) {
			t.Errorf("%s: exit code %d and %q, want %d and %q", command, code, &errOut, exitError, want)
		}
	}
}
