//go:build long || slow

package cli

import "testing"

// These scripts run the go command, which with an empty cache compiles the standard library for them.
func TestScriptsThatBuild(t *testing.T) { runScripts(t, "testdata/building") }

// These scripts make thousands of runs, or start the command dozens of times.
func TestLongScripts(t *testing.T) { runScripts(t, "testdata/long") }
