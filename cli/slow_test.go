//go:build slow

package cli

import "testing"

// These scripts run the go command, which with an empty cache compiles the standard library for them.
func TestScriptsThatBuild(t *testing.T) { runScripts(t, "testdata/building") }

// Without --exact, the command makes its longest search for the violation that such a file expects. The report is the same.
func TestReplayOfEditedFileAfterAnUnsuccessfulSearch(t *testing.T) {
	checkReplayOfEditedFile(t, "expects-another-one", otherChecker)
	checkReplayOfEditedFile(t, "expects-another-kind", otherKind)
}
