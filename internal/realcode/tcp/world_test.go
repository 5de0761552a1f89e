package tcp_test

import (
	"container/heap"
	"fmt"
	"net/netip"
	"time"

	"seedbed.example/internal/realcode/tcp"
)

// A world is some hosts that are joined by a network.
type world struct {
	now      time.Duration
	events   events
	sequence int
	hosts    []*host
	// deliver says when a segment arrives: once for each duration that it returns, never for none.
	deliver func(from, to int, s *tcp.Segment) []time.Duration
	sent    int
	handled int
}

func newWorld(hosts int) *world {
	w := &world{deliver: func(int, int, *tcp.Segment) []time.Duration { return []time.Duration{time.Millisecond} }}
	for n := range hosts {
		h := &host{world: w, number: n}
		w.hosts = append(w.hosts, h)
		h.boot()
	}
	return w
}

// run handles all events until a time.
func (w *world) run(until time.Duration) {
	for len(w.events) > 0 && w.events[0].at <= until {
		e := heap.Pop(&w.events).(*event)
		w.now = e.at
		if !e.canceled && (e.life == anyLife || e.life == e.host.life) {
			if w.handled++; w.handled > 1_000_000 {
				panic(fmt.Sprintf("the hosts never stop to send:\n%v\n%v", w.hosts[0].stack, w.hosts[1].stack))
			}
			e.f()
			e.host.stack.Flush()
		}
	}
	w.now = max(w.now, until)
}

// anyLife is the life of events that a restart of the host does not cancel: segments that arrive.
const anyLife = 0

type event struct {
	at       time.Duration
	sequence int
	host     *host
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

// A host is a machine with a stack.
type host struct {
	world  *world
	number int
	life   int
	stack  *tcp.Stack
}

// boot starts the host again. It forgets all connections.
func (h *host) boot() {
	h.life++
	h.stack = tcp.New(h, uint64(h.life))
}

// address returns the address of a host with a port.
func address(host, port int) netip.AddrPort {
	return netip.AddrPortFrom(netip.AddrFrom4([4]byte{10, 0, 0, byte(host)}), uint16(port))
}

func (h *host) after(d time.Duration, life int, f func()) *event {
	w := h.world
	w.sequence++
	e := &event{at: w.now + d, sequence: w.sequence, host: h, life: life, f: f}
	heap.Push(&w.events, e)
	return e
}

func (h *host) Send(s *tcp.Segment) {
	w := h.world
	w.sent++
	to := w.hosts[s.To.Addr().As4()[3]]
	for _, d := range w.deliver(h.number, to.number, s) {
		to.after(d, anyLife, func() { to.stack.Receive(s) })
	}
}

func (h *host) Elapsed() time.Duration { return h.world.now }

type timer struct {
	host  *host
	life  int
	f     func()
	event *event
}

func (h *host) KeepsConnections() bool { return false }

func (h *host) NewTimer(f func()) tcp.Timer { return &timer{host: h, life: h.life, f: f} }

func (t *timer) Reset(d time.Duration) {
	t.Stop()
	t.event = t.host.after(d, t.life, t.f)
}

func (t *timer) Stop() {
	if t.event != nil {
		t.event.canceled = true
	}
}
