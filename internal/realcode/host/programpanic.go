//go:build linux && (amd64 || arm64)

package host

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/callstack"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/realcode/crashloop"
)

// mayPanic reports whether a panic is no violation. As for a node, it is one whatever the disk has done to the data. But where
// a node halts with the error of its disk, many programs panic with that error on purpose, and that counts as their halt. Any
// other panic is a bug in the handling of the error. The disks of clients have no faults.
func (p *linuxProgram) mayPanic(text string, ofRuntime bool) bool {
	return p.Process == nil && p.failed && !ofRuntime && p.carriesDiskError(text)
}

// carriesDiskError reports whether a panic has the error of a disk in its text. A structured logger has it in the line that
// it prints with that text, and panics only with the text.
func (p *linuxProgram) carriesDiskError(text string) bool {
	// A native program that aborts has no text, and Go prints other values than errors and strings as "(type) address".
	isOpaque := strings.HasPrefix(text, "signal: ") || strings.HasPrefix(text, "(")
	isLogged := func(line []byte) bool {
		return evidence.NamesDiskError(string(line)) && (isOpaque || strings.Contains(string(line), text))
	}
	return evidence.NamesDiskError(text) || slices.ContainsFunc(p.printed.lines[:], isLogged)
}

// noteDiskError notes that the disk has returned an error. Only a failed sync or an unreadable sector damages data. After any
// other error the files are as a kill could have left them.
func (p *linuxProgram) noteDiskError() {
	p.failed, p.lives.DiskFailed = true, true
	disk := p.SimulatedDisk()
	if disk.Failures() > 0 || disk.LostSector() {
		p.lives.Damaged = true
	}
}

// diskFaults returns what the disk has done to this process.
func (p *linuxProgram) diskFaults() crashloop.Disk {
	return crashloop.Disk{Failed: p.failed, Corrupt: p.SimulatedDisk().Corrupt()}
}

// excusePanic makes a panic that is no violation an ordinary exit with an error.
func (p *linuxProgram) excusePanic(value any, frames string) {
	text := fmt.Sprint(value)
	p.exited = excusedPanic{text, frames}
	p.countExcusedPanic(text, frames)
}

func (p *linuxProgram) countExcusedPanic(text, frames string) {
	p.excuse(evidence.ExcusedPanics, "a panic", panicInBrief(text, frames), crashloop.Disk{Failed: true})
}

// An excusedPanic is the reason for an exit.
type excusedPanic struct{ text, frames string }

func (e excusedPanic) Error() string { return "panic: " + e.text + "\n" + e.frames }

// panicInBrief returns the text of a panic with its function, which tells apart those whose text is the runtime's.
func panicInBrief(text, frames string) string {
	function := callstack.PanicFunction(frames)
	if function == "" {
		return text
	}
	return text + ", in " + function
}

// causeOfExit says in brief why the program has exited with an error.
func (p *linuxProgram) causeOfExit(reason error) string {
	if thrown, ok := reason.(excusedPanic); ok {
		return "panic: " + panicInBrief(thrown.text, thrown.frames)
	}
	if p.printed.count == 0 {
		return reason.Error()
	}
	output := p.printed.String()
	return reason.Error() + " after " + output[strings.LastIndex(output, "\n")+1:]
}

// excuse counts a failure of the program that the faults of its disk excuse, and lists its text.
func (p *linuxProgram) excuse(item, what, text string, by crashloop.Disk) {
	w := p.host
	w.Examined.Count("", item, 1)
	w.Examined.AddDiskExcuse(evidence.NewDiskExcuse(what, p.Name, text, by.Faults()))
}

// recovered judges a panic that has ended the handler of a request, and after which the program goes on.
func (p *linuxProgram) recovered(text string, ofRuntime bool, frames string) {
	w := p.host
	if p.mayPanic(text, ofRuntime) {
		p.Log("a handler has panicked, which the faults of the disk excuse: %s", text)
		p.countExcusedPanic(text, frames)
		return
	}
	// Middleware may recover a panic and raise it again. Only the first time has the stack of the mistake.
	if slices.ContainsFunc(w.Violations(), func(v engine.Violation) bool { return checkname.Is(v.Checker, checkname.RecoveredPanic) }) {
		return
	}
	w.Violate(checkname.RecoveredPanic, callstack.PanicFunction(frames), "a handler of %s (node %v) panicked: %s\n%s",
		p.Name, p.ID(), callstack.PanicText(text), frames)
}
