package simtest

import (
	"fmt"
	"io"
	"os"
	"reflect"
	"sync/atomic"
	"testing"
	"time"

	"seedbed.example/internal/base/console"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/executor"
)

// How many lines that the nodes of a run print go to the terminal, besides those under the steps of its report.
const (
	echoOfSavedFailure = 100 // which every go test repeats until it is fixed
	echoOfOneRun       = 1 << 30
)

// divertOutput keeps what nodes print during the runs of a test from the terminal. It returns the function to call after
// those runs. Under a debugger, output appears as it is printed.
func divertOutput(t testing.TB) (end func()) {
	if executor.Served() != "" || executor.UnderDebugger() || inBubble() || !sparePackageTesting(t) {
		return func() {}
	}
	simulatingTests.Add(1)
	console.Enable(watchOtherTests(t))
	return func() {
		t.Helper()
		dropped := console.Drain()
		simulatingTests.Add(-1)
		if dropped > 0 {
			t.Logf("%s bytes that were printed during the runs are not shown. A report has the output of its own run, "+
				"and %s=N prints that of a seed.", prose.Large(int(dropped)), seedVariable)
		}
	}
}

// simulatingTests counts the tests whose output is diverted.
var simulatingTests atomic.Int64

// watchOtherTests returns a function that reports whether any other tests are running.
func watchOtherTests(t testing.TB) (othersRun func() bool) {
	unknown := func() bool { return false }
	state, ok := fieldOf(reflect.ValueOf(t).Elem(), "tstate", reflect.Pointer)
	if !ok || state.IsNil() {
		return unknown
	}
	field, ok := fieldOf(state.Elem(), "running", reflect.Int)
	if !ok {
		return unknown
	}
	running := (*int)(field.Addr().UnsafePointer())
	return func() bool { return int64(readRacily(running)) > simulatingTests.Load() }
}

// readRacily reads a counter of package testing without its lock. A value that is out of date only misjudges a few lines.
//
//go:norace
//go:noinline
func readRacily(counter *int) int { return *counter }

// inBubble reports whether the test itself runs on virtual time, which has no monotonic clock. Under seedbed test, the files and
// the shell of a diversion would become a part of its schedule.
func inBubble() bool {
	now := time.Now() //seedbed:allow no run sees it
	return now.String() == now.Round(0).String()
}

// sparePackageTesting makes the log of all tests go to the real standard output, and reports whether that was possible.
func sparePackageTesting(t testing.TB) bool {
	switch t.(type) {
	case *testing.T, *testing.F:
	default:
		return false
	}
	var root failer = t
	for parentOf(root) != nil {
		root = parentOf(root)
	}
	fields := reflect.ValueOf(root).Elem()
	printer, ok := fieldOf(fields, "chatty", reflect.Pointer)
	if !ok || root == t {
		return false
	}
	return spareWriter(fields) && (printer.IsNil() || spareWriter(printer.Elem()))
}

// spareWriter does that for the field w of a struct.
func spareWriter(owner reflect.Value) bool {
	field, ok := fieldOf(owner, "w", reflect.Interface)
	if !ok {
		return false
	}
	writer, ok := field.Addr().Interface().(*io.Writer)
	if ok {
		useRealFile(writer)
	}
	return ok
}

// useRealFile races with the logs of parallel tests. That is harmless: only one word changes, and both files write to the
// same descriptor.
//
//go:norace
//go:noinline
func useRealFile(writer *io.Writer) {
	file, ok := (*writer).(*os.File)
	if ok {
		*writer = console.Real(file)
	}
}

// printf prints at once, also while runs are in progress.
func printf(format string, args ...any) { fmt.Fprintf(console.Real(os.Stdout), format, args...) }
