package saga

import (
	"fmt"

	"seedbed.example/sim"
)

// Requests to the services. Each has the ID of an order.
type (
	charge struct { // to the payment service
		Order string
		Price int
	}
	refund  struct{ Order string }
	reserve struct{ Order, Item string } // to the stock service
	release struct{ Order string }
)

func (c charge) String() string  { return fmt.Sprintf("charge %d for order %s", c.Price, c.Order) }
func (r refund) String() string  { return "refund order " + r.Order }
func (r reserve) String() string { return fmt.Sprintf("reserve a %s for order %s", r.Item, r.Order) }
func (r release) String() string { return "release what is reserved for order " + r.Order }

// A result is the answer of a service.
type result string

const (
	done    result = "done"
	refused result = "refused" // there is not enough money, or no such item left
)

// A Service keeps money or items, and knows which orders have taken some.
//
// A repeated request has no further effect, and gets the same answer. A refund without a charge is done at once, and forgotten: it does not
// prevent a charge that arrives later. The same goes for releasing and reserving.
type Service struct {
	Left   map[string]int // how much there is of what
	Orders map[string]*Taken
	env    sim.Env
}

// Taken is what an order has taken from a service.
type Taken struct {
	What    string
	Amount  int
	Refused bool // there was not enough
	Undone  bool // it was given back
}

// Start is called when the service starts, and again after each crash.
func (s *Service) Start(env sim.Env) {
	s.env, s.Orders = env, make(map[string]*Taken)
	load(env, s)
}

// Receive is called for each request.
func (s *Service) Receive(from sim.NodeID, m sim.Message) {
	answer := done
	switch m := m.(type) {
	case charge:
		answer = s.take(m.Order, "money", m.Price)
	case reserve:
		answer = s.take(m.Order, m.Item, 1)
	case refund:
		s.giveBack(m.Order)
	case release:
		s.giveBack(m.Order)
	}
	s.env.Log("%v: %v", m, answer)
	s.env.Send(from, answer)
}

// Has reports whether an order has taken something, and has not given it back.
func (s *Service) Has(order string) bool {
	t := s.Orders[order]
	return t != nil && !t.Refused && !t.Undone
}

func (s *Service) take(order, what string, amount int) result {
	if s.Orders[order] == nil {
		t := &Taken{What: what, Amount: amount, Refused: s.Left[what] < amount}
		if !t.Refused {
			s.Left[what] -= amount
		}
		s.Orders[order] = t
		save(s.env, s)
	}
	if s.Orders[order].Refused {
		return refused
	}
	return done
}

func (s *Service) giveBack(order string) {
	if s.Has(order) {
		t := s.Orders[order]
		t.Undone = true
		s.Left[t.What] += t.Amount
		save(s.env, s)
	}
}
