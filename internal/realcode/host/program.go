//go:build linux && (amd64 || arm64)

//seedbed:allow the programs of machines change nothing outside, and their goroutines run in the order of choices

package host

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"net/netip"
	"runtime"
	"sync/atomic"
	"syscall"
	"time"

	"seedbed.example/internal/base/testinputs"
	"seedbed.example/internal/core/callstack"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/connections"
	"seedbed.example/internal/realcode/linux"
	"seedbed.example/internal/realcode/machine"
	"seedbed.example/internal/realcode/seeded"
	"seedbed.example/internal/realcode/subnet"
	"seedbed.example/internal/realcode/tcp"
	"seedbed.example/sim/choice"
)

// A linuxProgram is one life of a machine: a Go program on a simulated Linux. Its goroutines run within
// the handlers of the actor, until all of them are blocked.
type linuxProgram struct {
	*actor
	kernel     *linux.Kernel
	running    runner        // nil when the program has ended
	alarm      *engine.Timer // fires when the program's next timer is due
	random     *choice.Stream
	drawn      uint64 // number of random numbers so far
	pauses     pauses
	sites      *sites        // nil unless its call sites are counted
	pause      time.Duration // of a goroutine in this turn, if there is one
	turn       atomic.Bool   // its goroutines are running; they read it too
	done       atomic.Bool   // the function of call has returned
	left       atomic.Bool   // it has ended its goroutine without returning
	retries    retries
	throughput throughput
	written    int       // bytes that it has written to files: see countWritten
	failed     bool      // the disk has returned an error to it
	ended      bool      // the program has ended without an error
	thrown     any       // a panic that has to go on in the handler
	exited     error     // why the program has ended
	output     [3][]byte // the last line of each descriptor
	printed    lastLines // of all descriptors
	stdout     io.Writer // see Command
	orphan     bool      // it has sent a packet to a program that has ended

	testLog     []byte // see isTestLog
	printedPath bool   // the current system call has printed the absolute path of a source file

	piped *pipe // takes its standard output, if it is not nil

	signaled bool // it has been sent a signal from outside
}

// A runner has the goroutines of a program: in this process, or in a child process.
type runner interface {
	// Run lets the goroutines run until all are blocked: see [machine.Program.Run].
	Run(machine.Turn) (next int64, points uint64)
	// Kill ends them at once.
	Kill()
	// Sleep, Block and Wake are those of [linux.Host].
	Sleep(d time.Duration)
	Block(w *linux.Waiter)
	Wake(w *linux.Waiter)
}

// These cost about as much as so many events: see [engine.World.AddWork].
const (
	workOfCall  = 1
	workOfStart = 300
)

// bootKernel begins a life of a machine. The command is nil if it has none. The caller adds the runner.
func bootKernel(a *actor, c *Command) *linuxProgram {
	p := &linuxProgram{actor: a}
	if a.lives == nil {
		a.lives = new(lives)
		a.runRealCode()
	}
	a.lives.Began, a.lives.Ended = a.host.Now(), false
	p.alarm = a.NewTimer(func() { p.event("timer") })
	p.random = choice.NewStream(a.host.Choices(), "machine random", fmt.Sprintf("%s, life %d", a.Name, a.Life()))
	p.pauses.init(a)
	if previous := a.lives.previous; previous != nil {
		p.kernel, a.lives.previous = previous.(onLinux).linux().kernel, nil
		p.kernel.Restart(p)
	} else {
		p.kernel = linux.New(p, int(a.ID()))
	}
	p.host.AddWork(workOfStart)
	p.observeRequests()
	if a.host.WatchesDisks() {
		p.kernel.WithholdPromises()
	}
	p.equip()
	p.listenForAssertions(c)
	p.installCertificates()
	if c != nil {
		p.prepare(c)
	}
	return p
}

// onLinux is a program that has a linuxProgram.
type onLinux interface{ linux() *linuxProgram }

func (p *linuxProgram) linux() *linuxProgram { return p }

// prepare gives a process that starts the files and streams of its command.
func (p *linuxProgram) prepare(c *Command) {
	p.kernel.SetArguments(append([]string{p.Name}, c.Args...))
	if l := p.lives; c.Files != nil && l.installer != c {
		if l.installer = c; l.installed == nil {
			l.installed = make(map[string]*seeded.File)
		}
		testinputs.Tree(c.Files)
		if err := p.kernel.Install(c.Files, l.installed); err != nil {
			p.host.cannotRun(fmt.Errorf("the Files of %s: %w", p.Name, err))
		}
		p.host.AddWork(uint64(len(l.installed)))
	}
	p.kernel.SetInput(c.Stdin)
	p.stdout = c.Stdout
}

// receive implements program.
func (p *linuxProgram) receive(from engine.NodeID, packet engine.Message) {
	p.kernel.Receive(int(from.Node()), packet)
	p.arrived(from)
}

// arrived lets the program go on after its kernel has got something from another node.
func (p *linuxProgram) arrived(from engine.NodeID) {
	sender := p.host.actor(from)
	p.pauses.step = 0
	if sender.Process != nil {
		p.pauses.step = sender.Process.StepNumber()
	}
	p.event(sender.Name)
	p.pauses.step = 0
}

// event lets the program go on after something has happened, and then the process that waits for
// it.
func (p *linuxProgram) event(what string) {
	p.step(what)
	if p.Process != nil && (p.Process.Waiting() == "Run" || p.Process.Waiting() == "Exec") && p.done.Load() {
		p.Process.Wake()
	}
}

// origin is the time on the program's monotonic clock when the world starts. It is not 0, which the
// runtime takes for "no time".
const origin = int64(time.Microsecond)

// step lets the program run until its goroutines are blocked. What says why: "start", "timer" or the
// sender of a message. When the program has ended or is paused, only its kernel answers others.
func (p *linuxProgram) step(what string) {
	if p.running != nil && !p.Suspended {
		p.kernel.HandleSignals()
		if !p.kernel.Stopped() && p.kernel.Killed() == nil {
			p.run(what)
			if p.running != nil && p.overdrawn() { // and it has made no call since
				p.exited = errBus
			}
		}
	}
	p.settleExit()
	p.kernel.Flush()
}

func (p *linuxProgram) run(what string) {
	now := origin + int64(p.Clock.Monotonic(p.LocalNow()))
	turn := machine.Turn{Now: now, Wall: p.Clock.Wall(p.LocalNow()).UnixNano() - now}
	turn.Point, turn.Pause = p.pauses.next(what)
	turn.OneIn, turn.Salt = p.rareSites()
	p.pause = time.Duration(turn.Pause)
	if p.UsedDisk() != nil {
		p.UsedDisk().Run()
	}
	p.turn.Store(true)
	next, points := p.running.Run(turn)
	p.pauses.reached(points)
	p.turn.Store(false)
	p.flushTestLog()
	if p.thrown == nil && p.left.Load() && p.Process != nil {
		p.thrown = engine.Panic{Value: "a function passed to Process.Run has ended its goroutine, as t.FailNow does: return instead"}
	}
	if p.thrown != nil {
		p.goOn()
	}
	if next > 0 {
		p.alarm.Reset(time.Duration(next - now))
	} else {
		p.alarm.Stop()
	}
}

// goOn lets a panic go on that has ended a call from the program.
func (p *linuxProgram) goOn() {
	thrown := p.thrown
	p.thrown = nil
	if _, ok := thrown.(engine.Interruption); ok && p.Process != nil && p.Process.Waiting() == "" {
		p.Unwind() // this is the process itself
	}
	panic(thrown)
}

// kill implements program.
func (p *linuxProgram) kill() {
	if p.running != nil {
		p.running.Kill()
		p.running = nil
	}
	p.kernel.Close()
}

// answer lets the kernel of a process answer a system call, and adds that to the hash and the trace.
func (p *linuxProgram) answer(k *linux.Kernel, call *linux.Call) (result uintptr, errno syscall.Errno) {
	p.checkStores(call)
	p.host.AddWork(workOfCall)
	calls := p.host.Trace() != nil && p.host.Calls
	description := ""
	asserts := k.WritesToListener(call)
	if calls && !asserts {
		description = call.Description()
	}
	var later []byte                  // to be hashed as far as it is taken
	if call.Args[0] > 2 && !asserts { // logs and the details of assertions may have addresses
		// A socket takes a long write in many pieces, and is offered all the rest each time.
		const long = 1 << 20
		written := call.Written()
		if len(written) > long && k.IsSocket(call.Int(0)) {
			later = written
		} else {
			p.host.HashBytes(written)
		}
	}
	if p.host.Wants(engine.SystemCall) {
		p.observeCall(k, call)
	}
	var pass *engine.Operation
	if p.host.WatchesDisks() && p.host.Wants(engine.Operating) {
		pass = p.passCall(k, call)
	}
	p.printedPath = false
	result, errno = k.Call(call)
	if errno == 0 && later != nil {
		p.host.HashBytes(later[:min(int(result), len(later))])
	}
	if errno == 0 && call.Writes() {
		p.countWritten(k, call, int(result))
	}
	if errno == syscall.EIO || errno == syscall.ENOSPC {
		p.noteDiskError()
		p.slowRetries()
	}
	answer := result
	if !k.Repeatable(call) || asserts {
		answer = 0
	}
	if p.printedPath { // the length of this output depends on the computer that has built the program
		description, answer = "", 0
	}
	number, answer := call.OnAMD64(answer)
	p.host.AddToHash(uint64(number)<<32|uint64(errno), uint64(answer)^uint64(p.ID())<<48)
	if calls {
		text := fmt.Sprintf("%s = %d, error %d", description, int64(answer), uintptr(errno))
		p.host.Record(p.LocalNow(), engine.CallEvent, p.host.Cause(), p.ID(), 0, call.Name(), text)
	}
	p.Passed(pass)
	if len(p.slowStarts) > 0 && errno == 0 {
		p.delayStart(call)
	}
	return result, errno
}

// endOutput ends the lines that the program has begun.
func (p *linuxProgram) endOutput() {
	for descriptor, rest := range p.output {
		if len(rest) > 0 {
			p.print(descriptor, []byte("\n"))
		}
	}
}

// Paused implements [child.System]. It adds the pause of a goroutine to the trace.
func (p *linuxProgram) Paused(long int64, stack []runtime.Frame) {
	if long > 0 {
		p.notePreemption(time.Duration(long), stack)
		return
	}
	p.notePause("goroutine", callstack.OwnLineOf(stack))
}

// notePause adds the pause of this turn to the trace.
func (p *linuxProgram) notePause(who, before string) {
	text := fmt.Sprintf("a %s waits until the others are blocked", who)
	if p.pause > 0 {
		text = fmt.Sprintf("a %s pauses for %v", who, p.pause)
	}
	event := p.host.Record(p.LocalNow(), engine.FaultEvent, p.host.Cause(), p.ID(), 0, text+", before "+before, "")
	p.host.tieToChoice(event, p.pauses.brief)
}

// Send implements [linux.Host].
func (p *linuxProgram) Send(to int, packet any) {
	p.host.wakeDormant(engine.NodeID(to))
	if g, ok := packet.(*tcp.Segment); ok && g.SYN && g.Ack == 0 {
		connections.Open(p.host.World, p.ID(), engine.NodeID(to), g)
	}
	if _, udp := packet.(*linux.Datagram); udp && p.Client != 0 { // no reset could tell the test's own code of a move
		p.host.actor(engine.NodeID(to)).addressing.static = true
	}
	p.actor.Send(engine.NodeID(to), packet)
	p.orphan = p.host.reaches(p.actor, p.host.actor(engine.NodeID(to))) || p.orphan
}

// NewTimer implements [linux.Host].
func (p *linuxProgram) NewTimer(f func()) tcp.Timer {
	return p.Actor.NewTimer(func() {
		f()
		p.program.(onLinux).linux().event("timer") // a timer of the kernel may outlive the process
	})
}

// Disk implements [linux.Host].
func (p *linuxProgram) Disk() *simdisk.Disk { return p.SimulatedDisk() }

// Nodes implements [linux.Host].
func (p *linuxProgram) Nodes() []string {
	names := make([]string, len(p.host.Actors())+1)
	for i, a := range p.host.actors() {
		names[i+1] = a.Name
	}
	return names
}

// Address implements [linux.Host].
func (p *linuxProgram) Address(node int) subnet.Address {
	if node == 0 {
		return 0
	}
	return p.host.actor(engine.NodeID(node)).address()
}

// Owner implements [linux.Host].
func (p *linuxProgram) Owner(a subnet.Address) (node int, routed bool) {
	node = int(p.host.ownerOf(a))
	return node, node != 0 && p.host.addresses.former[a] != ability.Unreachable
}

// Reach implements [linux.Host].
func (p *linuxProgram) Reach(ip netip.Addr) netip.Addr { return p.reach(ip) }

// readdress implements program.
func (p *linuxProgram) readdress() { p.kernel.Readdress() }

// Resolution implements [linux.Host].
func (p *linuxProgram) Resolution(node int, asks bool) linux.Resolution {
	server := p.host.actor(engine.NodeID(node))
	name := &server.lookups
	if !name.byServer || node == int(p.ID()) {
		return linux.InHostsFile
	}
	switch {
	case !asks:
		return linux.ByNameServer
	case len(name.faults) > 0:
	case p.missesName(server):
		return linux.NoSuchName
	default:
		p.resolves(server)
		return linux.ByNameServer
	}
	fault := name.faults[len(name.faults)-1]
	fault.hit()
	p.NoteEffect(faultkind.Lookup, "fails to look up "+server.Name)
	if fault.silent {
		return linux.NoAnswer
	}
	return linux.ServerFailure
}

// reset implements program.
func (p *linuxProgram) reset(lost *tcp.Segment) {
	p.NewTimer(func() { p.kernel.Reset(lost) }).Reset(0)
}

// Output implements [linux.Host]. Each line is a message of the trace.
func (p *linuxProgram) Output(descriptor int, text []byte) {
	if callstack.HasSourcePath(text) {
		p.printedPath = true
	}
	if descriptor == syscall.Stdout && p.piped != nil {
		p.piped.output(text)
		return
	}
	if descriptor == syscall.Stdout && p.stdout != nil {
		_, _ = p.stdout.Write(text) // the program's own write has succeeded
	}
	p.print(descriptor, text)
}

// print adds output to the trace and to the last lines.
func (p *linuxProgram) print(descriptor int, text []byte) {
	line := &p.output[descriptor]
	for piece := range bytes.Lines(text) {
		piece, whole := bytes.CutSuffix(piece, []byte("\n"))
		if *line = append(*line, piece...); !whole {
			return
		}
		if p.piped == nil || p.host.Trace() != nil && p.piped.Traced(*line) {
			p.Log("%s", callstack.WithoutClutter(*line))
		}
		p.printed.add(*line)
		*line = (*line)[:0]
	}
}

// draw returns a random number. With benign choices it is another one for each machine, life and call: otherwise servers
// would have the same IDs, and election timeouts that never differ.
func (p *linuxProgram) draw() uint64 {
	p.drawn++
	return p.random.N(1<<63) ^ engine.Mix(uint64(p.ID())<<32|uint64(p.Life()), p.drawn)>>1
}

// Random implements [linux.Host].
func (p *linuxProgram) Random(b []byte) {
	var word [8]byte
	for len(b) > 0 {
		binary.LittleEndian.PutUint64(word[:], p.draw())
		b = b[copy(b, word[:7]):]
	}
}

// busy implements program.
func (p *linuxProgram) busy() bool { return p.turn.Load() }

// sleep implements program.
func (p *linuxProgram) sleep(d time.Duration) bool {
	if !p.busy() {
		return false
	}
	p.Sleep(d)
	return true
}

// Sleep implements [linux.Host].
func (p *linuxProgram) Sleep(d time.Duration) { p.running.Sleep(d) }

// Block implements [linux.Host].
func (p *linuxProgram) Block(w *linux.Waiter) { p.running.Block(w) }

// Wake implements [linux.Host].
func (p *linuxProgram) Wake(w *linux.Waiter) {
	if p.running != nil {
		p.running.Wake(w)
	}
}

// KeepsConnections implements [linux.Host].
func (p *linuxProgram) KeepsConnections() bool { return p.host.keepsConnections }
