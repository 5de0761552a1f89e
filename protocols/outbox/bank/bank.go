// Package bank implements services that transfer money to each other through
// transactional outboxes. The sending bank debits a transfer at once, and the
// receiving bank credits it when it gets the message.
package bank

import (
	"fmt"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/outbox"
	"seedbed.example/sim"
)

// A Bank is a service with one account.
type Bank struct {
	*outbox.Endpoint
	Books   Books
	env     sim.Env
	options outbox.Options
}

// New returns a bank that starts with this amount.
func New(amount int64, o outbox.Options) *Bank {
	return &Bank{options: o, Books: newBooks(amount)}
}

// Topic returns the topic of the messages to a bank.
func Topic(bank sim.NodeID) string { return fmt.Sprintf("node %v", bank) }

// Start implements [sim.Node].
func (b *Bank) Start(env sim.Env) {
	narrate.Attach(env, b.sketch)
	narrate.CaptionWith(env, caption)
	b.env = env
	b.Endpoint = outbox.Open(env, &b.Books, b.credit, b.options)
}

// Receive implements [sim.Node].
func (b *Bank) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *Transfer:
		b.env.Send(from, &Transferred{m.ID, b.transfer(m)})
	case *Read:
		b.env.Send(from, &Balance{b.Books.Amount})
	default:
		b.Endpoint.Receive(from, m)
	}
}

// transfer debits a transfer, at most once, and reports whether it was debited.
// A refusal is final too: a delayed duplicate of the request must not move the
// money later.
func (b *Bank) transfer(m *Transfer) bool {
	if _, done := b.Books.Debited[m.ID]; done {
		return true
	}
	if _, refused := b.Books.Refused[m.ID]; refused {
		return false
	}
	if m.Amount > b.Books.Amount {
		b.env.Log("refuses transfer %s of $%d: the balance is $%d", m.ID, m.Amount, b.Books.Amount)
		b.Commit(outbox.Transaction{Change: changeText(refuse, m.ID, m.Amount)})
		return false
	}
	b.env.Log("debits $%d for transfer %s", m.Amount, m.ID)
	b.Commit(outbox.Transaction{
		Change:   changeText(debit, m.ID, m.Amount),
		Messages: []outbox.Draft{{Topic: Topic(m.To), Body: changeText(credit, m.ID, m.Amount)}},
	})
	return true
}

// credit returns the transaction for a message from another bank.
func (b *Bank) credit(m outbox.Message) outbox.Transaction {
	_, e, _ := parseChange(m.Body) // Apply reports the error
	b.env.Log("credits $%d for transfer %s", e.Amount, e.ID)
	return outbox.Transaction{Change: m.Body}
}
