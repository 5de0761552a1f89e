package saga

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/sketch"
	"seedbed.example/protocols/outbox"
	"seedbed.example/sim"
)

// A Participant is a service that executes and compensates one step of each
// saga.
type Participant struct {
	*outbox.Endpoint
	Ledger  *Ledger
	env     sim.Env
	name    string
	rules   *Rules
	options outbox.Options
}

// NewParticipant returns a service. The name is one of [Services], and accounts
// are its initial accounts.
func NewParticipant(name string, accounts map[string]int64, rules *Rules, o outbox.Options) *Participant {
	return &Participant{name: name, Ledger: NewLedger(accounts), rules: rules, options: o}
}

// Start implements [sim.Node].
func (s *Participant) Start(env sim.Env) {
	sketch.Attach(env, s.sketch)
	s.env = env
	s.Endpoint = outbox.Open(env, s.Ledger, s.effect, s.options)
}

// Receive implements [sim.Node].
func (s *Participant) Receive(from sim.NodeID, m sim.Message) {
	s.Endpoint.Receive(from, m)
	account := s.Ledger.Overdrawn()
	if account != "" {
		s.env.Log("account %s has the balance %d", account, s.Ledger.Accounts[account])
	}
	s.env.Always("nothing is overdrawn", account == "")
}

// effect returns the transaction for a command, with the reply.
func (s *Participant) effect(m outbox.Message) outbox.Transaction {
	c, err := parseCommand(m.Body)
	if err != nil {
		s.env.Halt(fmt.Errorf("message %v: %w", m, err))
	}
	stage := s.Ledger.stage(c.Saga)
	s.env.Sometimes("a compensation arrived before its transaction", c.Action == Do && stage == undone)
	s.env.Sometimes("a compensation was repeated", c.Action == Undo && stage == undone)
	change, ok := s.Ledger.decide(c, s.rules)
	reply := Reply{s.name, c.Action, c.Saga, ok}
	if !friend.DiscardsLog(s.env) {
		s.env.Log("%v", outcome{s, c, change, ok})
	}
	if change != "" {
		change += " " + c.String()
	}
	return outbox.Transaction{
		Change:   change,
		Messages: []outbox.Draft{{Topic: replyTopic(m.Source), Body: reply.String()}},
	}
}

// An outcome describes the outcome of a command for the log.
type outcome struct {
	service *Participant
	command Command
	change  string // as [Ledger.decide] returns it
	ok      bool
}

// String returns a text such as "executes T2 of order 1.2: holds 10 from b for
// a".
func (o outcome) String() string {
	c := o.command
	step := fmt.Sprintf("T%d of order %s", 1+slices.Index(Services(), o.service.name), c.Saga)
	switch o.change {
	case hold:
		return fmt.Sprintf("executes %s: holds %d from %s for %s", step, c.Amount, c.From, c.To)
	case move:
		return fmt.Sprintf("executes %s: moves %d from %s to %s", step, c.Amount, c.From, c.To)
	case refuse:
		return fmt.Sprintf("refuses %s: needs %d from %s, which has %d", step, c.Amount, c.From, o.service.Ledger.Accounts[c.From])
	case settle:
		return "confirms " + step
	case release:
		e := o.service.Ledger.Sagas[c.Saga]
		return fmt.Sprintf("compensates %s: returns %d to %s", step, e.Amount, e.From)
	case tombstone:
		return "leaves a tombstone for " + step
	}
	switch {
	case o.service.Ledger.stage(c.Saga) == undone && c.Action == Do:
		return fmt.Sprintf("refuses %s, because it was compensated before", step)
	case !o.ok:
		return fmt.Sprintf("refuses to %s %s", c.Action, step)
	case c.Action == Undo:
		return "has nothing to compensate for " + step
	default:
		return fmt.Sprintf("has already executed %q for %s", c.Action, step)
	}
}

// replyTopic returns the topic of the replies to an orchestrator.
func replyTopic(orchestrator sim.NodeID) string { return "node " + orchestrator.String() }

// Bindings returns the bindings for a broker. The services must have the order
// of [Services].
func Bindings(services, orchestrators []sim.NodeID) (all []outbox.Binding) {
	for i, name := range Services() {
		all = append(all, outbox.Binding{Topic: name, Consumer: services[i]})
	}
	for _, id := range orchestrators {
		all = append(all, outbox.Binding{Topic: replyTopic(id), Consumer: id})
	}
	return all
}

// Status returns a one-line summary of the service's state: its accounts.
func (s *Participant) Status() string {
	var accounts []string
	for _, name := range slices.Sorted(maps.Keys(s.Ledger.Accounts)) {
		accounts = append(accounts, fmt.Sprintf("%s %d", name, s.Ledger.Accounts[name]))
	}
	return strings.Join(accounts, ", ")
}
