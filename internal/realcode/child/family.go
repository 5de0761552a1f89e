//go:build linux && (amd64 || arm64)

package child

import (
	"fmt"
	"os"
	"slices"
	"syscall"
	"time"

	"seedbed.example/internal/realcode/linux"
	"seedbed.example/internal/realcode/machine"
)

// A Family is the life of a native program, with those of the copies that it makes with fork. Each has a real process.
type Family struct {
	lives  []*Life // the first is that of the program, with which all others end
	active *Life
}

// StartFamily is [Run.Start] for a native program.
func (r *Run) StartFamily(s Start) (*Family, error) {
	program := s.Binary.Native
	s.Kernel.BeNative(program.Executable(), program.Files)
	if r.Natives == nil {
		r.Natives = make(map[string]bool)
	}
	r.Natives[s.Name] = true
	l := &Life{system: s.System, binary: s.Binary}
	if program.Obstacle == "" {
		var err error
		l, err = r.Start(s)
		if err != nil {
			return nil, err
		}
		l.process.putTexts([]string{program.Executable()})
		l.process.put(uintptr(s.Kernel.ID()), uintptr(s.Order))
	}
	l.family, l.watchesAll = &Family{lives: []*Life{l}, active: l}, true
	return l.family, nil
}

// First returns the life of the program itself.
func (f *Family) First() *Life { return f.lives[0] }

// Run is [Life.Run] for one process after the other, until all are blocked.
func (f *Family) Run(t machine.Turn) (next int64, points uint64) {
	first := f.First()
	if first.binary.Native.Obstacle != "" {
		first.system.GaveUp(first.binary.Native.Obstacle)
		return 0, 0
	}
	for again := true; again; again = slices.ContainsFunc(f.lives, (*Life).hasWork) {
		next = 0
		for i := 0; i < len(f.lives); i++ { // a fork adds one
			f.active = f.lives[i]
			due, reached := f.active.runInFamily(t)
			points += reached
			t.Point -= min(t.Point, reached)
			if first.over || first.process == nil || first.kernel.Killed() != nil || first.kernel.Stopped() {
				return 0, points
			}
			if due != 0 && (next == 0 || due < next) {
				next = due
			}
		}
		f.lives = slices.DeleteFunc(f.lives, func(l *Life) bool { return l.over })
	}
	return next, points
}

// hasWork reports whether another process has done something to which this one must react.
func (l *Life) hasWork() bool {
	return len(l.woken) > 0 || l.kernel.HasSignals() || l.kernel.Killed() != nil || l.kernel.Stopped()
}

func (l *Life) isFork() bool { return l.family != nil && l != l.family.First() }

// runInFamily is Run, and also does to a fork what the simulation does to the first process after a signal.
func (l *Life) runInFamily(t machine.Turn) (next int64, points uint64) {
	if l.kernel.Killed() == nil && !l.kernel.Stopped() {
		next, points = l.Run(t)
	}
	switch {
	case !l.isFork() || l.over:
	case l.kernel.Killed() != nil: // the stub knows of all other signals
		l.endFork(syscall.WaitStatus(syscall.SIGKILL))
		next = 0
	case l.kernel.Stopped():
		l.system.GaveUp("stops a process that it has forked")
	}
	return next, points
}

// Kill ends all processes at once.
func (f *Family) Kill() {
	for _, l := range f.lives {
		l.Kill()
	}
}

// Sleep implements [linux.Host].
func (f *Family) Sleep(d time.Duration) { f.active.Sleep(d) }

// Block implements [linux.Host].
func (f *Family) Block(w *linux.Waiter) { f.active.Block(w) }

// Wake implements [linux.Host].
func (f *Family) Wake(w *linux.Waiter) {
	if c, ok := w.Goroutine.(*call); ok && c.life.family == f {
		c.life.Wake(w)
	}
}

// fork lets the stub copy its process, and reports whether the life goes on.
func (l *Life) fork() bool {
	kernel := l.kernel.Fork()
	if kernel == nil {
		l.system.GaveUp("has more than 256 processes")
		return false
	}
	child := &Life{run: l.run, system: l.system, binary: l.binary, family: l.family, runnable: true}
	child.descriptors.init(kernel)
	child.watchesAll = true
	child.process = newProcess(l.binary)
	l.family.lives = append(l.family.lives, child) // so that its process is closed, whatever fails
	if err := l.process.copyTo(child.process, kernel.ID()); err != nil {
		l.system.Died(Death{Panic: Panic{Text: fmt.Sprint("fork: ", err)}, Outside: true})
		return false
	}
	l.touchAll() // nothing is certain about a descriptor that two processes have
	return true
}

// copyTo makes another process a copy of this one, which waits for its first records.
func (p *process) copyTo(other *process, id int) error {
	theirs, err := other.connect()
	defer func() {
		for _, f := range theirs {
			f.Close()
		}
	}()
	if err != nil {
		return err
	}
	other.name, other.rules, other.mapped = p.name, rules, slices.Clone(p.mapped)
	words := []uintptr{uintptr(id)}
	for _, f := range theirs {
		descriptor, errno := p.pass(int(f.Fd()))
		if errno != 0 {
			return errno
		}
		words = append(words, descriptor)
	}
	p.record(downFork, words...)
	realID, errno := p.lastReply()
	if errno != 0 {
		return errno
	}
	other.os, err = os.FindProcess(int(realID))
	return err
}

// endFork ends the life of a process that is not the first one.
func (l *Life) endFork(status syscall.WaitStatus) {
	l.over = true
	l.Kill()
	l.kernel.EndFork(status)
}

// exited is called when a process has called exit.
func (l *Life) exited(code int) {
	if l.isFork() {
		l.endFork(syscall.WaitStatus(code << 8))
		return
	}
	l.system.Exited(code)
}
