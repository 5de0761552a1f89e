package delivery

import (
	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/internal/stable"
	"seedbed.example/sim"
)

// A Broker stores the records of topics, and how far groups of consumers have processed them. All
// of it is in one log on disk.
type Broker struct {
	options Options
	env     sim.Env
	log     *stable.Log
	buffer  []byte
	latest  *Produce // the last record that was stored, for the picture of the cluster

	partitions []*partition
	last       map[uint64]uint64 // the sequence number of each producer's last record
	groups     []*group

	answers []answer // that wait until the log is durable
	flush   sim.Timer
	flushes bool      // the timer is set
	expire  sim.Timer // looks for consumers that are silent
}

// A partition is an ordered log of records.
type partition struct {
	topic   string
	number  int
	records []string
	durable int // how many of them
}

type answer struct {
	to      sim.NodeID
	message sim.Message
}

// NewBroker returns a broker.
func NewBroker(o Options) *Broker { return &Broker{options: o.withDefaults()} }

// Start implements [sim.Node]. All consumers have to join their groups again.
func (b *Broker) Start(env sim.Env) {
	narrate.Attach(env, b.sketch)
	b.env, b.last = env, make(map[uint64]uint64)
	b.flush, b.expire = env.NewTimer(b.onFlush), env.NewTimer(b.onExpire)
	b.log = stable.Open(env, "log", func(entry []byte) error {
		m, err := decode(entry)
		if err == nil {
			b.apply(m)
		}
		return err
	})
	b.settle()
	b.expire.Reset(b.options.Session)
}

// Receive implements [sim.Node].
func (b *Broker) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *Produce:
		b.produce(from, m)
	case *Poll:
		b.poll(from, m)
	case *Commit:
		b.commit(from, m)
	}
}

// produce stores a record unless it is a duplicate, or an earlier one is missing.
func (b *Broker) produce(from sim.NodeID, m *Produce) {
	last := b.last[m.Producer]
	b.env.Sometimes("a record arrives again", m.Sequence <= last)
	b.env.Sometimes("a record arrives before an earlier one", m.Sequence > last+1)
	switch {
	case b.accepts(m.Sequence, last):
		b.noteStored(m, last)
		b.write(m)
	default:
		b.noteNotStored(m, last)
	}
	switch b.options.Guarantee {
	case EffectivelyOnce:
		b.answer(from, &Stored{b.last[m.Producer]})
	case AtLeastOnce:
		b.answer(from, &Stored{m.Sequence})
	}
}

// accepts reports whether to store a record of a producer, if last is the last that was stored.
func (b *Broker) accepts(sequence, last uint64) bool {
	switch b.options.Guarantee {
	case EffectivelyOnce:
		return b.options.Rules.Next(sequence, last)
	case AtLeastOnce:
		return true
	default:
		return sequence > last // those that are missing won't be sent again
	}
}

// write writes a message to the log, and applies it.
func (b *Broker) write(m sim.Message) {
	b.buffer = encode(b.buffer[:0], m)
	b.log.Append(b.buffer)
	b.apply(m)
	b.scheduleFlush()
}

func (b *Broker) scheduleFlush() {
	if !b.flushes {
		b.flushes = true
		b.flush.Reset(0)
	}
}

// apply applies a message of the log to the data in memory.
func (b *Broker) apply(m sim.Message) {
	switch m := m.(type) {
	case *Produce:
		p := b.partition(m.Topic, m.Partition)
		b.latest = m
		p.records = append(p.records, m.Text)
		b.last[m.Producer] = m.Sequence
	case *generation:
		g := b.group(m.group)
		if g == nil {
			g = &group{name: m.group, offsets: make([]int, b.options.Partitions)}
			for i := range b.options.Partitions {
				g.partitions = append(g.partitions, b.partition(m.topic, i))
			}
			b.groups = append(b.groups, g)
		}
		g.generation = m.number
	case *Commit:
		b.group(m.Group).offsets[m.Partition] = m.Offset
		if len(m.Results) > 0 {
			p := b.partition(m.Group, m.Partition)
			p.records = append(p.records, m.Results...)
		}
	}
}

// partition returns a partition of a topic, which may be new.
func (b *Broker) partition(topic string, number int) *partition {
	for _, p := range b.partitions {
		if p.number == number && p.topic == topic {
			return p
		}
	}
	p := &partition{topic: topic, number: number}
	b.partitions = append(b.partitions, p)
	return p
}

// answer sends an answer when all that was written before is durable.
func (b *Broker) answer(to sim.NodeID, m sim.Message) {
	b.answers = append(b.answers, answer{to, m})
	b.scheduleFlush()
}

// onFlush makes the log durable. All messages that have arrived during the last sync share one.
func (b *Broker) onFlush() {
	if b.log.Pending() {
		b.log.Write()
		b.env.Point(logWritten)
		if b.options.Rules.SyncFirst {
			b.log.Sync()
		}
		b.env.Point(logSynced)
	}
	b.settle()
	for _, g := range b.groups {
		for _, m := range g.members {
			b.serve(g, m)
		}
	}
	for _, a := range b.answers {
		b.env.Send(a.to, a.message)
	}
	b.answers, b.flushes = b.answers[:0], false
}

// settle lets consumers see all records.
func (b *Broker) settle() {
	for _, p := range b.partitions {
		p.durable = len(p.records)
	}
}

// Records returns the durable records of a partition.
func (b *Broker) Records(topic string, number int) []string {
	p := b.partition(topic, number)
	return p.records[:p.durable]
}

// State implements [sim.Stated].
func (b *Broker) State() sim.State {
	own := uint64(0)
	for _, g := range b.groups {
		left := 0
		for i, p := range g.partitions {
			left += len(p.records) - g.offsets[i]
		}
		own = own<<4 | uint64(min(len(g.members), 3))<<2 | uint64(min(left, 3))
	}
	return sim.State{Own: own}
}
