package kafka

import (
	"context"
	"errors"
	"fmt"
	"net"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"example.com/standins/recipetest"
)

func send(producer *kgo.Client, topic, value string) error {
	r := &kgo.Record{Topic: topic, Key: []byte("key"), Value: []byte(value)}
	return producer.ProduceSync(context.Background(), r).FirstErr()
}

// expect waits for the consumer's next record, which must have this value and arrive within a second after the time.
func expect(consumer *kgo.Client, value string, at time.Time) error {
	ctx, cancel := context.WithDeadline(context.Background(), at.Add(time.Second))
	defer cancel()
	fetches := consumer.PollRecords(ctx, 1)
	if err := fetches.Err(); err != nil {
		return fmt.Errorf("waiting for %q: %w", value, err)
	}
	if got := string(fetches.Records()[0].Value); got != value || time.Now().Before(at) {
		return fmt.Errorf("got %q at %v, want %q at %v", got, time.Now(), value, at)
	}
	return nil
}

// A member that falls silent keeps its partitions until its session times out.
func TestSessionTimeout(t *testing.T) {
	recipetest.Script(t, add, func() error {
		if err := send(connect(), "events", "uncommitted"); err != nil {
			return err
		}
		start, cut := time.Now(), false
		var connections []net.Conn
		dial := func(_ context.Context, network, address string) (net.Conn, error) {
			if cut {
				return nil, net.ErrClosed
			}
			c, err := net.Dial(network, address)
			connections = append(connections, c)
			return c, err
		}
		silent := connect(kgo.ConsumerGroup("group"), kgo.ConsumeTopics("events"), kgo.DisableAutoCommit(),
			kgo.SessionTimeout(45*time.Second), kgo.Dialer(dial))
		if err := expect(silent, "uncommitted", start); err != nil {
			return err
		}
		cut = true
		for _, c := range connections {
			c.Close()
		}
		next := connect(kgo.ConsumerGroup("group"), kgo.ConsumeTopics("events"))
		return expect(next, "uncommitted", start.Add(45*time.Second))
	})
}

// An open transaction holds back later records until the broker aborts it.
func TestTransactionTimeout(t *testing.T) {
	recipetest.Script(t, add, func() error {
		start := time.Now()
		slow := connect(kgo.TransactionalID("slow"), kgo.TransactionTimeout(time.Minute))
		consumer := connect(kgo.ConsumeTopics("events"), kgo.FetchIsolationLevel(kgo.ReadCommitted()))
		err := errors.Join(slow.BeginTransaction(), send(slow, "events", "aborted"),
			send(connect(), "events", "later"), expect(consumer, "later", start.Add(time.Minute)))
		if err != nil {
			return err
		}
		var refusal *kerr.Error
		if err := slow.EndTransaction(context.Background(), kgo.TryCommit); !errors.As(err, &refusal) {
			return fmt.Errorf("the commit after the timeout returned %v, want an error of the broker", err)
		}
		return nil
	})
}

func TestRetention(t *testing.T) {
	recipetest.Script(t, add, func() error {
		producer, create := connect(), kmsg.NewPtrCreateTopicsRequest()
		create.Topics = []kmsg.CreateTopicsRequestTopic{{
			Topic: "brief", NumPartitions: 1, ReplicationFactor: 1,
			Configs: []kmsg.CreateTopicsRequestTopicConfig{{Name: "retention.ms", Value: new("60000")}},
		}}
		oldest := func(v string) error { return expect(connect(kgo.ConsumeTopics("brief")), v, time.Now()) }
		_, err := create.RequestWith(context.Background(), producer)
		err = errors.Join(err, send(producer, "brief", "old"))
		time.Sleep(59 * time.Second)
		err = errors.Join(err, send(producer, "brief", "new"), oldest("old"))
		time.Sleep(3 * time.Second)
		return errors.Join(err, oldest("new"))
	})
}
