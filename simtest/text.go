package simtest

import (
	"fmt"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/run/runner"
)

// readable makes a text fit for the output of a test, if it has keys, values, names or logs of the system.
func readable(text string) string { return prose.ForTerminal(prose.Shorten(text)) }

// excerpt is [readable] for a message that may have too many lines, such as one with a stack.
func excerpt(text string) string { return readable(prose.Abridge(text, maxViolationLines)) }

// wholeTrace returns the trace of a recorded run for the output of a test.
func wholeTrace(r *runner.Result) string { return prose.ForTerminal(fmt.Sprint(r.World.Trace())) }
