package delivery

import (
	"time"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/backoff"
	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/internal/stable"
	"seedbed.example/sim"
)

// A producer sends the records of its source to the broker. The position of a record in the
// source is its sequence number.
type producer struct {
	*sim.Process
	options Options
	source  *Source
	topic   string
	id      uint64

	sent   int // the records before this position were sent
	stored int // and those before this one need not be sent again
	saved  int // stored, as it is on disk
}

// Producer returns the program of a producer that writes to a topic.
func Producer(o Options, topic string, source *Source) func(p *sim.Process) {
	o = o.withDefaults()
	if o.Guarantee == AtLeastOnce {
		o.Window = 1 // without sequence numbers, a record that is sent again may come after later ones
	}
	return func(process *sim.Process) {
		p := &producer{Process: process, options: o, source: source, topic: topic, id: o.Rules.ProducerID(process)}
		narrate.Attach(process, p.sketch)
		p.stored = p.start()
		p.sent = p.stored
		p.noteStart()
		p.run()
	}
}

// start returns the position at which a producer starts.
func (p *producer) start() int {
	switch p.options.Guarantee {
	case AtMostOnce:
		return len(p.source.records) // what was written before may have been sent
	case AtLeastOnce:
		stable.Load(p.Process, positionFile, func(r *encoding.Reader) { p.saved = int(r.Uvarint()) })
		return p.saved
	default:
		return 0 // the first answer says what the broker has
	}
}

func (p *producer) run() {
	waits := backoff.New(p.Rand("send again"), 20*time.Millisecond, 500*time.Millisecond)
	again := time.Duration(0) // when to send again what was not stored, if anything was sent
	for {
		p.send()
		if again == 0 && p.sent > p.stored {
			again = p.Elapsed() + waits.Next()
		}
		_, m, err := p.Receive(p.options.Pause)
		switch {
		case err == nil && int(m.(*Stored).Sequence) > p.stored:
			stored := int(m.(*Stored).Sequence)
			p.noteStored(stored)
			p.stored = stored
			p.sent = max(p.sent, p.stored)
			p.save()
			waits.Reset()
			again = 0
		case again > 0 && p.Elapsed() >= again:
			p.sent, again = p.stored, 0
		}
	}
}

// send sends new records.
func (p *producer) send() {
	for p.sent < len(p.source.records) && p.sent < p.stored+p.options.Window {
		r := p.source.records[p.sent]
		p.sent++
		p.Send(p.options.Broker, &Produce{Producer: p.id, Sequence: uint64(p.sent), Topic: p.topic, Record: r})
		if p.options.Guarantee == AtMostOnce {
			p.stored = p.sent
		}
	}
}

const positionFile = "position"

// save stores the position of the producer on disk now and then. It doesn't have to be the newest
// one: the records after it are sent again.
func (p *producer) save() {
	const often = 8
	if p.options.Guarantee != AtLeastOnce || p.stored < p.saved+often {
		return
	}
	stable.Save(p.Process, positionFile, encoding.AppendUvarint(nil, uint64(p.stored)))
	p.saved = p.stored
}
