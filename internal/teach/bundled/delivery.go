package bundled

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled/cluster"
	"seedbed.example/protocols/delivery"
	"seedbed.example/sim"
)

var guarantees = []delivery.Guarantee{delivery.EffectivelyOnce, delivery.AtLeastOnce, delivery.AtMostOnce}

// Delivery returns the scenario of producers and consumers with a message broker in between.
func Delivery() *runner.Scenario {
	names := prose.Texts(guarantees)
	return cluster.General(&runner.Scenario{
		ID:       "delivery",
		Summary:  "a message broker with partitions, consumer groups and offsets: records take effect as often as promised, and in order",
		Checkers: []string{"effects", "invariants", "liveness"},
		Parameters: append(cluster.ClientParameters(runner.Nodes(5, 3, 13), 3, 60),
			runner.OneOf("guarantee", "how often a record takes effect", names...),
			runner.Size("partitions", "partitions of the topic", 3, 1, 20),
			runner.OneOf("tuning", "sizes of batches and timeouts: drawn for each run, or fixed", "swarm", "fixed"),
		),
		Mistakes: delivery.Mistakes().Mistakes(),
		Build:    buildDelivery,
	})
}

// The topic that producers write to, and the group that processes it.
const (
	orders  = "orders"
	billing = "billing"
)

// deliveryCluster is the cluster of one run: the broker is node 1, then come the producers and the
// consumers.
type deliveryCluster struct {
	world   *sim.World
	options delivery.Options
	sources []*delivery.Source // of the producers
	written map[string]place   // the records, by text
	texts   []string           // the records, in the order in which they were written
	effects []deliveryEffect   // in their order
	done    map[string]bool    // records that have taken effect
}

// A place is where a record was written: the n-th record of a source, for a partition.
type place struct{ source, n, partition int }

type deliveryEffect struct {
	text     string
	consumer sim.NodeID
	at       time.Duration
}

func buildDelivery(w *sim.World, values runner.Values, planted string) runner.Setup {
	c := &deliveryCluster{world: w, written: make(map[string]place), done: make(map[string]bool)}
	draw := cluster.Tuning(w, values, "delivery")
	c.options = delivery.Options{
		Guarantee:  guarantees[slices.IndexFunc(guarantees, func(g delivery.Guarantee) bool { return g.String() == values["guarantee"] })],
		Broker:     1,
		Partitions: values.Int("partitions"),
		Window:     []int{5, 2, 20}[draw.N(3)],
		Batch:      []int{10, 1, 3}[draw.N(3)],
		Session:    []time.Duration{300, 60, 1000}[draw.N(3)] * time.Millisecond,
		Rules:      delivery.Correct(),
	}
	cluster.Plant(w, delivery.Mistakes(), planted, c.options.Rules)
	delivery.Watch(w, &c.options, billing, c.effect)
	w.AddNode("broker", func() sim.Node { return delivery.NewBroker(c.options) })
	producers := (values.Int("nodes") - 1) / 2
	for i := range producers {
		c.sources = append(c.sources, new(delivery.Source))
		w.Serve(fmt.Sprint("producer ", i+1), delivery.Producer(c.options, orders, c.sources[i]))
	}
	for i := range values.Int("nodes") - 1 - producers {
		w.Serve(fmt.Sprint("consumer ", i+1), delivery.Consumer(c.options, billing, orders))
	}
	return runner.Setup{
		Workload: runner.Workload{Client: c.client},
		Kinds:    delivery.Kinds(),
		Points:   delivery.Points(c.options.Guarantee),
		Core:     values.Int("nodes"), // the broker and the producers have data that no other has
		Check:    c.check,
	}
}

func (c *deliveryCluster) effect(consumer sim.NodeID, text string) {
	c.effects = append(c.effects, deliveryEffect{text, consumer, c.world.Now()})
	c.done[text] = true
}

// client writes records to the source of a producer. After the faults have ended, one more record
// for each partition must take effect.
func (c *deliveryCluster) client(p *runner.Client) {
	source := (p.Number - 1) % len(c.sources)
	p.Each(func(i int) {
		partition := int(p.Rand("partition").Shrinkable().N(uint64(c.options.Partitions)))
		p.Invoke(c.write(source, partition, fmt.Sprintf("%d.%d", p.Number, i+1))).OK(nil)
	})
	p.AwaitHeal()
	for partition := range c.options.Partitions {
		for try := 1; !c.takesEffect(p, source, partition, fmt.Sprintf("%d.end.%d.%d", p.Number, partition, try)); try++ {
		}
	}
	p.Sleep(100 * time.Millisecond) // for messages that are still on their way
}

// write writes a record to a source.
func (c *deliveryCluster) write(source, partition int, text string) delivery.Record {
	r := delivery.Record{Partition: partition, Text: text}
	c.written[text] = place{source, len(c.texts), partition}
	c.texts = append(c.texts, text)
	c.sources[source].Write(r)
	return r
}

// takesEffect writes a record, and reports whether it takes effect within a second. It may get lost
// with [delivery.AtMostOnce], or wait for many others.
func (c *deliveryCluster) takesEffect(p *runner.Client, source, partition int, text string) bool {
	op := p.Invoke(c.write(source, partition, text))
	for range 100 {
		before := len(c.effects)
		p.Sleep(10 * time.Millisecond)
		if c.done[text] {
			op.OK(nil)
			return true
		}
		if len(c.effects) > before {
			p.Progressed()
		}
	}
	op.Unknown()
	return false
}

// check compares the effects with what was promised.
func (c *deliveryCluster) check() (checkers.Verdict, []checkers.Violation) {
	committed, undecided := c.texts, []string(nil)
	if c.options.Guarantee == delivery.AtMostOnce {
		committed, undecided = nil, c.texts
	}
	var effects []checkers.Effect
	once := make(map[string]bool)
	for _, e := range c.effects {
		if c.options.Guarantee == delivery.AtLeastOnce && once[e.text] {
			continue
		}
		once[e.text] = true
		effects = append(effects, checkers.Effect{Intent: e.text, Where: c.where(e)})
	}
	c.world.Examined("messages were compared with their effects", len(c.texts))
	found := checkers.Effects(committed, undecided, effects)
	callThem("record", found)
	reword(found, "lost effect", func(v checkers.Violation) string {
		return fmt.Sprintf("record %s was published, but no consumer ever processed it", v.About)
	})
	return checkers.VerdictOf(append(found, c.overtaken()...))
}

// where says where and when an effect happened.
func (c *deliveryCluster) where(e deliveryEffect) string {
	name := "the broker"
	if e.consumer != 0 {
		name = c.world.Name(e.consumer)
	}
	return fmt.Sprintf("%s after %v", name, e.at.Round(time.Microsecond))
}

// overtaken returns the records that took effect for the first time after a later one of the same
// source and partition. With [delivery.AtMostOnce] a consumer that has lost a partition can be
// busy with records that it has committed, so the order holds for each consumer.
func (c *deliveryCluster) overtaken() (found []checkers.Violation) {
	type stream struct {
		source, partition int
		consumer          sim.NodeID
	}
	last, once := make(map[stream]deliveryEffect), make(map[string]bool)
	for _, e := range c.effects {
		at := c.written[e.text]
		s := stream{at.source, at.partition, 0}
		if c.options.Guarantee == delivery.AtMostOnce {
			s.consumer = e.consumer
		}
		if once[e.text] {
			continue
		}
		once[e.text] = true
		if before, ok := last[s]; ok && c.written[before.text].n > at.n {
			found = append(found, checkers.Violation{Checker: "invariants", Kind: "order", About: e.text, Message: fmt.Sprintf(
				"%s was written to partition %d before %s, but took effect after it: at %s, and %s", e.text, at.partition, before.text, c.where(e), c.where(before))})
			continue
		}
		last[s] = e
	}
	return found
}
