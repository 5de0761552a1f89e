package runner

import (
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// This file has what the runner does for [faults.ClientDeath].

// withDeath lets a client die in some runs. The clients of a ready workload hold nothing between their requests.
func (pl *planning) withDeath(plan faults.Plan, clients []string) faults.Plan {
	const oneIn = 12
	if len(clients) < 2 || pl.sparesClients || pl.setup.readyMade() || !pl.searchesClients() {
		return plan
	}
	draw := choice.NewStream(pl.source, "plan", "client death")
	if draw.N(oneIn) < oneIn-1 {
		return plan
	}

	// It dies early enough for the others to need what it holds. Real code takes several messages to connect and log in.
	operations, messages := uint64(max(pl.setup.Workload.Operations/len(clients)/2, 1)), uint64(3)
	if ability.Any(pl.world, ability.Connect) {
		messages = 8
	}
	death := faults.ClientDeath{
		Client:    clients[draw.N(uint64(len(clients)))],
		Operation: 1 + int(draw.N(operations)),
		Message:   1 + int(min(draw.N(messages), draw.N(messages))),
	}
	return append(pl.allowance().Limit(faults.Plan{{Fault: death}}), plan...)
}

// work is what one client is doing with the operations of the workload.
type work struct {
	busy      bool // it has begun a series of them, and not finished it
	operation int  // from 1, while it carries one out; otherwise 0
}

// Operation implements [faults.Workload].
func (l *clients) Operation(client sim.NodeID) int {
	i := slices.Index(l.ids, client)
	if i < 0 {
		return 0
	}
	return l.work[i].operation
}

// OthersAtWork implements [faults.Workload].
func (l *clients) OthersAtWork(client sim.NodeID) bool {
	for i, id := range l.ids {
		if id != client && l.work[i].busy {
			return true
		}
	}
	return false
}

// beginWork is called when the client begins a series of operations, and endWork when it has finished that.
func (c *Client) beginWork() { c.workload.work[c.Number-1] = work{busy: true} }

func (c *Client) endWork() {
	c.workload.work[c.Number-1] = work{}
	if c.workload.run.injector.ReviveIfAlone() {
		c.Progressed()
	}
}

// mayMissClient reports whether the others may be stuck only because the test lets them wait for a dead client in their
// operations, as consumers wait for a producer.
func (s *series) mayMissClient(r *Result) bool {
	if r.run == nil || !r.run.choosesFaults() || r.run.injector.DeadClient().Client == 0 || s.deathUpheld {
		return false
	}
	isStuck := r.Verdict == checkers.Violated && checkname.Is(r.Violations[0].Checker, checkname.Liveness)
	return isStuck || r.Verdict == checkers.Unknown
}

// controlDeath lets the client die before any server has heard of its operation. If the others then finish, it is the half of
// an operation that stops them. Otherwise they need the client itself, and the run is made without its death.
func (s *series) controlDeath(stuck *Result) (*Result, error) {
	control := stuck.attempt
	control.config = stuck.Config
	control = control.unread()
	control.config.Plan = slices.Clone(stuck.Plan)
	for i, e := range control.config.Plan {
		death, ok := e.Fault.(faults.ClientDeath)
		if ok {
			death.Operation, death.Message, death.Lost = stuck.run.injector.DeadClient().Operation, 1, true
			control.config.Plan[i].Fault = death
		}
	}
	result, err := s.aside(control, untilWaited)
	if err != nil {
		return nil, err
	}
	if result.Verdict == checkers.Holds && stuck.Verdict == checkers.Violated {
		s.deathUpheld = true
		return stuck, nil
	}
	s.start.sparesClients = true
	return s.begin()
}
