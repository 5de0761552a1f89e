// Package disk is a lesson: a register that keeps its value, however the power fails.
package disk

import (
	"errors"

	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/storage"
)

// A Register is a server that keeps one value on its disk.
type Register struct {
	env   sim.Env
	value string
	found bool
}

// Start is called when the server starts, and again after each crash.
func (r *Register) Start(env sim.Env) {
	r.env = env
	// If only the process was killed, the name from its last rename may not be durable yet.
	if err := env.Disk().SyncDir(); err != nil {
		env.Halt(err)
	}
	file, err := env.Disk().Open("value")
	if errors.Is(err, storage.ErrNotExist) {
		return // nothing was written yet
	}
	if err != nil {
		env.Halt(err)
	}
	text, err := storage.ReadAll(file)
	if err != nil {
		env.Halt(err)
	}
	r.value, r.found = string(text), true
}

// Receive is called for each request: to read, or to write a value.
func (r *Register) Receive(from sim.NodeID, m sim.Message) {
	request, answer := m.(history.Input), history.Output{}
	if request.F == history.Write {
		if err := r.save(request.Value); err != nil {
			r.env.Halt(err)
		}
		r.value, r.found = request.Value, true
	} else {
		answer = history.Output{Value: r.value, Found: r.found}
	}
	r.env.Send(from, answer)
}

// save writes the value to the disk.
func (r *Register) save(value string) error {
	file, err := r.env.Disk().Create("value.new")
	if err != nil {
		return err
	}
	if _, err := file.Write([]byte(value)); err != nil {
		return err
	}
	if err := file.Sync(); err != nil {
		return err
	}
	if err := r.env.Disk().Rename("value.new", "value"); err != nil {
		return err
	}
	return r.env.Disk().SyncDir()
}
