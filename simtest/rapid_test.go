package simtest

import (
	"fmt"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/network"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// A registerMachine is a state machine for rapid: it operates a register, injects faults,
// and compares each read with a model.
type registerMachine struct {
	w      *sim.World
	server sim.NodeID
	cut    network.Handle // 0 while clients can reach the server
	writes int
	last   string          // the last acknowledged value
	maybe  map[string]bool // written values whose outcome is unknown
}

// registerProperty is that each read returns the last acknowledged value, or one whose
// outcome is unknown.
func registerProperty(synced bool) func(rt *rapid.T, w *sim.World) {
	return func(rt *rapid.T, w *sim.World) {
		m := &registerMachine{w: w, maybe: make(map[string]bool)}
		m.server = w.AddNode("server", func() sim.Node { return &register{synced: synced} })
		plan := Plan(rt, faults.Shape{Nodes: 1, Span: 2 * time.Second}, "crash", "pause")
		faults.Inject(w, []sim.NodeID{m.server}, plan)
		rt.Repeat(rapid.StateMachineActions(m))
	}
}

// call sends an operation and waits for the answer or a timeout.
func (m *registerMachine) call(in history.Input) (answer history.Output, ok bool) {
	client := m.w.Go("client", func(p *sim.Process) {
		if got, err := p.Call(m.server, in, 50*time.Millisecond); err == nil {
			answer, ok = got.(history.Output), true
		}
	})
	m.w.RunWhile(func() bool { return !m.w.Finished(client) }, m.w.Now()+time.Second)
	return answer, ok
}

func (m *registerMachine) Write(*rapid.T) {
	m.writes++
	value := fmt.Sprint("value ", m.writes)
	if _, ok := m.call(history.Input{F: history.Write, Value: value}); ok {
		m.last = value
	} else {
		m.maybe[value] = true
	}
}

func (m *registerMachine) Read(*rapid.T) {
	if got, ok := m.call(history.Input{F: history.Read}); ok {
		m.w.Always("a read returns the last write", got.Value == m.last || m.maybe[got.Value])
	}
}

func (m *registerMachine) Cut(*rapid.T) {
	if m.cut == 0 {
		m.cut = m.w.Network().Impose(network.Condition{To: []int{int(m.server)}, Cut: true})
	}
}

func (m *registerMachine) Heal(*rapid.T) {
	m.w.Network().Remove(m.cut)
	m.cut = 0
}

func (m *registerMachine) Pass(rt *rapid.T) {
	m.w.RunFor(time.Duration(rapid.IntRange(1, 500).Draw(rt, "ms")) * time.Millisecond)
}

func (m *registerMachine) Check(*rapid.T) {}

func TestRegisterWithSyncPassesRapid(t *testing.T) { Rapid(t, registerProperty(true)) }

// ownFailures has a subtest for each way in which a property can stop its test without a violation of its world.
func ownFailures(t *testing.T) {
	for name, stop := range map[string]func(*testing.T, *rapid.T){
		"fatal": func(_ *testing.T, rt *rapid.T) { rt.Fatal("the model disagrees") },
		"error": func(_ *testing.T, rt *rapid.T) { rt.Error("the model disagrees") },
		"panic": func(*testing.T, *rapid.T) { panic([]string{"on purpose"}) },
		"outer": func(t *testing.T, _ *rapid.T) { t.Fail() },
		"skip":  func(t *testing.T, _ *rapid.T) { t.SkipNow() },
	} {
		t.Run(name, func(t *testing.T) {
			Rapid(t, func(rt *rapid.T, w *sim.World) {
				fairWorld(w)
				w.RunFor(time.Second)
				stop(t, rt)
			})
			t.Log("the test goes on")
		})
	}
}

// skippingProperty skips just the runs that a violation has stopped.
func skippingProperty(rt *rapid.T, w *sim.World) {
	sound := rapid.Bool().Draw(rt, "sound")
	w.Go("client", func(p *sim.Process) { p.Always("it is sound", sound) })
	if !w.RunFor(time.Second) {
		rt.Skip("the run is incomplete")
	}
}

// reactingProperty fails if a server restarts, and if a number is high. It draws that after
// the choices of its world, which differ for each plan.
func reactingProperty(rt *rapid.T, w *sim.World) {
	starts := 0
	w.Serve("server", func(p *sim.Process) {
		starts++
		for {
			p.Sleep(time.Duration(100+p.Rand("pause").N(100)) * time.Millisecond)
			p.Point("awake")
		}
	})
	plan := Plan(rt, faults.Shape{Nodes: 1, Span: 2 * time.Second}, "react", "crash")
	faults.Inject(w, w.Servers(), plan)
	w.RunFor(3 * time.Second)
	if rapid.IntRange(0, 19).Draw(rt, "last") >= 10 && starts > 1 {
		rt.Fatal("the server has restarted")
	}
}

func lostWriteProperty(rt *rapid.T, w *sim.World) {
	w.Go("client", func(p *sim.Process) {
		p.Invoke(history.Input{F: history.Write, Value: "1"}).OK(history.Output{})
		p.Invoke(history.Input{F: history.Read}).OK(history.Output{})
	})
	w.RunFor(time.Second)
	if verdict, _ := scenarios.Linearizable(w, "register")(); verdict != checkers.Holds {
		rt.Fatal(verdict)
	}
}

func TestPanicOfRapidIsRethrownOutsideTheWorld(t *testing.T) {
	s := &rapidSource{}
	s.drawnSource = newDrawnSource(0, func(_ *choice.Topic, n uint64) uint64 { return s.drawOne(nil, n) }) // panics: there is no T
	topic := choice.NewTopic("network loss", "a")
	if first, second := s.Choose(&topic, 0, 2), s.Choose(&topic, 1, 2); first != 0 || second != 0 {
		t.Errorf("choices that could not be drawn are %d and %d, want 0", first, second)
	}
	defer func() {
		if recover() == nil {
			t.Error("no panic was raised")
		}
	}()
	s.rethrow()
}
