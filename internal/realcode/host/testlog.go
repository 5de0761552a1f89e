//go:build linux && (amd64 || arm64)

//seedbed:allow the log of a test is no part of a run

package host

import (
	"bytes"
	"os"
	"runtime"
	"slices"
	"strings"
	"syscall"

	"seedbed.example/internal/base/console"
	"seedbed.example/internal/core/callstack"
	"seedbed.example/internal/realcode/linux"
)

// With -v, t.Log and t.Error write to the standard output at once. On a machine that would be the simulated one, where
// nobody sees why the test has failed. So these writes bypass the kernel, and a run is the same with and without -v.

// realStdout is read early, since each machine has its own os.Stdout.
var realStdout = console.Real(os.Stdout)

// isTestLog reports whether package testing makes a system call of the current goroutine, to print a test's log.
func isTestLog(call *linux.Call) bool {
	if call.Number != syscall.SYS_WRITE || call.Args[0] != 1 {
		return false
	}
	// Stacks are slow, so first look at the text: it is an indented line, or "=== NAME", with a marker under -json.
	text := bytes.TrimPrefix(call.Written(), []byte("\x16"))
	if !bytes.HasPrefix(text, []byte("    ")) && !bytes.HasPrefix(text, []byte("=== ")) {
		return false
	}
	return slices.ContainsFunc(callstack.Frames(callstack.Callers(0)), func(f runtime.Frame) bool {
		return strings.HasPrefix(f.Function, "testing.(*chattyPrinter).")
	})
}

// flushTestLog prints such writes. It must be called outside of the machine.
func (p *linuxProgram) flushTestLog() {
	if len(p.testLog) > 0 {
		_, _ = realStdout.Write(p.testLog) // package testing ignores the error too
		p.testLog = nil
	}
}
