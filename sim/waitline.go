package sim

import (
	"fmt"
	"path/filepath"
	"runtime"
	"strings"

	"seedbed.example/internal/base/module"
)

// WaitsAt returns the lines of the user's code in which a process is blocked, the innermost first, such as
// "client.go:20 < shop_test.go:51". It returns "" if the process does not wait, or only in the code of Seedbed.
func (w friendWorld) WaitsAt(id int) string {
	p := w.actor(NodeID(id)).process
	if p == nil || p.waiting == "" {
		return ""
	}
	// Taking the stack at each wait would cost more than the rest of it. So the process is woken once to take it now.
	var stack []uintptr
	p.asked = &stack
	p.resume()
	p.asked = nil

	const most = 3
	var lines []string
	frames := framesOf(stack)
	library := libraryOf(frames)
	for _, f := range frames {
		if !inLibrary(f.File, library) && !isSeedbed(f) && len(lines) < most {
			lines = append(lines, fmt.Sprintf("%s:%d", filepath.Base(f.File), f.Line))
		}
	}
	return strings.Join(lines, " < ")
}

// isSeedbed reports whether a frame belongs to the engine, to the workloads or to a bundled protocol.
func isSeedbed(f runtime.Frame) bool {
	if strings.HasSuffix(f.File, "_test.go") {
		return false
	}
	for _, directory := range []string{"sim.", "sim/", "scenarios", "protocols/", "internal/"} {
		if strings.HasPrefix(f.Function, module.Path+"/"+directory) {
			return true
		}
	}
	return false
}

// BlockedGoroutines returns lines that say where the goroutines of a machine or a Go program wait, and who holds the
// mutexes that they want. It returns nil for other nodes, and does not change the run.
func (w friendWorld) BlockedGoroutines(id int) []string {
	p, ok := w.actor(NodeID(id)).program.(interface{ describeGoroutines() []string })
	if !ok {
		return nil
	}
	return p.describeGoroutines()
}
