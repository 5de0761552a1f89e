//go:build linux && (amd64 || arm64)

package linux_test

import (
	"container/heap"
	"encoding/binary"
	"fmt"
	"iter"
	"runtime"
	"slices"
	"syscall"
	"time"

	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/realcode/linux"
	"seedbed.example/internal/realcode/tcp"
	"seedbed.example/sim/choice"
)

// A world is some machines that are joined by a network. Only one goroutine runs at a time.
type world struct {
	now      time.Duration
	events   events
	sequence int
	machines []*machine // by number, from 1
	names    []string
	runnable []*task
	// deliver says when a packet arrives: once for each duration that it returns, never for none.
	deliver func(from, to int, packet any) []time.Duration
	sent    int
}

// newWorld returns a world with some machines that have just booted.
func newWorld(machines int) *world {
	w := &world{machines: []*machine{nil}, names: []string{""}}
	w.deliver = func(from, to int, packet any) []time.Duration { return []time.Duration{time.Millisecond} }
	for n := 1; n <= machines; n++ {
		m := &machine{world: w, node: n}
		m.disk = simdisk.New(choice.Seed(1), fmt.Sprint("node ", n), m)
		w.machines = append(w.machines, m)
		w.names = append(w.names, fmt.Sprint("node", n))
	}
	for _, m := range w.machines[1:] {
		m.boot()
	}
	return w
}

// run runs until nothing is left to do, or until a time.
func (w *world) run(until time.Duration) {
	for {
		for len(w.runnable) > 0 {
			w.runnable[0].machine.run()
		}
		if len(w.events) == 0 || w.events[0].at > until {
			w.now = max(w.now, min(until, 1<<60))
			return
		}
		e := heap.Pop(&w.events).(*event)
		if e.canceled || e.machine.life != e.life {
			continue
		}
		w.now = e.at
		e.f()
		e.machine.run()
	}
}

// left returns how many events are still to come.
func (w *world) left() int {
	n := 0
	for _, e := range w.events {
		if !e.canceled {
			n++
		}
	}
	return n
}

func (w *world) after(m *machine, d time.Duration, f func()) *event {
	w.sequence++
	e := &event{at: w.now + d, sequence: w.sequence, machine: m, life: m.life, f: f}
	heap.Push(&w.events, e)
	return e
}

type event struct {
	at       time.Duration
	sequence int
	machine  *machine
	life     int
	canceled bool
	f        func()
}

type events []*event

func (e events) Len() int      { return len(e) }
func (e events) Swap(i, j int) { e[i], e[j] = e[j], e[i] }
func (e events) Less(i, j int) bool {
	return e[i].at < e[j].at || e[i].at == e[j].at && e[i].sequence < e[j].sequence
}
func (e *events) Push(x any) { *e = append(*e, x.(*event)) }
func (e *events) Pop() any {
	last := (*e)[len(*e)-1]
	*e = (*e)[:len(*e)-1]
	return last
}

// A machine is the host of a kernel.
type machine struct {
	world    *world
	node     int
	life     int
	booted   time.Duration
	kernel   *linux.Kernel
	disk     *simdisk.Disk
	task     *task // that runs now
	flushing bool
}

// boot starts the machine again. Its goroutines and connections are gone.
func (m *machine) boot() {
	m.life++
	m.booted = m.world.now
	m.world.runnable = slices.DeleteFunc(m.world.runnable, func(t *task) bool { return t.machine == m })
	m.kernel = linux.New(m, m.node)
}

func (m *machine) Send(to int, packet any) {
	w, target := m.world, m.world.machines[to]
	w.sent++
	for _, d := range w.deliver(m.node, to, packet) {
		w.sequence++
		heap.Push(&w.events, &event{at: w.now + d, sequence: w.sequence, machine: target, life: target.life,
			f: func() { target.kernel.Receive(m.node, packet) }})
	}
}

type timer struct {
	machine *machine
	f       func()
	event   *event
}

func (m *machine) KeepsConnections() bool { return false }

func (m *machine) NewTimer(f func()) tcp.Timer { return &timer{machine: m, f: f} }

func (t *timer) Reset(d time.Duration) {
	t.Stop()
	t.event = t.machine.world.after(t.machine, d, t.f)
}

func (t *timer) Stop() {
	if t.event != nil {
		t.event.canceled = true
	}
}

func (m *machine) Now() time.Time         { return time.Unix(1e9, 0).Add(m.world.now) }
func (m *machine) Elapsed() time.Duration { return m.world.now - m.booted }
func (m *machine) Disk() *simdisk.Disk    { return m.disk }
func (m *machine) Spend(time.Duration)    {}
func (m *machine) Nodes() []string        { return m.world.names }
func (m *machine) Point(string)           {}
func (m *machine) Output(int, []byte)     {}
func (m *machine) Random(p []byte)        { clear(p) }

func (m *machine) Sleep(d time.Duration) {
	w := new(linux.Waiter)
	m.world.after(m, d, func() { m.Wake(w) })
	m.Block(w)
}

func (m *machine) Block(w *linux.Waiter) {
	t := m.task
	w.Goroutine = t
	t.yield(struct{}{})
}

func (m *machine) Wake(w *linux.Waiter) {
	if m.flushing {
		panic("Flush has woken a goroutine")
	}
	m.world.runnable = append(m.world.runnable, w.Goroutine.(*task))
}

// A task is a goroutine of a machine.
type task struct {
	machine *machine
	next    func() (struct{}, bool)
	yield   func(struct{}) bool
	done    bool
}

// start starts a goroutine on the machine.
func (m *machine) start(f func()) *task {
	t := &task{machine: m}
	t.next, _ = iter.Pull(func(yield func(struct{}) bool) {
		t.yield = yield
		f()
		t.done = true
	})
	m.world.runnable = append(m.world.runnable, t)
	return t
}

// run lets the goroutines of the machine run until all are blocked.
func (m *machine) run() {
	for {
		i := slices.IndexFunc(m.world.runnable, func(t *task) bool { return t.machine == m })
		if i < 0 {
			m.flushing = true
			m.kernel.Flush()
			m.flushing = false
			return
		}
		m.task = m.world.runnable[i]
		m.world.runnable = slices.Delete(m.world.runnable, i, i+1)
		m.task.next()
	}
}

// call makes a system call. Pointers must be to the heap.
func (m *machine) call(number uintptr, args ...any) (int, syscall.Errno) {
	c := &linux.Call{Number: number}
	copy(c.Args[:], arguments(args))
	n, errno := m.kernel.Call(c)
	runtime.KeepAlive(args)
	return int(n), errno
}

// sockaddr4 returns a struct sockaddr_in.
func sockaddr4(a, b, c, d byte, port int) []byte {
	s := binary.NativeEndian.AppendUint16(nil, syscall.AF_INET)
	s = binary.BigEndian.AppendUint16(s, uint16(port))
	return append(s, a, b, c, d, 0, 0, 0, 0, 0, 0, 0, 0)
}
