package learner

import (
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
	"seedbed.example/storage"
)

// A Register keeps a value in a file. Its bug is that it saves one write in 30 only at its next checkpoint, so a crash
// can lose a value that it has acknowledged.
type Register struct {
	env   sim.Env
	value history.Output
	dirty bool
}

func (r *Register) Start(env sim.Env) {
	r.env = env
	r.check(env.Disk().SyncDir())
	if file, err := env.Disk().Open("value"); err == nil {
		text, err := storage.ReadAll(file)
		r.check(err)
		r.value = history.Output{Value: string(text), Found: true}
	}
	r.checkpoint()
}

func (r *Register) check(err error) {
	if err != nil {
		r.env.Halt(err)
	}
}

func (r *Register) save() {
	_, err := storage.ReplaceFile(r.env.Disk(), "value", []byte(r.value.Value))
	r.check(err)
	r.dirty = false
}

func (r *Register) checkpoint() {
	if r.dirty {
		r.save()
	}
	r.env.After(time.Second, r.checkpoint)
}

func (r *Register) Receive(from sim.NodeID, m sim.Message) {
	in := m.(history.Input)
	if in.F != history.Write {
		r.env.Send(from, r.value)
		return
	}
	r.value = history.Output{Value: in.Value, Found: true}
	r.dirty = true
	if r.env.Rand("checkpoint").N(30) != 0 {
		r.save()
	}
	r.env.Send(from, history.Output{})
}

// register has a rest, and its violation is found by Setup.Check.
func register(clients int) simtest.World {
	return func(w *sim.World) scenarios.Setup {
		server := w.AddNode("server", func() sim.Node { return &Register{} })
		return scenarios.Setup{
			Workload: scenarios.Workload{Store: scenarios.Server(server, 50*time.Millisecond), Clients: clients, Operations: 20},
			Faults:   "crash",
			Span:     2 * time.Second,
			Rest:     10 * time.Second,
			Check:    scenarios.Linearizable(w, "register"),
		}
	}
}
