package programs

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// TestNATSFeed checks that each consumer of a stream gets each acknowledged message once, and in order.
func TestNATSFeed(t *testing.T) {
	simtest.Run(t, 20, func(w *sim.World) scenarios.Setup {
		cluster := natsWorld(w)
		setup := scenarios.Feed{ExactlyOnce: true, InOrder: true, Publish: publishToStream, Subscribe: consumeStream}.Setup(w)
		setup.Ready, setup.Span, setup.Core, setup.Without = createStream, cluster.Span, cluster.Core, diskFaults
		return setup
	})
}

func createStream(p *sim.Process) error {
	return withJetStream(p, 2*time.Second, func(ctx context.Context, js jetstream.JetStream) error {
		_, err := js.CreateStream(ctx, jetstream.StreamConfig{Name: "stream", Subjects: []string{"messages"}, Replicas: 3})
		return err
	})
}

func publishToStream(p *sim.Process, value string) error {
	return withJetStream(p, time.Second, func(ctx context.Context, js jetstream.JetStream) error {
		_, err := js.Publish(ctx, "messages", []byte(value))
		return err
	})
}

func consumeStream(p *sim.Process, s *scenarios.Subscription) error {
	return withJetStream(p, s.For, func(ctx context.Context, js jetstream.JetStream) error {
		consumer, err := js.CreateConsumer(ctx, "stream", jetstream.ConsumerConfig{
			DeliverPolicy: jetstream.DeliverByStartSequencePolicy, OptStartSeq: uint64(s.After) + 1, AckPolicy: jetstream.AckNonePolicy,
		})
		if err != nil {
			return err
		}
		batch, err := consumer.Fetch(1000, jetstream.FetchContext(ctx))
		if err != nil {
			return err
		}
		next := uint64(1)
		for message := range batch.Messages() {
			about, err := message.Metadata()
			if err != nil || about.Sequence.Consumer != next { // without acknowledgements, a client must notice a gap itself
				return err
			}
			next++
			s.Receive(int64(about.Sequence.Stream), string(message.Data()))
		}
		return batch.Error()
	})
}

func withJetStream(p *sim.Process, timeout time.Duration, request func(context.Context, jetstream.JetStream) error) error {
	return p.Within(timeout, func(ctx context.Context) error {
		connection, err := nats.Connect(strings.Join(natsNames, ","), nats.NoReconnect(), nats.Timeout(timeout/2))
		if err != nil {
			return err
		}
		defer connection.Close()
		js, err := jetstream.New(connection)
		if err != nil {
			return err
		}
		return request(ctx, js)
	})
}
