package saga

import (
	"fmt"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/protocols/outbox"
)

// Commands and replies are texts in a fixed format. This file has the words in which people read them.

// caption describes the messages of the broker that carry a command or a reply.
func caption(v any, _ sketch.Names) string {
	switch m := v.(type) {
	case *outbox.Publish:
		return describeBody(m.Message)
	case *outbox.Deliver:
		return describeBody(m.Message)
	}
	return ""
}

func describeBody(m outbox.Message) string {
	if c, err := parseCommand(m.Body); err == nil {
		return m.Topic + ": " + c.request(m.Topic)
	}
	if r, err := parseReply(m.Body); err == nil {
		return r.sentence()
	}
	return ""
}

// request returns what a command asks a service to do: "hold $1 for order 1.2".
func (c Command) request(service string) string {
	switch c.Action {
	case Do:
		return fmt.Sprintf("hold %s for order %s", quantity(service, c.From, c.Amount), c.Saga)
	case Undo:
		return "compensate order " + c.Saga
	default:
		return "confirm order " + c.Saga
	}
}

// sentence returns a text such as "payment has compensated order 1.2".
func (r Reply) sentence() string {
	switch {
	case r.Action == Do && r.OK:
		return fmt.Sprintf("%s has done its step of order %s", r.Service, r.Saga)
	case r.Action == Do:
		return fmt.Sprintf("%s refuses its step of order %s", r.Service, r.Saga)
	case r.Action == Undo && r.OK:
		return fmt.Sprintf("%s has compensated order %s", r.Service, r.Saga)
	case r.Action == Undo:
		return fmt.Sprintf("%s can't compensate order %s", r.Service, r.Saga)
	case r.OK:
		return fmt.Sprintf("%s has confirmed order %s", r.Service, r.Saga)
	default:
		return fmt.Sprintf("%s can't confirm order %s", r.Service, r.Saga)
	}
}

// payment is the service whose accounts are the money of customers. Those of the others count things.
const payment = "payment"

// quantity returns an amount in an account of a service: "$5" or "2 lamps".
func quantity(service, account string, amount int64) string {
	switch {
	case service != payment:
		return prose.Count(amount, account)
	case amount < 0:
		return fmt.Sprintf("-$%d", -amount)
	default:
		return fmt.Sprintf("$%d", amount)
	}
}

// customer returns what a buyer or a seller is called.
func customer(account string) string { return "customer " + account }
