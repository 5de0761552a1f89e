package machine

import (
	"os"
	"os/exec"
	"strings"
	"testing"
)

func TestOnlyAWorldThatNobodyWatchesMayBeLeftOpen(t *testing.T) {
	defer holder.Store(nil)
	if mayBeLeftOpen(builds.Load()) {
		t.Error("there is a warning between two runs")
	}
	var claim Claim
	holder.Store(&claim)
	before := builds.Load()
	if !mayBeLeftOpen(before) {
		t.Error("there is no warning of a world outside of a search")
	}
	Building()()
	if mayBeLeftOpen(before) {
		t.Error("there is a warning of a world that has built a program meanwhile")
	}
	claim.Watch()
	if mayBeLeftOpen(builds.Load()) {
		t.Error("there is a warning of the run of a search")
	}
}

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
