package fleet

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/nats-io/nats.go"

	"seedbed.example/internal/search/explore"
)

// workers returns the subject on which the workers of a hunt answer. It is outside of the stream.
func (h *hunt) workers() string { return "seedbed.workers." + h.id }

// attend makes this program answer as a worker of the hunt, until the subscription ends.
func (h *hunt) attend() (*nats.Subscription, error) {
	return h.connection.QueueSubscribe(h.workers(), "workers", func(m *nats.Msg) { _ = m.Respond(nil) })
}

// anyoneOn reports whether a program may be listening on a subject.
func (c *client) anyoneOn(ctx context.Context, subject string) bool {
	ctx, stop := context.WithTimeout(ctx, 2*time.Second)
	defer stop()
	_, err := c.connection.RequestWithContext(ctx, subject, nil)
	return !errors.Is(err, nats.ErrNoResponders)
}

// guests returns the subject on which those guests of an embedded server answer that want the result of a hunt.
func (h *hunt) guests() string { return "seedbed.guests." + h.id }

// introduce makes the host of an embedded server and its guests known to each other.
func (h *hunt) introduce(ctx context.Context) (err error) {
	switch {
	case h.hosting:
		err = h.mark(ctx, h.host)
	case h.isGuest(): // until it disconnects, since it may read the findings after the result
		_, err = h.connection.Subscribe(h.guests(), func(m *nats.Msg) { _ = m.Respond(nil) })
	}
	return err
}

// awaitGuests gives them some time to read the result, before the host ends the server.
func (h *hunt) awaitGuests(ctx context.Context) {
	ctx, stop := context.WithTimeout(ctx, lease)
	defer stop()
	for ctx.Err() == nil && h.anyoneOn(ctx, h.guests()) {
		pause(ctx, 20*time.Millisecond)
	}
}

// A presence follows whether a hunt has workers.
type presence struct {
	*hunt
	shared tasks
	seen   time.Time // when it last had one, or may have had
}

// An abandonedError says that the workers of a hunt have ended with tasks in hand, and that no other has come.
type abandonedError struct {
	ranges, findings int
	since            time.Duration
}

func (e *abandonedError) Error() string {
	return fmt.Sprintf("all workers have ended before they finished their tasks (ranges of seeds: %d, findings: %d), "+
		"and none has come for %v: their output says whether a run has ended them", e.ranges, e.findings, e.since)
}

// look returns a part that has only the state of the workers, or an [abandonedError]. A hunt whose
// tasks nobody has taken is not abandoned: the workers may be busy with another one.
func (p *presence) look(ctx context.Context) (*explore.Part, error) {
	ctx, stop := context.WithTimeout(ctx, 2*time.Second)
	defer stop()
	seeds, unknown := p.shared.seeds.Info(ctx)
	if unknown != nil {
		p.seen = time.Now() // without the server, workers can't show themselves
		return &explore.Part{}, nil
	}
	if p.anyoneOn(ctx, p.workers()) {
		p.seen = time.Now()
		return &explore.Part{Workers: seeds.NumAckPending}, nil // each has one range
	}
	idle := time.Since(p.seen)
	if idle >= p.abandonAfter {
		findings, unknown := p.shared.findings.Info(ctx)
		if unknown == nil && seeds.NumAckPending+findings.NumAckPending > 0 {
			return nil, &abandonedError{seeds.NumAckPending, findings.NumAckPending, p.abandonAfter}
		}
	}
	return &explore.Part{Idle: idle}, nil
}
