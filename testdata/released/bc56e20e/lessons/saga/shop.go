package saga

import (
	"time"

	"seedbed.example/sim"
)

// A Shop is a server that accepts orders and carries them out.
type Shop struct {
	Process        *sim.Process
	Payment, Stock sim.NodeID
}

// Run is called when the shop starts, and again after each crash.
func (s *Shop) Run() {
	var orders []Order
	load(s.Process, &orders)
	for {
		customer, order, err := s.Process.Receive(sim.MaxTime)
		if err != nil {
			return
		}
		orders = append(orders, order.(Order))
		save(s.Process, orders)
		s.Process.Send(customer, accepted{})
		s.carryOut(order.(Order))
	}
}

// carryOut charges the customer and reserves the item. If something fails, it refunds the customer.
func (s *Shop) carryOut(o Order) {
	if s.ask(s.Payment, charge{o.ID, o.Price}) && s.ask(s.Stock, reserve{o.ID, o.Item}) {
		return
	}
	s.ask(s.Payment, refund{o.ID})
}

// ask sends a request to a service, and reports whether the service has done it.
func (s *Shop) ask(service sim.NodeID, request sim.Message) bool {
	answer, err := s.Process.Call(service, request, 50*time.Millisecond)
	return err == nil && answer == done
}
