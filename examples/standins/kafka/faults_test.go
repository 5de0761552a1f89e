package kafka

import (
	"context"
	"fmt"
	"net"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"example.com/standins/recipetest"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func TestNothingIsLostOrReordered(t *testing.T) { simtest.Run(t, 60, world(add)) }

func TestSameRun(t *testing.T) { simtest.SameRun(t, world(add), 1) }

func TestCrashesLoseRecords(t *testing.T) {
	recipetest.Violated(t, 100, func(w *sim.World) scenarios.Setup {
		setup := world(add)(w)
		setup.Reliable, setup.Faults = nil, "crash"
		return setup
	}, "^records: .*(never consumed|holds both)")
}

// As in Kafka, a producer that is not idempotent writes a record again if the answer was lost.
func TestPlainProducerWritesTwice(t *testing.T) {
	recipetest.Violated(t, 200, func(w *sim.World) scenarios.Setup {
		setup := world(add, kgo.DisableIdempotentWrite())(w)
		setup.Faults = "connection"
		return setup
	}, "^records: .*in the log twice")
}

// When this test fails with a new kfake, keepWaitingMembers may no longer be needed.
func TestPlainKfakeStopsDelivering(t *testing.T) {
	plain := func(w *sim.World) sim.NodeID {
		return w.Machine("kafka", func() {
			listen := func(network, _ string) (net.Listener, error) { return net.Listen(network, "kafka:9092") }
			kfake.MustCluster(kfake.NumBrokers(1), kfake.ListenFn(listen), kfake.SeedTopics(3, "events"))
			select {}
		})
	}
	recipetest.Violated(t, 300, world(plain), "^records: .*never consumed")
}

func add(w *sim.World) sim.NodeID { return Add(w, "events") }

// world has clients that produce, each with its own key, and a group of two consumers that may crash.
func world(add func(*sim.World) sim.NodeID, producerOptions ...kgo.Opt) simtest.World {
	return func(w *sim.World) scenarios.Setup {
		broker := add(w)
		var l ledger
		session := sim.Choose(w, "session timeout", 6*time.Second, 45*time.Second)
		w.Machine("consumer1", func() { l.consume(session) })
		w.Machine("consumer2", func() { l.consume(session) })
		return scenarios.Setup{
			Reliable: []sim.NodeID{broker},
			Core:     3,
			Workload: scenarios.Workload{
				Operations: 30,
				Client:     func(c *scenarios.Client) { l.produce(c, producerOptions) },
			},
			Check: recipetest.Check("records", l.check),
		}
	}
}

func connect(options ...kgo.Opt) *kgo.Client {
	client, err := kgo.NewClient(append(options, kgo.SeedBrokers("kafka:9092"))...)
	if err != nil {
		panic(err)
	}
	return client
}

type record struct {
	key       string
	number    int // grows with each record of the key
	partition int32
	offset    int64
}

func recordOf(r *kgo.Record) record {
	number, _ := strconv.Atoi(string(r.Value))
	return record{string(r.Key), number, r.Partition, r.Offset}
}

func (r record) String() string {
	return fmt.Sprintf("record %d of %s (partition %d, offset %d)", r.number, r.key, r.partition, r.offset)
}

// A ledger has the records of one run, in the order in which they were acknowledged and consumed.
type ledger struct{ acknowledged, consumed []record }

func (l *ledger) produce(c *scenarios.Client, options []kgo.Opt) {
	var producer *kgo.Client
	c.Run(func() { producer = connect(slices.Clone(options)...) })
	key := fmt.Sprint("client ", c.Number)
	c.Each(func(i int) {
		r := &kgo.Record{Topic: "events", Key: []byte(key), Value: []byte(strconv.Itoa(i))}
		c.Run(func() { // does not wait, so that several requests are in flight
			producer.Produce(context.Background(), r, func(r *kgo.Record, err error) {
				if err == nil {
					l.acknowledged = append(l.acknowledged, recordOf(r))
				}
			})
		})
	})
	c.AwaitHeal()
	c.Run(func() { producer.Flush(context.Background()) })
	for end := c.Elapsed() + 5*time.Minute; l.lost() != nil && c.Elapsed() < end; {
		c.Progressed() // a rebalance can take longer than Setup.Bound; the check reports what is missing
		c.Sleep(time.Second)
	}
	c.Sometimes("records were acknowledged", len(l.acknowledged) > 0)
}

// consume commits offsets only after it has handled their records, so each is delivered at least once.
func (l *ledger) consume(session time.Duration) {
	consumer := connect(kgo.ConsumerGroup("group"), kgo.ConsumeTopics("events"), kgo.DisableAutoCommit(),
		kgo.SessionTimeout(session), kgo.HeartbeatInterval(2*time.Second))
	for {
		for r := range consumer.PollFetches(context.Background()).RecordsAll() {
			l.consumed = append(l.consumed, recordOf(r))
		}
		consumer.CommitUncommittedOffsets(context.Background()) // if it fails, the records may come again
	}
}

func (l *ledger) lost() error {
	for _, r := range l.acknowledged {
		if !slices.Contains(l.consumed, r) {
			return fmt.Errorf("%v was acknowledged, and never consumed", r)
		}
	}
	return nil
}

func (l *ledger) check() error {
	for i, r := range l.consumed {
		if slices.Contains(l.consumed[:i], r) {
			continue // delivered again, because its offset was not committed
		}
		for _, earlier := range l.consumed[:i] {
			switch {
			case earlier.partition == r.partition && earlier.offset == r.offset:
				return fmt.Errorf("one offset holds both %v and %v", earlier, r)
			case earlier.key == r.key && earlier.number == r.number:
				return fmt.Errorf("%v is in the log twice, also at offset %d", r, earlier.offset)
			case earlier.key == r.key && earlier.number > r.number:
				return fmt.Errorf("%v was first consumed after %v", r, earlier)
			}
		}
	}
	return l.lost()
}
