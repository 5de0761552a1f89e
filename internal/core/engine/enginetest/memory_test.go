//go:build long || slow

package enginetest

import (
	"runtime"
	"testing"
	"time"
	"unsafe"

	"seedbed.example/clock"
	"seedbed.example/internal/core/engine"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// busyWorld returns a World that uses all features of the engine all the time:
// messages that are lost, delayed and duplicated, timers, processes, disks,
// crashes, pauses and clock drift. Its nodes do not allocate.
func busyWorld(t testing.TB) *sim.World {
	w := sim.NewWorld(sim.Options{
		Choices: choice.Seed(1), EventLimit: 1 << 62, RestartAfter: time.Millisecond,
		Disk: storage.Conditions{SyncLatency: storage.Latency{Extra: time.Millisecond}, Lose: choice.Percent},
	})
	w.Network().SetLatency(network.Exponential(time.Millisecond, 2*time.Millisecond))
	w.Network().Impose(network.Condition{Loss: choice.Percent, Duplicate: choice.Percent, Delay: choice.Percent, DelayBy: 100 * time.Millisecond})
	for range 3 {
		w.AddNode("node", func() sim.Node { return &busyNode{t: t} })
	}
	for range 2 {
		w.Go("client", func(p *sim.Process) {
			m := &ping{}
			for {
				p.Sleep(3 * time.Millisecond)
				_, _ = p.Call(1, m, 5*time.Millisecond)
				for range 50 { // more than the number of messages
					_, _, _ = p.Receive(time.Millisecond)
				}
			}
		})
	}
	w.Go("done", func(p *sim.Process) {}) // receives messages after it has finished
	disturb(w)
	return w
}

// disturb crashes and pauses node 1, cuts it off and changes its clock, again and
// again.
func disturb(w *sim.World) {
	victim := sim.NodeID(1)
	w.CrashAt(w.Now()+time.Millisecond, victim)
	w.At(w.Now()+5*time.Millisecond, func() {
		w.Restart(victim)
		w.Pause(victim)
		handle := w.Network().Impose(network.Condition{From: []int{int(victim)}, Cut: true})
		w.At(w.Now()+20*time.Millisecond, func() {
			w.Network().Remove(handle)
			w.Resume(victim)
			w.AdjustClock(victim, func(c *clock.Clock, now time.Duration) { _ = c.SetDrift(now, int(now/time.Second)%100-50) })
		})
		w.At(w.Now()+100*time.Millisecond, func() { disturb(w) })
	})
}

type busyNode struct {
	t           testing.TB
	env         sim.Env
	file        storage.File
	tick        sim.Timer
	electionDue sim.Timer
	record      [100]byte
	ticks       int
}

func (n *busyNode) Start(env sim.Env) {
	n.env = env
	var err error
	if n.file, err = env.Disk().Create("log"); err != nil {
		n.t.Error(err)
	}
	n.electionDue = env.NewTimer(func() {})
	n.tick = env.NewTimer(n.onTick)
	n.tick.Reset(0)
}

func (n *busyNode) onTick() {
	n.ticks++
	for to := sim.NodeID(1); to <= 6; to++ {
		n.env.Send(to, n)
	}
	n.electionDue.Reset(time.Second) // never fires
	n.env.After(time.Millisecond, func() {})
	n.env.NewTimer(func() {}) // never set
	if _, err := n.file.Write(n.record[:]); err != nil {
		n.t.Error(err)
	}
	if n.ticks%10 == 0 {
		if err := n.file.Sync(); err != nil {
			n.t.Error(err)
		}
		if err := n.file.Truncate(0); err != nil {
			n.t.Error(err)
		}
	}
	n.tick.Reset(2 * time.Millisecond)
}

func (n *busyNode) Receive(from sim.NodeID, m sim.Message) {
	if from.Port() > 0 {
		n.env.Send(from, m)
	}
}

// heap returns the number of bytes that are reachable.
func heap() uint64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.GC() // the first one leaves memory held by finalizers and pools
	runtime.ReadMemStats(&stats)
	return stats.HeapAlloc
}

func TestMemoryDoesNotGrowWithTheRun(t *testing.T) {
	w := busyWorld(t)
	w.RunFor(20 * time.Second)
	before, beforeHeap := engine.Footprint((*engine.World)(w)), heap()
	w.RunFor(400 * time.Second)
	after, afterHeap := engine.Footprint((*engine.World)(w)), heap()
	for _, id := range w.Servers() { // like the history, they are a record of the run
		afterHeap -= uint64(2*len(w.Endings(id))) * uint64(unsafe.Sizeof(sim.Ending{}))
	}
	for what, size := range after {
		if size > 2*before[what] { // sizes are the largest ever needed, rounded up
			t.Errorf("%s: size %d after 420s, %d after 20s", what, size, before[what])
		}
	}
	if afterHeap > beforeHeap+beforeHeap/10 {
		t.Errorf("%d bytes in use after 420s, %d after 20s", afterHeap, beforeHeap)
	}
	if w.Counts().Events < 500_000 || len(w.Violations()) > 0 {
		t.Errorf("only %d events, violations %v", w.Counts().Events, w.Violations())
	}
}

// If this test fails, the engine makes other choices than before, and every seed
// gives another run.
func TestSeedGivesSameRunOnEveryPlatform(t *testing.T) {
	w := busyWorld(t)
	w.RunFor(10 * time.Second)
	const want = "cae36da35402ed8b"
	if got := w.Hash().String(); got != want {
		t.Errorf("hash of seed 1: got %s, want %s; published seeds no longer give the same runs", got, want)
	}
}

func TestSteadyTrafficDoesNotAllocate(t *testing.T) {
	for name, add := range map[string]func(w *sim.World){
		"messages": func(w *sim.World) {
			w.Network().SetLatency(network.LogNormal(2*time.Millisecond, 50))
			w.Network().Impose(network.Condition{Loss: choice.Percent, Duplicate: choice.Percent, Reorder: choice.Percent, Bandwidth: 1e6})
			w.AddNode("a", func() sim.Node { return &echo{} })
			w.AddNode("b", func() sim.Node { return &starter{peer: 1} })
		},
		"timers": func(w *sim.World) { w.AddNode("a", func() sim.Node { return &ticker{} }) },
		"a slow and paused node": func(w *sim.World) {
			w.AddNode("a", func() sim.Node { return &echo{} })
			w.AddNode("b", func() sim.Node { return &starter{peer: 1} })
			w.AddNode("c", func() sim.Node { return &starter{peer: 1} })
			w.Network().SetLatency(network.Constant(time.Millisecond))
			(*engine.World)(w).Slow(1, 100*time.Microsecond)
		},
		"processes": func(w *sim.World) {
			w.Network().SetLatency(network.Constant(time.Millisecond))
			w.AddNode("a", func() sim.Node { return &echo{} })
			w.Go("client", func(p *sim.Process) {
				for m := (&ping{}); ; {
					p.Sleep(time.Millisecond)
					_, _ = p.Call(1, m, time.Second)
					p.Send(p.ID(), m)
					_, _, _ = p.Receive(time.Second)
				}
			})
		},
		"disks": func(w *sim.World) { w.AddNode("a", func() sim.Node { return &logger{} }) },
	} {
		w := sim.NewWorld(sim.Options{Choices: choice.Seed(1), EventLimit: 1 << 62, Disk: storage.Conditions{SyncLatency: storage.Latency{Extra: time.Millisecond}}})
		add(w)
		w.RunFor(10 * time.Second)
		events := w.Counts().Events
		allocated := testing.AllocsPerRun(100, func() {
			w.Pause(1)
			w.RunFor(10 * time.Millisecond)
			w.Resume(1)
			w.RunFor(10 * time.Millisecond)
		})
		if allocated > 0 {
			t.Errorf("%s: %v allocations in 20ms", name, allocated)
		}
		if passed := w.Counts().Events - events; passed < 500 || len(w.Violations()) > 0 {
			t.Errorf("%s: only %d events, violations %v", name, passed, w.Violations())
		}
	}
}

// starter sends the first messages to an echo, and more for those that are lost.
type starter struct {
	echo
	peer sim.NodeID
}

func (s *starter) Start(env sim.Env) {
	s.env = env
	for range 20 {
		env.Send(s.peer, &ping{})
	}
	var tick sim.Timer
	tick = env.NewTimer(func() {
		env.Send(s.peer, s)
		tick.Reset(10 * time.Millisecond)
	})
	tick.Reset(0)
}

// ticker has a timer that fires and one that is always reset before it fires.
type ticker struct{ tick, late sim.Timer }

func (n *ticker) Start(env sim.Env) {
	n.late = env.NewTimer(func() {})
	n.tick = env.NewTimer(func() {
		n.late.Reset(100 * time.Millisecond)
		n.tick.Reset(time.Millisecond)
	})
	n.tick.Reset(0)
}

func (n *ticker) Receive(sim.NodeID, sim.Message) {}

// logger writes to its disk and syncs it.
type logger struct {
	ticker
	file   storage.File
	record [100]byte
}

func (n *logger) Start(env sim.Env) {
	n.file, _ = env.Disk().Create("log")
	writes := 0
	n.tick = env.NewTimer(func() {
		if writes++; writes%10 == 0 {
			_ = n.file.Truncate(0)
		}
		_, _ = n.file.Write(n.record[:])
		_ = n.file.Sync()
		n.tick.Reset(time.Millisecond)
	})
	n.tick.Reset(0)
}
