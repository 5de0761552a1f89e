//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"
)

// A table says how the kernel answers system calls, by their names in Linux. Each file registers the calls that it
// implements. The page docs/reference/linux/README.md is generated from the whole table: see TestPageOfCalls.
type table map[string]support

// A support says how far a call is supported.
type support struct {
	handler handler
	refusal syscall.Errno // with which the call always fails, or 0
	note    string        // how the call differs from that of Linux, in sentences of Markdown
}

// A handler answers the system calls of one name.
type handler func(k *Kernel, c *Call) (uintptr, syscall.Errno)

// full is for a call that a program can't tell from that of Linux.
func full(h handler) support { return support{handler: h} }

// partly is for a call that lacks something, which the note names.
func partly(h handler, note string) support { return support{handler: h, note: note} }

// refused is for a call that fails as on a Linux that lacks or forbids it. Programs expect that, so unlike a call that
// is not in the table it is not reported.
func refused(errno syscall.Errno, note string) support {
	return support{func(*Kernel, *Call) (uintptr, syscall.Errno) { return 0, errno }, errno, note}
}

// mostCalls is above the number of every call.
const mostCalls = 512

var (
	supported = table{}          // also the calls that only another architecture has
	calls     [mostCalls]handler // by number
)

func register(t table) bool {
	for name, s := range t { //seedbed:allow each name has its own place
		if supported[name].handler != nil {
			panic("linux: the table has " + name + " twice")
		}
		supported[name] = s
		if number, ok := NumberOf(name); ok {
			calls[number] = s.handler
		}
	}
	return true
}

// NumberOf returns the number of a call, if this architecture has it.
func NumberOf(name string) (number int, ok bool) {
	number = slices.Index(callNames[:], name)
	return number, number >= 0
}
