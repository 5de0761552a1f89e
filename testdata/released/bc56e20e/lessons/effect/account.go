package effect

import (
	"encoding/json"

	"seedbed.example/sim"
	"seedbed.example/storage"
)

// An Account is a server with a balance.
type Account struct {
	env     sim.Env
	balance int
	last    map[sim.NodeID]int // ID of the last deposit of each client
}

// Start is called when the server starts, and again after each crash.
func (a *Account) Start(env sim.Env) {
	a.env, a.balance, a.last = env, 0, make(map[sim.NodeID]int)
	a.load("balance", &a.balance)
	a.load("last", &a.last)
}

// Receive is called for each message.
func (a *Account) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case deposit:
		if client := from.Node(); m.ID > a.last[client] {
			a.balance += m.Amount
			a.save("balance", a.balance)
			a.last[client] = m.ID
			a.save("last", a.last)
		}
		a.env.Send(from, done{m.ID})
	case read:
		a.env.Send(from, balance{a.balance})
	}
}

// load reads a value from a file, if there is one.
func (a *Account) load(name string, into any) {
	file, err := a.env.Disk().Open(name)
	if err != nil {
		return // nothing was written yet
	}
	text, err := storage.ReadAll(file)
	if err == nil {
		err = json.Unmarshal(text, into)
	}
	if err != nil {
		a.env.Halt(err)
	}
}

// save writes a value to a file. After a crash the file has the old or the new value, never a part of one.
func (a *Account) save(name string, value any) {
	text, err := json.Marshal(value)
	if err == nil {
		_, err = storage.ReplaceFile(a.env.Disk(), name, text)
	}
	if err != nil {
		a.env.Halt(err)
	}
}
