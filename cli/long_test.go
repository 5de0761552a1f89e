//go:build long || slow

package cli

import "testing"

// These scripts make thousands of runs, or start the command dozens of times.
func TestLongScripts(t *testing.T) { runScripts(t, "testdata/long") }
