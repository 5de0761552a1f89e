// Package effect is a lesson: an account that counts each deposit once, though messages come twice and the power fails.
package effect

import (
	"encoding/json"

	"seedbed.example/sim"
	"seedbed.example/storage"
)

// An Account is a server with a balance.
type Account struct {
	env   sim.Env
	state state
}

type state struct {
	Balance int
	Last    map[sim.NodeID]int // ID of the last deposit of each client
}

// Start is called when the server starts, and again after each crash.
func (a *Account) Start(env sim.Env) {
	a.env, a.state = env, state{Last: make(map[sim.NodeID]int)}
	if file, err := env.Disk().Open("state"); err == nil {
		text, err := storage.ReadAll(file)
		if err == nil {
			err = json.Unmarshal(text, &a.state)
		}
		if err != nil {
			env.Halt(err)
		}
	}
}

// Receive is called for each message.
func (a *Account) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case deposit:
		if client := from.Node(); m.ID > a.state.Last[client] {
			a.state.Last[client] = m.ID
			a.state.Balance += m.Amount
			a.save()
		}
		a.env.Send(from, done{m.ID})
	case read:
		a.env.Send(from, balance{a.state.Balance})
	}
}

// save stores the balance and the deposits that it contains in one change.
func (a *Account) save() {
	text, err := json.Marshal(a.state)
	if err == nil {
		_, err = storage.ReplaceFile(a.env.Disk(), "state", text)
	}
	if err != nil {
		a.env.Halt(err)
	}
}
