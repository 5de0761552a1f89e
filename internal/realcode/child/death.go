//go:build linux && (amd64 || arm64)

package child

import (
	"cmp"
	"regexp"
	"runtime"
	"strconv"
	"strings"
)

// A Panic is a panic or a fatal error of a program.
type Panic struct {
	Text      string
	Stack     []runtime.Frame
	OfRuntime bool // the runtime has raised it, as for a nil dereference, and not the program
}

// A Death is the end of a program that Go calls a panic, a fatal error or a data race.
type Death struct {
	Panic
	Race bool
	// Outside says that it was not the program's doing: something has killed its process, such as a lack of memory.
	Outside bool
}

var (
	frameLines    = regexp.MustCompile(`(?m)^ *(\S.*)\(.*\)\n\s+(\S.*):(\d+)`)
	offsets       = regexp.MustCompile(` \+0x[0-9a-f]+| (gp|m|mp|fp|sp|pc)=\S+| at 0x[0-9a-f]+`)
	running       = regexp.MustCompile(`(?m)^goroutine [1-9]\d* .*\[running.*\n(.+\n?)*`)
	inC           = regexp.MustCompile(`(?m)^goroutine [1-9]\d* .*\[syscall.*\nruntime.cgocall.*\n(.+\n?)*`)
	runtimeFrames = regexp.MustCompile(`(?m)^(runtime|syscall|internal)[./].*\n\t.*\n?`)
	reason        = regexp.MustCompile(`(?m)^(fatal error|panic|SIGSEGV|SIGBUS|SIGFPE|SIGILL): .*`)
)

// death returns why a process has ended by itself.
func (p *process) death() Death {
	p.wait()
	text := p.lastWords()
	if _, report, ok := strings.Cut(text, "WARNING: DATA RACE\n"); ok {
		report, _, _ = strings.Cut(report, "\n====")
		first, _, _ := strings.Cut(report, "\n\n")
		return Death{Panic: Panic{Text: offsets.ReplaceAllString(report, ""), Stack: parseStack(first)}, Race: true}
	}
	if why := reason.FindString(text); why != "" {
		stack := cmp.Or(running.FindString(text), inC.FindString(text))
		return Death{Panic: Panic{Text: why, Stack: parseStack(stack), OfRuntime: true}}
	}
	first, _, _ := strings.Cut(text, "\n\n")
	return Death{Panic: Panic{Text: strings.TrimSpace(p.state.String() + "\n" + first)}, Outside: true}
}

// parseStack reads a stack that the runtime has printed.
func parseStack(text string) (frames []runtime.Frame) {
	for _, m := range frameLines.FindAllStringSubmatch(text, 30) {
		line, _ := strconv.Atoi(m[3])
		frames = append(frames, runtime.Frame{Function: m[1], File: m[2], Line: line})
	}
	return frames
}

// ownStack returns the stack of the running goroutine from what the runtime prints after SIGQUIT.
func ownStack(text string) string {
	stack := cmp.Or(running.FindString(text), inC.FindString(text))
	if len(parseStack(stack)) > 0 {
		text = runtimeFrames.ReplaceAllString(stack, "")
	}
	return strings.TrimSpace(offsets.ReplaceAllString(text, ""))
}
