package fleet

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"time"

	"github.com/nats-io/nats.go/jetstream"
)

// A resultReader reads each result of a hunt once, in the order of the stream.
//
// Its consumer has no acknowledgements, so the server sends nothing twice. When a message gets lost on the way, the
// reader goes on with a new consumer, which starts after the last result that has arrived.
type resultReader struct {
	hunt     *hunt
	consumer jetstream.Consumer // nil if a new one is needed
	received uint64             // messages of this consumer
	last     uint64             // where in the stream the last result is
}

// read returns the next results. If there are none, it waits for a moment.
func (r *resultReader) read(ctx context.Context) ([]jetstream.Msg, error) {
	const longestBatch, patience = 500, 200 * time.Millisecond
	if r.consumer == nil {
		if err := r.subscribe(ctx); err != nil {
			return nil, err
		}
	}
	// A server with the setting max_request_batch gives its limit to each consumer.
	batch := min(longestBatch, cmp.Or(r.consumer.CachedInfo().Config.MaxRequestBatch, longestBatch))
	fetched, err := r.consumer.Fetch(batch, jetstream.FetchMaxWait(patience))
	if err != nil {
		return nil, r.dropConsumer(ctx, err)
	}
	var results []jetstream.Msg
	for m := range fetched.Messages() {
		about, err := m.Metadata()
		if err != nil || about.Sequence.Consumer != r.received+1 {
			r.consumer = nil
			return results, ctx.Err()
		}
		r.received++
		r.last = about.Sequence.Stream
		results = append(results, m)
	}
	if err := fetched.Error(); err != nil {
		return results, r.dropConsumer(ctx, err)
	}
	if len(results) == 0 && r.mayHaveMissed(ctx) {
		r.consumer = nil
	}
	return results, ctx.Err()
}

// dropConsumer gives up the consumer after a request has failed. It returns an error if another would fare no better.
func (r *resultReader) dropConsumer(ctx context.Context, err error) error {
	isGone := errors.Is(err, jetstream.ErrConsumerDeleted) || errors.Is(err, jetstream.ErrConsumerLeadershipChanged)
	if !isGone && !temporary(err) {
		return fmt.Errorf("the server refuses to send the results of the hunt: %w", err)
	}
	r.consumer = nil
	pause(ctx, reconnectWait) // the server keeps each consumer for a minute, and limits their number
	return ctx.Err()
}

// subscribe creates a consumer for the results that have not arrived.
func (r *resultReader) subscribe(ctx context.Context) (err error) {
	r.received = 0
	r.consumer, err = try(ctx, func(ctx context.Context) (jetstream.Consumer, error) {
		return r.hunt.stream.CreateConsumer(ctx, jetstream.ConsumerConfig{
			// The name that NATS would choose can be that of another process: see [client.connect].
			Name:              rand.Text(),
			FilterSubject:     r.hunt.subject("result", "*", "*"),
			DeliverPolicy:     jetstream.DeliverByStartSequencePolicy,
			OptStartSeq:       r.last + 1,
			AckPolicy:         jetstream.AckNonePolicy,
			InactiveThreshold: time.Minute,
		})
	})
	return err
}

// mayHaveMissed reports whether the server has sent more than has arrived, or does not say. Fetch drops an answer that
// is a second late without an error, and after the last result of a hunt no later one shows the gap.
func (r *resultReader) mayHaveMissed(ctx context.Context) bool {
	const patience = 2 * time.Second
	ctx, stop := context.WithTimeout(ctx, patience)
	defer stop()
	info, err := r.consumer.Info(ctx)
	return err != nil || info.Delivered.Consumer > r.received
}
