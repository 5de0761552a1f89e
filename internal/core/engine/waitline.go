package engine

import (
	"fmt"
	"path/filepath"
	"strings"

	"seedbed.example/internal/core/callstack"
)

// WaitsAt returns the lines of the user's code in which a process is blocked, the innermost first, such as
// "client.go:20 < shop_test.go:51". It returns "" if the process does not wait, or only in the code of Seedbed.
func (w *World) WaitsAt(id int) string {
	p := w.Actor(NodeID(id)).Process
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
	frames := callstack.Frames(stack)
	library := callstack.Library(frames)
	for _, f := range frames {
		if !callstack.InLibrary(f.File, library) && !callstack.IsSeedbed(f) && len(lines) < most {
			lines = append(lines, fmt.Sprintf("%s:%d", filepath.Base(f.File), f.Line))
		}
	}
	return strings.Join(lines, " < ")
}
