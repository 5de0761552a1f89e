package nats

import (
	"context"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// restartWorld returns a world in which a client uses a stream. A restart of the server must not change what the stream has.
func restartWorld(config jetstream.StreamConfig, use func(context.Context, jetstream.JetStream) error) simtest.World {
	return func(w *sim.World) scenarios.Setup {
		servers := []string{"nats1"}
		w.Machine(servers[0], func() { serve(servers[0], servers, false) })
		return scenarios.Setup{Faults: "crash", Workload: scenarios.Workload{Clients: 1, Client: func(c *scenarios.Client) {
			client := connect(c.Process, servers)
			messages := func(first bool) (n uint64, err error) {
				c.Run(func() {
					ctx, cancel := context.WithTimeout(context.Background(), 4*time.Second)
					defer cancel()
					var s jetstream.Stream
					s, err = client.streams.CreateOrUpdateStream(ctx, config)
					if err == nil && first {
						err = use(ctx, client.streams)
					}
					var info *jetstream.StreamInfo
					if err == nil {
						info, err = s.Info(ctx)
					}
					if err == nil {
						n = info.State.Msgs
					}
				})
				return n, err
			}
			before, failed := messages(true)
			c.AwaitHeal()
			after, err := messages(false)
			for ; err != nil; after, err = messages(false) {
				c.Sleep(10 * time.Millisecond)
			}
			c.Never("a restart changes the messages of a stream", failed == nil && after != before)
		}}}
	}
}

// neverExpires adds a message that must not expire, and waits until it is older than the stream's MaxAge.
var neverExpires = restartWorld(jetstream.StreamConfig{Name: "stream", Subjects: []string{"a"}, MaxAge: time.Second, AllowMsgTTL: true},
	func(ctx context.Context, streams jetstream.JetStream) error {
		_, err := streams.PublishMsg(ctx, &nats.Msg{Subject: "a", Header: nats.Header{"Nats-TTL": {"never"}}})
		time.Sleep(2 * time.Second)
		return err
	})
