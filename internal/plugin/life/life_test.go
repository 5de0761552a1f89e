package life_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/sim"
)

type node struct{ start func(sim.Env) }

func (n node) Start(env sim.Env)             { n.start(env) }
func (node) Receive(sim.NodeID, sim.Message) {}

// started returns a world in which a node has started. It calls start at each start of that node.
func started(t *testing.T, start func(sim.Env)) (*sim.World, *life.Server) {
	w := sim.NewWorld(sim.Options{})
	t.Cleanup(w.Close)
	id := w.AddNode("server", func() sim.Node { return node{start} })
	w.RunFor(time.Millisecond)
	return w, life.Of((*engine.World)(w), id)
}

func TestEachStartHasOneEnding(t *testing.T) {
	w, server := started(t, func(sim.Env) {})
	w.RunUntil(time.Second)
	w.Kill(1)
	w.RunUntil(2 * time.Second)
	w.Crash(1) // which empties the page cache, and so counts too
	w.Restart(1)
	w.RunUntil(3 * time.Second)
	server.Stop(time.Minute)

	const want = "[{0s 1s kill <nil>} {2s 2s crash <nil>} {2s 3s crash <nil>}]"
	if got := fmt.Sprint(server.Endings()); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestNodeThatHasHaltedMustStayUpForAWhile(t *testing.T) {
	starts := 0
	w, server := started(t, func(env sim.Env) {
		starts++
		if starts == 1 {
			env.Halt(errors.New("no configuration"))
		}
	})
	if !server.MayKeepHalting() {
		t.Errorf("a node that is down has recovered after %v", server.Endings())
	}
	w.RunFor(time.Minute)
	if starts != 2 || server.MayKeepHalting() {
		t.Errorf("after %d starts and a minute, the node has not recovered", starts)
	}
}

// A program is [life.Software] that only keeps a number.
type program struct {
	life.Software
	installed int
	lostData  bool
}

func (p *program) HasLostData() bool { return p.lostData }
func (p *program) State() life.State { return life.State{Waiting: "a mutex"} }

func (p *program) Snapshot() func() {
	installed := p.installed
	return func() { p.installed = installed }
}

func TestSoftwareSpeaksForItsServer(t *testing.T) {
	w, server := started(t, func(sim.Env) {})
	p := &program{installed: 1}
	server.Software = p
	if server.HasDamagedDisk() || w.Waiting(1) != "a mutex" {
		t.Errorf("the disk is damaged: %v; the server waits in %q", server.HasDamagedDisk(), w.Waiting(1))
	}

	restore := server.Snapshot()
	p.installed, p.lostData = 2, true
	server.Reboot(restore)
	w.RunFor(time.Second)
	if p.installed != 1 || !w.Up(1) || !server.HasDamagedDisk() {
		t.Errorf("after the reboot the program is %+v, and up: %v", p, w.Up(1))
	}
}

func TestRetiredServerNeverStartsAgain(t *testing.T) {
	starts := 0
	w, server := started(t, func(sim.Env) { starts++ })
	server.Retire()
	w.Restart(1)
	w.RunFor(time.Minute)
	if starts != 1 || w.Up(1) {
		t.Errorf("it has started %d times, and is up: %v", starts, w.Up(1))
	}
}
