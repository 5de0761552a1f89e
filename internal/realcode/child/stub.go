//go:build linux && (amd64 || arm64)

package child

import (
	"context"
	"fmt"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"

	"seedbed.example/internal/base/goflags"
	"seedbed.example/internal/base/testinputs"
	"seedbed.example/internal/realcode/linux"
	"seedbed.example/internal/realcode/native"
	"seedbed.example/internal/realcode/overlay"
)

// This file has what the stub of a native program needs, beyond what a Go program does.

// stubHasFaulted is its exit code if it has touched memory that is not mapped. Linux would have returned EFAULT.
const stubHasFaulted = 99

// findNative returns the stub as the binary of a native program.
func findNative(ctx context.Context, s Source) (*Binary, error) {
	r := native.Request{Executable: s.Executable, Dir: s.Dir, PATH: firstSetting("PATH")}
	if !filepath.IsAbs(r.Dir) {
		r.Dir = filepath.Join(firstDirectory, r.Dir)
	}
	if s.SearchPaths != "" {
		r.Env = strings.Split(s.SearchPaths, "\x00")
	}
	program, err := native.Find(ctx, r)
	if err != nil {
		return nil, fmt.Errorf("Command.Executable: %w", err)
	}
	b := &Binary{Name: program.Path, Native: program}
	if err := b.hashFiles(); err != nil || program.Obstacle != "" {
		return b, err
	}

	cache, err := overlay.Cache(firstEnvironment)
	if err != nil {
		return nil, err
	}
	b.file, err = native.Stub(ctx, cache, firstSetting("CC"))
	if err != nil {
		return nil, err
	}
	b.path = b.file.Name()
	return b, nil
}

// firstSetting returns a variable of the environment with which the test has started.
func firstSetting(name string) string {
	testinputs.Variables(name)
	return goflags.Last(firstEnvironment, name)
}

// hashFiles fills in the [Build] of a native program. It has no directories, which differ between computers.
func (b *Binary) hashFiles() (err error) {
	b.Package = filepath.Base(b.Native.Path)
	testinputs.Files(b.Native.Path)
	b.Sources, err = native.Hash(b.Native.Path)
	if err != nil {
		return err
	}
	if b.Native.Interpreter != "" {
		b.Interpreter, err = withHashes(b.Native.Interpreter)
		if err != nil {
			return err
		}
	}
	b.Libraries, err = withHashes(b.Native.Libraries...)
	return err
}

func withHashes(paths ...string) (string, error) {
	testinputs.Files(paths...)
	var files []string
	for _, path := range paths {
		hash, err := native.Hash(path)
		if err != nil {
			return "", err
		}
		files = append(files, filepath.Base(path)+"@"+hash)
	}
	return strings.Join(files, " "), nil
}

// serveStub handles the rest of a record that only the stub has, and reports whether the life goes on.
func (l *Life) serveStub(kind uintptr, m *message) (goesOn bool) {
	switch kind {
	case upFork:
		return l.fork()
	case upClock:
		l.kernel.NoteClockLead(time.Duration(m.word()))
		return true
	case upInterrupt:
		l.interrupt(m.word())
		return true
	case upThreadPause:
		next := linux.Call{Number: m.word()}
		l.system.ThreadPaused(next.Name())
		return true
	case upKilled:
		l.killed(syscall.Signal(m.word()), m.word() != 0, m.word())
		return false
	case upGiveUp:
		l.giveUp(string(m.bytes()), string(m.bytes()), m.word())
		return false
	}
	panic(fmt.Sprintf("child: a record of the unknown kind %d", kind))
}

// BlockedCalls returns the names of the system calls in which the threads of a native program wait. The waits for a futex or
// a timer are not among them, since only the stub knows of those.
func (l *Life) BlockedCalls() (names []string) {
	for _, c := range l.calls {
		if !c.done && !slices.Contains(names, c.Name()) {
			names = append(names, c.Name())
		}
	}
	return names
}

// interrupt ends the wait of a call if a signal can do that, or else its next one.
func (l *Life) interrupt(id uintptr) {
	i := slices.IndexFunc(l.calls, func(c *call) bool { return c.id == id && !c.done })
	if i < 0 {
		return // its result is on the way
	}
	c := l.calls[i]
	c.interrupted = true
	w := c.blockedIn
	if w != nil && w.Interruptible {
		l.Wake(w)
		w.Interrupted, w.Goroutine = true, nil // the kernel may still wake it for what it has waited for
	}
}

// forwardSignals gives a native process the signals that were sent to it. Caller is the call that the kernel has just
// worked on, or 0.
func (l *Life) forwardSignals(caller uintptr) {
	const byUser, childExited, childKilled = 0, 1, 2 // values of si_code
	if !l.kernel.HasSignals() {
		return
	}
	for _, s := range l.kernel.TakeSignals() {
		code, status := byUser, 0
		if s.Ended && s.Status.Signaled() {
			code, status = childKilled, int(s.Status.Signal())
		} else if s.Ended {
			code, status = childExited, s.Status.ExitStatus()
		}
		thread := uintptr(0)
		if s.ToCaller {
			thread = caller
		}
		l.process.record(downSignal, uintptr(s.Number), uintptr(code), uintptr(s.Sender), uintptr(status), thread)
	}
	l.runnable = true
}

// killed is called when a signal has ended a process. If the program has crashed or aborted, that is its kind of panic.
func (l *Life) killed(signal syscall.Signal, byItself bool, fault uintptr) {
	switch {
	case l.isFork():
		l.endFork(syscall.WaitStatus(signal))
	case byItself:
		thrown := Panic{Text: fmt.Sprint("signal: ", signal), Stack: l.placeOf(fault), OfRuntime: fault != 0}
		l.system.Died(Death{Panic: thrown})
	default:
		l.kernel.Terminate(signal)
	}
}

func (l *Life) giveUp(reason, detail string, address uintptr) {
	if detail != "" {
		reason += ": " + detail
	}
	for _, f := range l.placeOf(address) {
		reason += fmt.Sprintf(", in %s of %s", f.Function, filepath.Base(f.File))
		if f.Line > 0 {
			reason += fmt.Sprint(":", f.Line)
		}
	}
	if strings.HasSuffix(l.binary.Native.Interpreter, "sh") {
		reason += ". In place of a shell script, name the program that it starts"
	}
	l.system.GaveUp(reason)
}

// placeOf returns a stack with one frame, or none if the address is in no file.
func (l *Life) placeOf(address uintptr) []runtime.Frame {
	path, offset := l.kernel.InstalledAt(address)
	if path == "" {
		return nil
	}
	return []runtime.Frame{native.Place(path, offset)}
}
