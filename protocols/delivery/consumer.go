package delivery

import (
	"time"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/sim"
)

// A consumer is a member of a group.
type consumer struct {
	*sim.Process
	options    Options
	group      string
	generation uint64 // of the group, 0 before it has joined

	// For the picture of the cluster.
	partitions []int
	batch      *Batch // the last one
	processed  bool   // its records have taken effect
	committed  string // what has become of its commit
}

// Consumer returns the program of a consumer. The consumers of a group share the partitions of a
// topic, and each group gets all records.
func Consumer(o Options, group, topic string) func(p *sim.Process) {
	o = o.withDefaults()
	return func(p *sim.Process) {
		c := &consumer{Process: p, options: o, group: group}
		narrate.Attach(p, c.sketch)
		for {
			switch m := c.ask(&Poll{group, topic, c.generation}).(type) {
			case *Rebalanced:
				c.generation = m.Generation
				c.publishRole(m.Partitions)
			case *Batch:
				c.process(m)
			}
		}
	}
}

// publishRole publishes which partitions the consumer has in its generation.
func (c *consumer) publishRole(partitions []int) {
	c.partitions = partitions
	if len(partitions) == 0 {
		c.Role("")
		return
	}
	c.Role("owner of %v in generation %d", partitionList(partitions), c.generation)
}

// process processes records. Between the effects of the records and the commit of their offset
// there can be a crash, or a rebalance. Their order decides what happens then, unless both are
// one step.
func (c *consumer) process(b *Batch) {
	c.batch, c.processed, c.committed = b, false, "not yet"
	c.noteOrder(b)
	switch {
	case c.options.Guarantee == EffectivelyOnce:
		c.commit(b, b.Records) // the result of a record is the record itself
	case c.options.Guarantee == AtLeastOnce && c.options.Rules.EffectFirst:
		c.effects(b)
		c.Point(halfway)
		c.commit(b, nil)
	case c.commit(b, nil):
		c.Point(halfway)
		c.effects(b)
	}
}

func (c *consumer) effects(b *Batch) {
	for _, text := range b.Records {
		c.noteEffect(text)
		c.options.Effect(c.ID(), text)
	}
	c.processed = true
}

// commit commits the offset after a batch, and reports whether it could.
func (c *consumer) commit(b *Batch, results []string) bool {
	c.committed = "sent"
	_, ok := c.ask(&Commit{c.group, c.generation, b.Partition, b.Offset + len(b.Records), results}).(*Committed)
	if !ok {
		c.committed = "refused"
		c.Log("can't commit %v: its partitions may belong to others now", b)
		return false
	}
	c.committed = "stored"
	c.processed = c.processed || len(results) > 0
	return true
}

// ask repeats a request until the broker answers. It waits longer each time, in case the broker
// is slow, but not so long that the group excludes the consumer.
func (c *consumer) ask(m sim.Message) sim.Message {
	for wait := 20 * time.Millisecond; ; wait = min(2*wait, c.options.Session/3) {
		if answer, err := c.Call(c.options.Broker, m, wait); err == nil {
			return answer
		}
	}
}
