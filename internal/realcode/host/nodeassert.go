//seedbed:allow a run for which the SDK's variables matter ends as unknown

package host

import (
	"fmt"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/realcode/assertion"
	"seedbed.example/internal/realcode/machine"
)

// This file has the assertions of the Antithesis SDK in nodes, in clients outside of Run, and in the test's own functions.

// An sdk is what a world knows of the SDK in the test's process. It is zero if that has no active one.
type sdk struct {
	listener *assertion.Listener
	mark     int   // of the listener, when the world was made
	err      error // why there is no listener
}

// listenToSDK is called when the world is made.
func (w *Host) listenToSDK() {
	w.sdk.listener, w.sdk.err = assertion.Listen()
	if w.sdk.err != nil {
		return
	}
	mark, failed := w.sdk.listener.Begin()
	w.sdk.mark = mark
	if failed {
		machine.BetweenRuns(w.sdk.listener.Rearm)
	}
}

// checkSDK is called at the end of the run. A failed assertion can't be a violation, because runs are made side by side,
// and nothing tells in which one it has failed.
func (w *Host) checkSDK() {
	if len(w.Violations()) > 0 {
		return
	}
	if w.sdk.err != nil {
		w.Unsupported("assertions", "the test has the Antithesis SDK, whose assertions can't be checked: %v", w.sdk.err)
	}
	if w.sdk.listener == nil {
		return
	}
	report := w.sdk.listener.Since(w.sdk.mark, w.surroundings.Origin)
	for _, situation := range sorted.Keys(report.Situations) {
		w.Sometimes(situation, report.Situations[situation])
	}
	if report.Failure != nil {
		w.Unsupported("assertions", "%s", describeUnplaced(report.Failure))
	}
}

func describeUnplaced(a *assertion.Assertion) string {
	return fmt.Sprintf("the assertion %s of the Antithesis SDK has failed outside of any machine, in this run or in another "+
		"one of this process. The SDK does not say in which. To find that run, assert with Env.Always or Process.Always, "+
		"or run the code on a machine or in Process.Run.%s", a.Brief(), a.Details())
}
