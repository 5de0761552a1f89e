package delivery

import (
	"fmt"
	"strconv"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/sim"
)

// The notes say in recorded runs what a server has decided. Each follows the server's name.

// describeID returns the ID of a producer, or of a long one its remainder by a prime. The last digits would not do: IDs
// that are made from the time can all end in the same ones.
func describeID(id uint64) string {
	const prime = 99_991
	return strconv.FormatUint(id%prime, 10)
}

// noteStored is called before the broker stores a record. Last is the last number that it has of that producer.
func (b *Broker) noteStored(m *Produce, last uint64) {
	if narrate.DiscardsLog(b.env) {
		return
	}
	stores := fmt.Sprintf("stores record %s as number %d of producer ID %s", m.Text, m.Sequence, describeID(m.Producer))
	if m.Sequence > last+1 {
		b.env.Log("%s, without having number %d", stores, last+1)
		return
	}
	b.env.Log("%s", stores)
}

func (b *Broker) noteNotStored(m *Produce, last uint64) {
	switch {
	case narrate.DiscardsLog(b.env):
	case m.Sequence <= last:
		b.env.Log("ignores record %s as a duplicate: it is number %d, and producer ID %s has reached %d",
			m.Text, m.Sequence, describeID(m.Producer), last)
	default:
		b.env.Log("refuses record %s, which is number %d: it waits for number %d", m.Text, m.Sequence, last+1)
	}
}

func (b *Broker) noteGeneration(g *group) {
	if narrate.DiscardsLog(b.env) {
		return
	}
	for _, m := range g.members {
		b.env.Log("gives %s %v in generation %d of %s",
			narrate.Name(b.env, m.id), partitionList(g.owned(m)), g.generation, g.name)
	}
}

func (b *Broker) noteFenced(from sim.NodeID, m *Commit) {
	if !narrate.DiscardsLog(b.env) {
		b.env.Log("refuses the commit of %s: generation %d is over", narrate.Name(b.env, from), m.Generation)
	}
}

func (b *Broker) noteCommit(from sim.NodeID, m *Commit, g *group) {
	if narrate.DiscardsLog(b.env) {
		return
	}
	text := fmt.Sprintf("stores offset %d of partition %d for %s", m.Offset, m.Partition, narrate.Name(b.env, from))
	if len(m.Results) > 0 {
		text += ", with the results of " + describeRecords(m.Results)
	}
	if m.Generation != g.generation {
		text += fmt.Sprintf(", whose generation %d is over", m.Generation)
	}
	b.env.Log("%s", text)
}

func (p *producer) noteStart() {
	if !narrate.DiscardsLog(p.Process) {
		p.Log("starts with producer ID %s, at record number %d", describeID(p.id), p.stored+1)
	}
}

// noteStored is called when the broker has acknowledged more records, up to the number stored.
func (p *producer) noteStored(stored int) {
	if narrate.DiscardsLog(p.Process) {
		return
	}
	var texts []string
	for _, r := range p.source.records[p.stored:stored] {
		texts = append(texts, r.Text)
	}
	p.Log("takes %s to be stored", describeRecords(texts))
}

// noteOrder says in which order a consumer processes a batch and commits its offset.
func (c *consumer) noteOrder(b *Batch) {
	switch {
	case narrate.DiscardsLog(c.Process):
	case c.options.Guarantee == EffectivelyOnce:
		c.Log("commits the offset together with the results of %s", describeRecords(b.Records))
	case c.options.Guarantee == AtLeastOnce && c.options.Rules.EffectFirst:
		c.Log("commits the offset only after it has processed %s", describeRecords(b.Records))
	default:
		c.Log("commits the offset before it processes %s", describeRecords(b.Records))
	}
}

func (c *consumer) noteEffect(record string) {
	if !narrate.DiscardsLog(c.Process) {
		c.Log("processes record %s", record)
	}
}
