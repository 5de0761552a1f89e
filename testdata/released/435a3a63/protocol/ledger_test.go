package learner

import (
	"os"
	"slices"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

type (
	Order   struct{ Number int }
	Deposit struct {
		ID    uint64
		Order Order
	}
	Receipt struct{ ID uint64 }
)

// A Teller gives each order a random ID, and sends it to the ledger after random timeouts until it has a receipt.
type Teller struct {
	env    sim.Env
	ledger sim.NodeID
	taken  map[Order]bool
	open   map[uint64]bool
}

func (t *Teller) Start(env sim.Env) {
	t.env, t.taken, t.open = env, make(map[Order]bool), make(map[uint64]bool)
}

func (t *Teller) Receive(_ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case Order:
		if t.taken[m] {
			return
		}
		t.taken[m] = true
		id := t.env.Rand("request id").N(1 << 63)
		t.open[id] = true
		t.send(Deposit{id, m})
	case Receipt:
		delete(t.open, m.ID)
	}
}

func (t *Teller) send(d Deposit) {
	if !t.open[d.ID] {
		return
	}
	t.env.Send(t.ledger, d)
	timeout := t.env.Rand("retry timeout").Between(50*time.Millisecond, 100*time.Millisecond)
	t.env.After(timeout, func() { t.send(d) })
}

// A Ledger books deposits. Its bug is that it remembers only the last ID, so it books a deposit again that is repeated
// after another one. That needs two different IDs. FIXED=1 corrects it.
type Ledger struct {
	env    sim.Env
	seen   []uint64
	booked map[Order]bool
}

func (l *Ledger) Start(env sim.Env) { l.env, l.booked = env, make(map[Order]bool) }

func (l *Ledger) Receive(from sim.NodeID, m sim.Message) {
	d := m.(Deposit)
	if !slices.Contains(l.seen, d.ID) {
		l.env.Always("a deposit is booked once", !l.booked[d.Order])
		l.booked[d.Order] = true
		if os.Getenv("FIXED") == "" {
			l.seen = nil
		}
		l.seen = append(l.seen, d.ID)
	}
	l.env.Send(from, Receipt{d.ID})
}

func deposits(w *sim.World) scenarios.Setup {
	ledger := w.AddNode("ledger", func() sim.Node { return &Ledger{} })
	teller := w.AddNode("teller", func() sim.Node { return &Teller{ledger: ledger} })
	customer := func(c *scenarios.Client) {
		c.Each(func(i int) { c.Send(teller, Order{i}) })
	}
	return scenarios.Setup{
		Workload: scenarios.Workload{Clients: 1, Operations: 10, Client: customer},
		Faults:   "network",
		Span:     2 * time.Second,
	}
}
