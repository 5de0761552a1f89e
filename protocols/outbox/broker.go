package outbox

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/backoff"
	"seedbed.example/protocols/internal/stable"
	"seedbed.example/sim"
)

// A Binding makes a consumer receive all messages of a topic.
type Binding struct {
	Topic    string
	Consumer sim.NodeID
}

// BrokerOptions configures a broker. Zero fields mean the defaults.
type BrokerOptions struct {
	Bindings   []Binding
	Prefetch   int           // maximum number of unacknowledged deliveries to a consumer; default 4
	Redelivery time.Duration // minimum delay before a message is delivered again; default 30 ms
	Compacts   int           // minimum number of log records before the log is compacted; default 64
}

// A Broker stores messages on disk until all their consumers have acknowledged
// them. It delivers each message at least once, and does not recognize a
// message that is published twice.
type Broker struct {
	options BrokerOptions
	env     sim.Env
	log     *stable.Log
	queues  []*queue
	next    uint64 // number of the next message
}

// A queue has the messages that one consumer has not acknowledged.
type queue struct {
	consumer sim.NodeID
	pending  []pending // in order
	timer    sim.Timer
	waits    *backoff.Backoff
	wait     time.Duration // until the next redelivery; 0 if the timer is not set
}

type pending struct {
	number  uint64
	message Message
	sent    time.Duration // when it was last delivered, by the monotonic clock
	tries   int           // since the broker started
}

// A brokerRecord is a record of a broker's log.
type brokerRecord struct {
	Next     uint64     `json:"next,omitempty"`     // the number of the next message
	Number   uint64     `json:"number,omitempty"`   // of Message
	Message  *Message   `json:"message,omitempty"`  // that was published
	To       sim.NodeID `json:"to,omitempty"`       // its consumer; 0 for all consumers that are bound to the topic
	Consumer sim.NodeID `json:"consumer,omitempty"` // that has acknowledged
	Done     uint64     `json:"done,omitempty"`     // the message with this number
}

// NewBroker returns a broker.
func NewBroker(o BrokerOptions) *Broker {
	o.Prefetch = cmp.Or(o.Prefetch, 4)
	o.Redelivery = cmp.Or(o.Redelivery, 30*time.Millisecond)
	o.Compacts = cmp.Or(o.Compacts, 64)
	return &Broker{options: o, next: 1}
}

// Start implements [sim.Node].
func (b *Broker) Start(env sim.Env) {
	narrate.Attach(env, b.sketch)
	b.env = env
	for _, binding := range b.options.Bindings {
		if b.queue(binding.Consumer) == nil {
			b.addQueue(binding.Consumer)
		}
	}
	b.log = stable.Open(env, "broker", func(payload []byte) error {
		var r brokerRecord
		err := json.Unmarshal(payload, &r)
		if err == nil {
			b.apply(r)
		}
		return err
	})
	for _, q := range b.queues {
		b.deliver(q)
	}
}

func (b *Broker) addQueue(consumer sim.NodeID) {
	random := b.env.Rand("redelivery to " + consumer.String())
	q := &queue{consumer: consumer, waits: backoff.New(random, b.options.Redelivery, 20*b.options.Redelivery)}
	q.timer = b.env.NewTimer(func() { b.redeliver(q) })
	b.queues = append(b.queues, q)
}

func (b *Broker) queue(consumer sim.NodeID) *queue {
	for _, q := range b.queues {
		if q.consumer == consumer {
			return q
		}
	}
	return nil
}

// Receive implements [sim.Node].
func (b *Broker) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *Publish:
		b.publish(from, m)
	case *Acknowledge:
		b.acknowledged(from, m.Number)
	}
}

// publish stores a message on disk before it answers and delivers the message.
func (b *Broker) publish(from sim.NodeID, m *Publish) {
	r := brokerRecord{Number: b.next, Message: &m.Message}
	b.append(r)
	b.env.Point(messageWritten)
	b.log.Sync()
	b.env.Point(messageSynced)
	b.apply(r)
	b.env.Send(from, &Published{m.ID})
	for _, q := range b.queues {
		b.deliver(q)
	}
	b.compact()
}

// acknowledged removes a message from the consumer's queue. This need not be
// durable: after a crash the message is delivered again, and the consumer
// ignores it.
func (b *Broker) acknowledged(from sim.NodeID, number uint64) {
	q := b.queue(from)
	if q == nil || !q.remove(number) {
		return
	}
	b.append(brokerRecord{Consumer: from, Done: number})
	q.waits.Reset()
	b.deliver(q)
	b.compact()
}

// apply applies a record to the data in memory.
func (b *Broker) apply(r brokerRecord) {
	if r.Message != nil {
		for _, binding := range b.options.Bindings {
			if binding.Topic == r.Message.Topic && (r.To == 0 || r.To == binding.Consumer) {
				q := b.queue(binding.Consumer)
				q.pending = append(q.pending, pending{number: r.Number, message: *r.Message})
			}
		}
	}
	b.next = max(b.next, r.Next, r.Number+1)
	if q := b.queue(r.Consumer); q != nil {
		q.remove(r.Done)
	}
}

// remove removes the message with this number, and reports whether the queue had
// it. It moves the messages before it, which are few: consumers get messages in
// order. There can be many after it.
func (q *queue) remove(number uint64) bool {
	i, found := slices.BinarySearchFunc(q.pending, number, func(p pending, number uint64) int { return cmp.Compare(p.number, number) })
	if found {
		copy(q.pending[1:], q.pending[:i])
		q.pending = q.pending[1:]
	}
	return found
}

// window returns the messages that may be delivered now.
func (b *Broker) window(q *queue) []pending {
	return q.pending[:min(b.options.Prefetch, len(q.pending))]
}

// deliver sends the messages that are new in a queue's window.
func (b *Broker) deliver(q *queue) {
	window := b.window(q)
	for i := range window {
		if window[i].tries == 0 {
			b.send(q, &window[i])
			if b.env.Buggify(deliverTwice) {
				b.send(q, &window[i])
			}
		}
	}
	if len(window) > 0 && q.wait == 0 {
		b.scheduleRedelivery(q)
	}
}

// redeliver repeats deliveries that were not acknowledged in time.
func (b *Broker) redeliver(q *queue) {
	window := b.window(q)
	for i := range window {
		if b.env.Elapsed()-window[i].sent >= q.wait {
			b.env.Sometimes("a message was delivered three times", window[i].tries == 2)
			b.send(q, &window[i])
		}
	}
	if q.wait = 0; len(window) > 0 {
		b.scheduleRedelivery(q)
	}
}

func (b *Broker) send(q *queue, p *pending) {
	p.sent, p.tries = b.env.Elapsed(), p.tries+1
	b.env.Send(q.consumer, &Deliver{p.number, p.message})
}

func (b *Broker) scheduleRedelivery(q *queue) {
	q.wait = q.waits.Next()
	q.timer.Reset(q.wait)
}

// append writes a record without a sync.
func (b *Broker) append(r brokerRecord) {
	b.log.AppendJSON(r)
	b.log.Write()
}

// compact replaces a long log by one with the pending messages, if they are at
// most half of it. It stores the next number too, so that a delayed
// acknowledgement never matches a later message.
func (b *Broker) compact() {
	if b.log.Len() < 2*b.Pending() || b.log.Len() < b.options.Compacts && !b.env.Buggify(compactEarly) {
		return
	}
	b.log.Replace(func() {
		b.log.AppendJSON(brokerRecord{Next: b.next})
		for _, q := range b.queues {
			for i := range q.pending {
				b.log.AppendJSON(brokerRecord{Number: q.pending[i].number, Message: &q.pending[i].message, To: q.consumer})
			}
		}
	})
}

// Pending returns the number of unacknowledged messages. A message counts once
// for each of its consumers.
func (b *Broker) Pending() int {
	n := 0
	for _, q := range b.queues {
		n += len(q.pending)
	}
	return n
}

// State implements [sim.Stated].
func (b *Broker) State() sim.State {
	own := uint64(0)
	for _, q := range b.queues {
		own = own<<2 | uint64(min(len(q.pending), 3))
	}
	return sim.State{Own: own}
}
