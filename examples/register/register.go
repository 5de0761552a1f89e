// Package register has a server that keeps one value, and a test that simulates it.
package register

import (
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/storage"
)

// Register is a server that keeps one value on its disk.
type Register struct{ env sim.Env }

// Start is called when the server boots, and again after a crash or a kill.
func (r *Register) Start(env sim.Env) {
	r.env = env
	r.check(env.Disk().SyncDir()) // the last process may have been killed before it did that
}

func (r *Register) Receive(from sim.NodeID, m sim.Message) {
	in, out := m.(history.Input), history.Output{}
	if in.F == history.Write {
		_, err := storage.ReplaceFile(r.env.Disk(), "value", []byte(in.Value))
		r.check(err)
	} else if file, err := r.env.Disk().Open("value"); err == nil {
		value, err := storage.ReadAll(file)
		r.check(err)
		out = history.Output{Value: string(value), Found: true}
	}
	r.env.Send(from, out)
}

func (r *Register) check(err error) {
	if err != nil {
		r.env.Halt(err) // a supervisor restarts the server
	}
}
