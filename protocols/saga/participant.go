package saga

import (
	"fmt"

	"seedbed.example/internal/plugin/narrate"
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
	latest  string // the saga of the last command
}

// NewParticipant returns a service. The name is one of [Services], and accounts
// are its initial accounts.
func NewParticipant(name string, accounts map[string]int64, rules *Rules, o outbox.Options) *Participant {
	return &Participant{name: name, Ledger: newLedger(accounts), rules: rules, options: o}
}

// Start implements [sim.Node].
func (s *Participant) Start(env sim.Env) {
	narrate.Attach(env, s.sketch)
	narrate.CaptionWith(env, caption)
	s.env = env
	s.Endpoint = outbox.Open(env, s.Ledger, s.effect, s.options)
}

// Receive implements [sim.Node].
func (s *Participant) Receive(from sim.NodeID, m sim.Message) {
	s.Endpoint.Receive(from, m)
	account := s.Ledger.overdrawn()
	if account != "" {
		s.noteOverdraft(account)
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
	s.latest = c.Saga
	s.noteOutcome(c, change, ok)
	if change != "" {
		change += " " + c.String()
	}
	return outbox.Transaction{
		Change:   change,
		Messages: []outbox.Draft{{Topic: replyTopic(m.Source), Body: reply.String()}},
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
