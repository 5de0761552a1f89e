//go:build linux && (amd64 || arm64)

package host

import (
	"cmp"
	"errors"
	"fmt"
	"syscall"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/realcode/crashloop"
	"seedbed.example/internal/realcode/linux"
	"seedbed.example/internal/realcode/zoneinfo"
)

// equip gives the kernel of a process that starts its time zones and its observer.
func (p *linuxProgram) equip() {
	l := p.lives
	if p.Client == 0 && l.Starts > l.Failures { // an earlier start has not ended by itself
		p.host.starts.faulted = true
	}
	l.Starts++
	l.latest = p
	l.needs.Now = p.host.Now
	l.needs.Starts()
	p.kernel.SetObserver(&l.needs)
	if p.host.Trace() != nil {
		p.kernel.SetObserver(fileObserver{&l.needs, p.host, p.ID()})
	}
	p.kernel.SetZones(zoneinfo.Archive())
}

// A fileObserver also keeps the missing files of a recorded run.
type fileObserver struct {
	linux.Observer
	world *Host
	node  engine.NodeID
}

func (o fileObserver) LacksFile(path string, creates bool) {
	o.Observer.LacksFile(path, creates)
	w := o.world
	if !creates {
		missing := record.MissingFile{Node: o.node, Path: path, At: w.Now(), After: w.LastEvent(), Cause: w.Cause()}
		w.recorder.MissingFiles = append(w.recorder.MissingFiles, missing)
	}
}

// signal implements program.
func (p *linuxProgram) signal(number int) {
	if p.running != nil {
		p.signaled = true
		p.kernel.Signal(syscall.Signal(number))
	}
	p.proceed("signal")
}

// proceed implements program.
func (p *linuxProgram) proceed(what string) {
	p.Actor.NewTimer(func() { p.program.(onLinux).linux().event(what) }).Reset(0)
}

// end implements program.
func (p *linuxProgram) end() {
	if p.running == nil {
		return
	}
	p.kernel.Signal(syscall.SIGKILL)
	p.kernel.Exit()
	p.kill()
	p.alarm.Stop()
	p.kernel.Flush()
}

// lastOutput implements program.
func (p *linuxProgram) lastOutput() *lastLines { return &p.printed }

// missingCalls implements program.
func (p *linuxProgram) missingCalls() []string { return p.kernel.MissingCalls() }

func (p *linuxProgram) hiddenFile() string { return p.kernel.HiddenFile() }

// exit notes that the program of a server has exited with a code. That takes effect when its turn is over.
func (p *linuxProgram) exit(code int) {
	switch {
	case p.kernel.Killed() != nil: // another goroutine was faster
	case code != 0:
		p.exited = fmt.Errorf("exit status %d", code)
	default:
		p.Log("%s", record.ProgramEnded)
		p.kernel.Exit()
		p.ended = true
	}
}

var errBus = errors.New("signal: bus error: the disk has no space for a store into a mapped file")

// checkStores ends the program of a server before a call, if a store into a mapped file should have raised SIGBUS. The
// simulation sees stores only afterwards, but no other node has seen what the program did since.
func (p *linuxProgram) checkStores(call *linux.Call) {
	if !isPoint([8]uintptr{call.Number, call.Args[0]}) || !p.overdrawn() {
		return
	}
	p.endOutput()
	p.countExit(errBus)
	p.Halt(exitError{errBus, &p.printed})
}

// overdrawn reports whether a store of a server has found no space, which counts as a failure of its disk.
func (p *linuxProgram) overdrawn() bool {
	if p.UsedDisk() == nil || p.Process != nil || !p.UsedDisk().Overdrawn() {
		return false
	}
	p.failed, p.lives.DiskFailed, p.lives.Damaged = true, true, true
	return true
}

// settleExit ends the process if it has exited or a signal has killed it. The kernel stays up.
func (p *linuxProgram) settleExit() {
	killed := p.kernel.Killed()
	reason := cmp.Or(p.exited, killed)
	if p.running != nil && (reason != nil || p.ended) {
		p.endOutput()
		if p.Process != nil && p.executor == p.Process {
			p.endExec(reason)
			return
		}
		if p.piped != nil {
			p.piped.exited(reason)
		}
		if killed != nil && p.Process != nil {
			panic(engine.Panic{Value: fmt.Sprintf("a signal has ended a function passed to Process.Run (%v)", killed)})
		}
		p.kernel.Exit()
		p.kill()
		p.alarm.Stop()
		p.countExit(reason)
	}
	if p.running == nil && p.Up && p.Process == nil && (reason != nil || p.Stopping != engine.NotStopping) {
		p.kernel.Flush()
		p.Halt(exitError{cmp.Or(reason, errExitedWell), &p.printed})
	}
}

// countExit tells [Host.AwaitPrograms] of an exit, unless it was asked for.
func (p *linuxProgram) countExit(reason error) {
	p.lives.needs.Exits()
	if p.unhealthy != nil {
		reason = p.unhealthy
	}
	isAskedFor := p.Stopping != engine.NotStopping || p.signaled && p.kernel.Killed() != nil
	switch {
	case isAskedFor && p.unhealthy == nil:
	case reason != nil:
		p.lives.fail(p.host, crashloop.Exit{
			At: p.host.Now(), Reason: reason, Output: &p.printed, Cause: p.causeOfExit(reason),
			DiskFailed: p.failed, Orphan: p.orphan, MissingCalls: p.missingCalls(),
		})
	default:
		p.lives.Ended, p.lives.Failures = true, 0
		p.noteEnding(life.Ending{At: p.host.Now(), How: life.ByExit})
		if _, binary := p.program.(*inChild); binary && p.host.Now() == 0 && !p.failed && !p.signaled {
			p.lives.Brief = &p.printed
		}
	}
}
