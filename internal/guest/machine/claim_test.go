package machine

import (
	"os"
	"os/exec"
	"strings"
	"testing"
)

func TestWarningNeedsNoVariableThatProgramsHave(t *testing.T) {
	const argument = "warn"
	if os.Args[len(os.Args)-1] == argument {
		os.Stderr = nil // it stands for the file of a program
		warnOfWaiting()
		return
	}
	output, err := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$", argument).CombinedOutput()
	if err != nil || !strings.Contains(string(output), "waits until another one") {
		t.Errorf("got %q and the error %v, want the warning", output, err)
	}
}
