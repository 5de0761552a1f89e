// Package saga is a lesson: a shop that charges a customer and reserves an item, or does neither, though two services do the work.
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
	var open []Order // accepted, and perhaps not carried out
	load(s.Process, &open)
	for {
		for len(open) > 0 {
			s.carryOut(open[0])
			open = open[1:]
			save(s.Process, open)
		}
		customer, order, err := s.Process.Receive(sim.MaxTime)
		if err != nil {
			return
		}
		open = append(open, order.(Order))
		save(s.Process, open)
		s.Process.Send(customer, accepted{})
	}
}

// carryOut charges the customer and reserves the item, or does neither. After a crash it may begin again, with the same requests.
func (s *Shop) carryOut(o Order) {
	if !s.ask(s.Payment, charge{o.ID, o.Price}) {
		return
	}
	if !s.ask(s.Stock, reserve{o.ID, o.Item}) {
		s.ask(s.Payment, refund{o.ID})
	}
}

// ask repeats a request until the service answers it, and reports whether it has done it.
func (s *Shop) ask(service sim.NodeID, request sim.Message) bool {
	for {
		if answer, err := s.Process.Call(service, request, 50*time.Millisecond); err == nil {
			return answer == done
		}
	}
}
