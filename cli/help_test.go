package cli

import (
	"bytes"
	"context"
	"strings"
	"testing"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
)

// The examples in help texts fit the scenarios of the program.
func TestHelpOfProgramWithoutRaft(t *testing.T) {
	quorum, _ := bundled.Find("quorum")
	for _, command := range []string{"", "run", "hunt", "replay", "shrink", "list"} {
		var out bytes.Buffer
		if code := execute(context.Background(), []*runner.Scenario{quorum}, append(strings.Fields(command), "--help"), &out, &out); code != exitHolds {
			t.Errorf("%s: exit code %d", command, code)
		}
		if text := out.String(); strings.Contains(text, " raft") || !strings.Contains(text, programName()) {
			t.Errorf("%s --help:\n%s", command, text)
		}
	}
}
