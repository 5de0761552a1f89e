//go:build linux && (amd64 || arm64)

//seedbed:allow a child process changes nothing outside, and its goroutines run in the order of choices

package host

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"syscall"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/callstack"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/realcode/child"
	"seedbed.example/internal/realcode/linux"
	"seedbed.example/internal/realcode/machine"
	"seedbed.example/internal/realcode/native"
	"seedbed.example/sim/choice"
)

// inChild is a program whose goroutines are in a child process.
type inChild struct {
	*linuxProgram
	binary *child.Binary
	life   *child.Life
	code   int // with which it has exited; -1 until then
}

// build builds the binary of a command, unless this process has done so.
func (w *Host) build(c *Command) *child.Binary { return w.buildWith(c, false) }

// buildWith is build with the race detector, if race is set.
func (w *Host) buildWith(c *Command, race bool) *child.Binary {
	if w.children == nil {
		w.surroundings.Output.End()
		w.children = &child.Run{Processes: w.surroundings.Processes}
		w.watch().Children.Store(w.children)
		w.releaseChildren = child.Keep()
	}
	defer machine.Building()()
	engine.ProgramBuilds.Add(1)
	defer engine.ProgramBuilds.Add(-1)
	w.Monitor().SetBuilding(w.children.Debug != "") // nor is a run stuck that waits for a debugger
	source := child.Source{Package: c.Package, Dir: c.Dir, Tags: c.Tags, LDFlags: c.LDFlags, CGOEnabled: c.CGOEnabled, Race: race}
	if c.Executable != "" {
		source.Executable, source.SearchPaths = c.Executable, strings.Join(native.SearchPaths(c.Env), "\x00")
	}
	binary, err := w.children.Build(w.Context(), source)
	if err != nil {
		w.cannotRun(fmt.Errorf("building a program: %w", err))
	}
	return binary
}

// startChild starts the binary of a command on the machine of an actor.
func startChild(a *actor, c *Command) program { return startBinary(a, c, a.host.build(c)) }

func startBinary(a *actor, c *Command, binary *child.Binary) *inChild {
	w := a.host
	p := &inChild{linuxProgram: bootKernel(a, c), binary: binary, code: -1}
	a.lives.leftOut = binary.LeftOut
	arguments := append([]string{binary.Name}, c.Args...)
	if binary.Native != nil {
		arguments = slices.Concat(binary.Native.Command, c.Args)
	}
	p.kernel.SetArguments(arguments)
	p.kernel.NumberFromThree()
	err := p.start(child.Start{
		Name: a.Name, Binary: binary, Args: arguments, Env: c.environment(a.Name),
		Seed: p.draw(), Traced: w.Trace() != nil, Kernel: p.kernel, System: p,
	})
	if err != nil {
		w.cannotRun(err)
	}
	return p
}

// start starts the process of the program.
func (p *inChild) start(s child.Start) (err error) {
	w := p.host
	if s.Binary.Native == nil {
		p.life, err = w.children.Start(s)
		if err == nil {
			p.running = p.life
		}
		return err
	}
	if w.surroundings.Purpose.Disturbs() {
		s.Order = choice.NewStream(w.Choices(), "thread order", p.pauses.life).N(1 << 62)
	}
	family, err := w.children.StartFamily(s)
	if err == nil {
		p.life, p.running = family.First(), family
	}
	return err
}

// exec runs a command on the machine of a process, after any earlier one, and waits for its end.
func (a *actor) exec(c *Command) error {
	if a.program != nil {
		a.lives.previous, a.program = a.program, nil
		a.Exits++
	}
	started := startChild(a, c).(*inChild)
	a.program = started
	started.call(nil)
	for !started.done.Load() {
		a.Process.Park("Exec", 0)
	}
	if started.exited == nil {
		return nil
	}
	return execError{started.exited, started.code, started.printed.String()}
}

// endExec ends the program of a process, which then goes on.
func (p *linuxProgram) endExec(reason error) {
	p.kernel.Exit()
	p.kill()
	p.alarm.Stop()
	p.exited = reason
	p.done.Store(true)
}

// blocked says where the program of a client waits, or the goroutines of a server that wait for a mutex or are in a
// busy loop. In a run that makes no progress, those are likely the cause.
func (p *inChild) blocked() string {
	const most, mostFrames = 3, 4
	if p.binary.Native != nil {
		return p.blockedNative()
	}
	var places []string
	for _, g := range p.life.Goroutines() {
		telling := hasFunction(g.Stack, "main.main") && p.Process != nil || strings.Contains(g.Reason, "Mutex")
		if hasFunction(g.Stack, "runtime.sbSpin") {
			g.Reason, telling = "a busy loop", true
		}
		library := callstack.Library(g.Stack)
		own := slices.DeleteFunc(g.Stack, func(f runtime.Frame) bool { return callstack.InLibrary(f.File, library) })
		place := g.Reason + ":\n" + callstack.Format(own[:min(len(own), mostFrames)])
		if telling && !slices.Contains(places, place) {
			places = append(places, place)
		}
	}
	return strings.Join(places[:min(len(places), most)], "\nand in ")
}

// blockedNative is blocked for a native program. Servers always wait in some call, so that tells only about a client.
func (p *inChild) blockedNative() string {
	if p.Process == nil || p.running == nil {
		return ""
	}
	calls := p.life.BlockedCalls()
	if len(calls) == 0 {
		return "a futex, a sleep or a wait for a signal"
	}
	return "the system call " + strings.Join(calls, " and ")
}

// call implements program. It starts the main function of the binary.
func (p *inChild) call(func()) { p.step("start") }

// Answer implements [child.System].
func (p *inChild) Answer(k *linux.Kernel, c *linux.Call) (uintptr, syscall.Errno) {
	return p.answer(k, c)
}

// Print implements [child.System].
func (p *inChild) Print(text []byte) { p.Output(syscall.Stderr, text) }

// Exited implements [child.System].
func (p *inChild) Exited(code int) {
	p.endOutput()
	p.code = code
	p.exit(code)
}

// Recovered implements [child.System].
func (p *inChild) Recovered(thrown child.Panic) {
	p.recovered(thrown.Text, thrown.OfRuntime, callstack.Format(thrown.Stack))
}

// Died implements [child.System].
func (p *inChild) Died(d child.Death) {
	p.endOutput()
	frames := callstack.Format(d.Stack)
	switch {
	case d.Outside:
		p.host.cannotRun(fmt.Errorf("the process of %s has ended from outside of the simulation: %s", p.Name, d.Text))
	case d.Race:
		p.host.Violate(checkname.DataRace, callstack.PanicFunction(frames), "%s has a data race:\n%s", p.Name, d.Text)
	case p.mayPanic(d.Text, d.OfRuntime):
		p.excusePanic(d.Text, frames)
		return
	default:
		p.host.ViolateByPanic(p.Actor, d.Text, frames)
	}
	p.Stopping = engine.NotStopping // it has not stopped as it was asked to
	p.kill()
}

// Unsupported implements [child.System].
func (p *inChild) Unsupported(what string, stack []runtime.Frame) {
	if strings.HasSuffix(what, " in C code") {
		obstacle := &p.host.children.ObstacleInC
		obstacle.Package, obstacle.What = p.binary.Package, fmt.Sprintf("it %s, at %s", what, callstack.OwnLineOf(stack))
	}
	p.host.Unsupported(what, "%s %s, which no simulated machine can: %s\n%s",
		p.Name, what, callstack.OwnLineOf(stack), callstack.Format(stack))
	p.kill()
}

// Endless implements [child.System].
func (p *inChild) Endless(what string, stack []runtime.Frame) {
	p.reportEndless(what, stack)
	p.kill()
}

// GaveUp implements [child.System].
func (p *inChild) GaveUp(reason string) {
	p.endOutput()
	kind, _, _ := strings.Cut(reason, ":")
	p.host.Unsupported(kind, "%s can't be simulated, because %s %s%s", p.Name, p.binary.Package, reason,
		p.PrintedLast())
	p.kill()
}

// ThreadPaused implements [child.System].
func (p *inChild) ThreadPaused(call string) { p.notePause("thread", "the system call "+call) }

func (p *inChild) exitCode() int { return p.code }
