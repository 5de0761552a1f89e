//go:build linux && (amd64 || arm64)

package child

import (
	"fmt"
	"runtime"
	"slices"
	"syscall"
	"time"

	"seedbed.example/internal/realcode/linux"
	"seedbed.example/internal/realcode/machine"
)

// A System is what a program runs on. Its methods are called in [Life.Run].
type System interface {
	// Answer lets the kernel of a process answer a system call. It may call Sleep and Block of the life.
	Answer(k *linux.Kernel, c *linux.Call) (uintptr, syscall.Errno)
	// Print is called for what the program writes with print and println.
	Print(text []byte)
	// Rare is that of [machine.System].
	Rare(site, pass uint64) int64
	// Paused is called when a goroutine makes a pause, if the life is traced. Long is as for [machine.System.MayPause].
	Paused(long int64, stack []runtime.Frame)
	// ThreadPaused is Paused for a native program, with the name of the system call that comes next.
	ThreadPaused(call string)
	// Recovered is that of [machine.System].
	Recovered(Panic)
	// Encrypted is that of [machine.System]. It is called only if the life is traced.
	Encrypted(tag, plaintext []byte)
	// Ticking is that of [machine.System].
	Ticking(stack []runtime.Frame)

	// After one of these the life must not run again.
	Exited(code int)
	Died(Death)
	Unsupported(what string, stack []runtime.Frame)
	Endless(what string, stack []runtime.Frame)
	// GaveUp is Unsupported for a native program. The reason is the rest of a sentence about it.
	GaveUp(reason string)
}

// A Start is how a life begins.
type Start struct {
	Name      string // of its machine
	Binary    *Binary
	Args, Env []string
	Seed      uint64
	Order     uint64 // of the threads of a native program; with 0, the one that has waited longest is next
	Traced    bool
	Kernel    *linux.Kernel
	System    System
}

// A Life is one life of a program, in a child process.
type Life struct {
	run     *Run
	system  System
	binary  *Binary
	process *process // nil after its end
	family  *Family  // nil unless the program is native
	descriptors

	calls, free     []*call
	woken, sleeping []*call
	current         *call
	records         []byte // of the child, which the next exchange would overwrite

	now, next int64 // on the monotonic clock: the current turn, and the child's next timer
	runnable  bool  // the records for the child let a goroutine run
	debugged  bool
	over      bool // it must not run again
}

// Start begins a life. Not even its packages are initialized before its first turn.
func (r *Run) Start(s Start) (l *Life, err error) {
	if r.starts == nil {
		r.starts = make(map[string]int)
	}
	l = &Life{run: r, system: s.System, binary: s.Binary, runnable: true}
	if s.Binary.Native == nil {
		r.starts[s.Name]++
		l.debugged = r.Debug == s.Name && r.DebugStart == r.starts[s.Name]
	}
	l.descriptors.init(s.Kernel)
	l.promisesLocks = s.Binary.Cgo
	if !r.New && !l.debugged {
		l.process = takeIdle(s.Binary)
	}
	if p := l.process; p != nil && !p.shareCoreOnce() { // one short life would not repay it
		p.close()
		l.process = nil
	}
	if l.process != nil {
		r.reused.Store(true)
	} else if l.process, err = spawn(s.Binary); err != nil {
		return nil, err
	}
	p := l.process
	if s.Binary.Cgo || s.Binary.Native != nil { // such a process has no second life to wait for
		if !l.debugged && !p.shareCoreOnce() {
			defer p.close()
			return nil, fmt.Errorf("starting %s: %s", s.Binary.Name, p.death().Text)
		}
	}
	if l.debugged {
		if err := p.attachDebugger(s.Name); err != nil {
			p.close()
			return nil, err
		}
	}
	p.lives++
	p.name, p.rare = s.Name, s.System.Rare
	p.unmapAll()
	p.record(downStart, uintptr(s.Seed), flag(s.Traced), flag(l.debugged))
	p.putTexts(s.Args)
	p.putTexts(s.Env)
	return l, nil
}

// Run is like [machine.Program.Run].
func (l *Life) Run(t machine.Turn) (next int64, points uint64) {
	defer func() {
		l.current = nil
		if thrown := recover(); thrown == (gone{}) {
			l.died()
			next = 0
		} else if thrown != nil {
			panic(thrown)
		}
	}()
	l.now = t.Now
	l.forwardSignals(0)
	for len(l.sleeping) > 0 && l.sleeping[0].due <= t.Now {
		l.woken, l.sleeping = append(l.woken, l.sleeping[0]), slices.Delete(l.sleeping, 0, 1)
	}
	for l.resumeWoken(); l.runnable || l.wakes || l.next != 0 && l.next <= t.Now; l.resumeWoken() {
		l.tell(l.process)
		lead := l.kernel.ClockLead()
		if lead > 0 {
			l.process.record(downClock, uintptr(t.Now+int64(lead)))
		}
		l.process.record(downTurn, uintptr(t.Now), uintptr(t.Wall), uintptr(t.Point), uintptr(t.Pause),
			uintptr(t.OneIn), uintptr(t.Salt))
		reached, goesOn := l.serve()
		if points += reached; !goesOn {
			l.over = true
			return 0, points
		}
		if l.process.exchanges > manyExchanges && !l.debugged && !l.process.shareCoreOnce() {
			panic(gone{})
		}
		t.Point -= min(t.Point, reached)
		if l.next != 0 {
			l.next = max(l.next, t.Now+1)
		}
	}
	if len(l.sleeping) > 0 && (l.next == 0 || l.sleeping[0].due < l.next) {
		return l.sleeping[0].due, points
	}
	return l.next, points
}

// serve answers the child until its turn is over. It reports whether the life goes on.
func (l *Life) serve() (points uint64, goesOn bool) {
	for {
		m, alive := l.exchange()
		for len(m) > 0 {
			switch kind := m.word(); kind {
			case upCall:
				l.begin(&m)
			case upWatch:
				if id, errno := m.word(), l.watch(int(m.word())); id != 0 {
					l.process.record(downResult, id, 0, uintptr(errno))
				}
			case upUnwatch:
				l.unwatch(int(m.word()))
			case upWaits:
				l.waits(int(m.word()), int(m.word()))
			case upPause:
				l.system.Paused(int64(m.word()), m.stack())
			case upPrint:
				l.system.Print(m.bytes())
			case upReply: // of a real call whose result does not matter
				m = m[16:]
			case upDone:
				l.next = int64(m.word())
				return uint64(m.word()), true
			case upExit:
				l.exited(int(m.word()) & 0xff)
				return 0, false
			case upRecovered:
				l.system.Recovered(m.panic())
			case upEncrypted:
				l.system.Encrypted(m.bytes(), m.bytes())
			case upPanic:
				l.system.Died(Death{Panic: m.panic()})
				return 0, false
			case upUnsupported:
				l.system.Unsupported(string(m.bytes()), m.stack())
				return 0, false
			case upEndless:
				l.process.lives = mostLives // it may have gigabytes
				l.system.Endless(string(m.bytes()), m.stack())
				return 0, false
			case upTicking:
				l.system.Ticking(m.stack())
			default:
				if !l.serveStub(kind, &m) {
					return 0, false
				}
			}
		}
		if !alive {
			panic(gone{})
		}
		l.resumeWoken()
		l.forwardSignals(0)
		l.tell(l.process)
		l.process.record(downGoOn)
	}
}

// exchange lets the child run, and returns a copy of its records.
func (l *Life) exchange() (m message, alive bool) {
	p := l.process
	l.runnable = false
	p.exchanges++
	l.run.waiting.Store(p)
	m, alive = p.exchange()
	if l.run.waiting.Swap(nil) == nil { // Run.Interrupt ends the process
		l.run.mu.Lock() // until it has read the stack
		defer l.run.mu.Unlock()
		l.process = nil
		p.close()
		panic(gone{})
	}
	l.records = append(l.records[:0], m...)
	return l.records, alive
}

// died is called when the process has ended by itself.
func (l *Life) died() {
	death := Death{Panic: Panic{Text: "it was interrupted"}, Outside: true}
	l.over = true
	if p := l.process; p != nil {
		l.process, death = nil, p.death()
		p.close()
		if l.family != nil && p.state.ExitCode() == stubHasFaulted {
			l.system.GaveUp("gives a system call a pointer to memory that is not mapped, or too little of its stack")
			return
		}
	}
	l.system.Died(death)
}

// begin starts to answer a system call.
func (l *Life) begin(m *message) {
	var c *call
	if n := len(l.free) - 1; n >= 0 {
		c, l.free = l.free[n], l.free[:n]
	} else {
		c = newCall(l)
		l.calls = append(l.calls, c)
	}
	c.id = m.word()
	promised := m.word()
	c.parse(m)
	l.kernel.Shorten(&c.Call)
	l.resume(c)
	if c.id == 0 && (!c.done || c.errno != 0 || c.result != promised) {
		panic(fmt.Sprintf("child: %s was promised the result %d, but has %d and the error %d",
			c.Name(), promised, c.result, c.errno))
	}
}

// resume lets the kernel work on a call until it has a result or blocks.
func (l *Life) resume(c *call) {
	l.current = c
	c.resume()
	l.current = nil
	l.used(c)
	l.forwardSignals(c.id)
	if !c.done {
		return
	}
	if l.free = append(l.free, c); c.id != 0 {
		l.process.record(downResult, c.id, c.result, uintptr(c.errno))
		l.runnable = true
	}
}

func (l *Life) resumeWoken() {
	for i := 0; i < len(l.woken); i++ { // one may wake others
		l.resume(l.woken[i])
	}
	l.woken = l.woken[:0]
}

// Sleep implements [linux.Host] for the call that is being answered.
func (l *Life) Sleep(d time.Duration) {
	c := l.current
	c.due = l.now + int64(min(max(d, 1), 1<<62))
	at := len(l.sleeping)
	for at > 0 && l.sleeping[at-1].due > c.due {
		at--
	}
	l.sleeping = slices.Insert(l.sleeping, at, c)
	c.wait()
}

// Block implements [linux.Host] for the call that is being answered.
func (l *Life) Block(w *linux.Waiter) {
	c := l.current
	if c.interrupted && w.Interruptible {
		w.Interrupted = true
		return
	}
	w.Goroutine, c.blockedIn = c, w
	c.wait()
}

// Wake implements [linux.Host].
func (l *Life) Wake(w *linux.Waiter) {
	if c, ok := w.Goroutine.(*call); ok && c.life == l {
		c.blockedIn = nil
		l.woken = append(l.woken, c)
	}
}

// A Goroutine is a goroutine of a program that waits.
type Goroutine struct {
	Number  uint64 // in its program
	Reason  string // as in a traceback, such as "chan receive"
	Stack   []runtime.Frame
	Holders []Holder // of the mutex for which it waits
}

// A Holder is a goroutine that has locked a mutex.
type Holder struct {
	Number uint64
	Ended  bool
	Stack  []runtime.Frame // the innermost calls with which it has locked the mutex
}

// Goroutines returns the goroutines of the program between two turns.
func (l *Life) Goroutines() (all []Goroutine) {
	if l.process == nil || l.family != nil {
		return nil
	}
	l.process.record(downGoroutines)
	l.process.put(downAgain)
	for m, _ := l.process.exchange(); len(m) > 0; {
		if m.word() == upReply {
			m = m[16:]
			continue
		}
		g := Goroutine{Number: uint64(m.word()), Reason: string(m.bytes()), Stack: m.stack()}
		for range m.word() {
			g.Holders = append(g.Holders, Holder{Number: uint64(m.word()), Ended: m.word() != 0, Stack: m.stack()})
		}
		all = append(all, g)
	}
	return all
}

// Kill ends the program at once.
func (l *Life) Kill() {
	p := l.process
	l.process = nil
	for _, c := range l.calls {
		c.stop()
	}
	l.calls = nil
	switch {
	case p == nil:
	case l.debugged:
		p.close()
		awaitDebugger()
	case l.run.New:
		p.retire()
	default:
		p.rest()
	}
}
