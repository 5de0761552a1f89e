// Package tickets_test tests a system that is not a store: a server that hands out numbers. It
// has clients and a check of its own.
package tickets_test

import (
	"encoding/binary"
	"fmt"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
	"seedbed.example/storage"
)

// Next asks for the next ticket. The answer is a uint64.
type Next struct{}

func (Next) String() string { return "next ticket" }

// Tickets is a server that keeps the last ticket on its disk.
type Tickets struct {
	env  sim.Env
	last uint64
}

func (s *Tickets) Start(env sim.Env) {
	s.env, s.last = env, 0
	if file, err := env.Disk().Open("last"); err == nil {
		data, err := storage.ReadAll(file)
		if err != nil {
			env.Halt(err)
		}
		s.last = binary.BigEndian.Uint64(data)
	}
}

func (s *Tickets) Receive(from sim.NodeID, _ sim.Message) {
	s.last++
	if _, err := storage.ReplaceFile(s.env.Disk(), "last", binary.BigEndian.AppendUint64(nil, s.last)); err != nil {
		s.env.Halt(err)
	}
	s.env.Send(from, s.last)
}

func TestTickets(t *testing.T) { simtest.Run(t, simtest.Seeds(1000), ticketWorld) }

func ticketWorld(w *sim.World) scenarios.Setup {
	server := w.AddNode("server", func() sim.Node { return &Tickets{} })
	return scenarios.Setup{
		Workload: scenarios.Workload{Client: func(c *scenarios.Client) {
			c.Each(func(int) { // for each of its operations, at random times in the fault phase
				op := c.Invoke(Next{})
				if ticket, err := c.Call(server, Next{}, 50*time.Millisecond); err != nil {
					op.Unknown()
				} else {
					op.OK(ticket)
				}
			})
		}},
		Check: func() (checkers.Verdict, []checkers.Violation) {
			first := make(map[any]history.Operation) // by ticket
			for _, op := range w.History().Operations() {
				if op.Outcome != history.OK {
					continue
				}
				if other, twice := first[op.Output]; twice {
					return checkers.Violated, []checkers.Violation{{
						Checker: "tickets", Message: fmt.Sprintf("clients %d and %d both got ticket %v", other.Client, op.Client, op.Output),
						Counterexample: &checkers.Counterexample{Operations: []history.Operation{other, op}, Unexplained: op},
					}}
				}
				first[op.Output] = op
			}
			w.Examined("tickets were compared with the others", len(first))
			return checkers.Holds, nil
		},
		Faults: "crash",
	}
}
