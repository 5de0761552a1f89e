package delivery

import (
	"cmp"
	"fmt"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/sketch"
)

// sketch shows the partition of the last record, how far the first group has come in it, and the record's producer.
func (b *Broker) sketch(s *sketch.Sketch) {
	latest := cmp.Or(b.latest, &Produce{})
	s.Role(fmt.Sprint("partition ", latest.Partition))
	b.sketchPartition(s, "records", latest.Topic, latest.Partition)
	first := &group{offsets: make([]int, b.options.Partitions)}
	if len(b.groups) > 0 {
		first = b.groups[0]
	}
	if b.options.Guarantee == EffectivelyOnce {
		b.sketchPartition(s, "results", first.name, latest.Partition)
	}
	offset := 0
	if latest.Partition < len(first.offsets) {
		offset = first.offsets[latest.Partition]
	}
	s.Field("committed offset", "%d", offset)
	if b.latest == nil {
		s.Field("producer ID", sketch.None)
		s.Field("its last number", sketch.None)
	} else {
		s.Field("producer ID", "%s", describeID(latest.Producer))
		s.Field("its last number", "%d", latest.Sequence)
	}
	s.Legend(sketch.Cell{Text: "1.2"}, "record 2 of client 1")
	s.Legend(sketch.Cell{Text: "1.2", Look: sketch.Open}, "not on disk yet")
}

// sketchPartition adds the last records of a partition. Unlike [Broker.partition], it creates none.
func (b *Broker) sketchPartition(s *sketch.Sketch, label, topic string, number int) {
	const most = 4
	p := &partition{}
	for _, other := range b.partitions {
		if other.topic == topic && other.number == number {
			p = other
		}
	}
	var cells []sketch.Cell
	for i := max(0, len(p.records)-most); i < len(p.records); i++ {
		text := p.records[i]
		cell := sketch.Cell{Text: text[:min(len(text), 5)], Title: fmt.Sprintf("record %s at offset %d", text, i)}
		if i >= p.durable {
			cell.Look = sketch.Open
		}
		cells = append(cells, cell)
	}
	if len(cells) == 0 {
		cells = []sketch.Cell{{Look: sketch.Empty, Title: "no record"}}
	}
	s.Row(label, cells...)
}

// sketch shows the producer's ID, and how far it has come in its source.
func (p *producer) sketch(s *sketch.Sketch) {
	s.Field("producer ID", "%s", describeID(p.id))
	s.Field("in its source", "%s", prose.Count(len(p.source.records), "record"))
	s.Field("sent", "%s", describeUpTo(p.sent))
	s.Field("taken as stored", "%s", describeUpTo(p.stored))
}

func describeUpTo(number int) string {
	if number == 0 {
		return sketch.None
	}
	return fmt.Sprint("up to ", number)
}

// sketch shows how far the consumer has come with its last batch.
func (c *consumer) sketch(s *sketch.Sketch) {
	s.Role("owner of " + partitionList(c.partitions).String())
	var received, processed []string
	if c.batch != nil {
		received = c.batch.Records
	}
	if c.processed {
		processed = received
	}
	s.List("last batch", received)
	s.List("processed", processed)
	s.Field("its commit", "%s", cmp.Or(c.committed, sketch.None))
}
