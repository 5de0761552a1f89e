package fleet

import (
	"context"
	"encoding/json"
	"errors"
	"os/exec"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
)

// lease is how long a worker that says nothing keeps what it has taken.
const lease = 10 * time.Second

// Work implements [explore.Fleet].
func (c *client) Work(ctx context.Context, w explore.Worker) error {
	connected, stop := c.whileConnected(ctx)
	defer stop()
	err := c.lossOr(connected, c.workOnAll(connected, w))
	// The end of the host is the ordinary end of its workers.
	if errors.Is(err, errServerLost) && c.isGuest() && !c.connection.IsClosed() {
		w.Log("%v", err)
		return nil
	}
	return err
}

// workOnAll does one hunt after the other, and waits for new ones.
func (c *client) workOnAll(ctx context.Context, w explore.Worker) error {
	const interval = 10 * time.Second // between two looks for a hunt, if no message comes
	woken := make(chan bool, 1)
	wakeUp := func(*nats.Msg) {
		select {
		case woken <- true:
		default:
		}
	}
	subscription, err := c.connection.Subscribe(wake, wakeUp)
	if err != nil {
		return err
	}
	defer subscription.Unsubscribe()
	c.connection.SetDisconnectErrHandler(func(*nats.Conn, error) {
		w.Log("the server does not answer; waiting for it for up to %v", c.patience)
	})
	c.connection.SetReconnectHandler(func(*nats.Conn) {
		w.Log("the server is back")
		wakeUp(nil) // a hunt may have begun in the meantime
	})
	defer c.connection.SetReconnectHandler(nil)
	defer c.connection.SetDisconnectErrHandler(nil)
	known := make(map[string]bool) // hunts that it has seen, and whether they are over
	for waits := false; ctx.Err() == nil; {
		hunts, err := c.open(ctx, w, known)
		for _, h := range hunts {
			if err == nil {
				err = h.workByOrder(ctx, w)
			}
		}
		switch {
		case errors.Is(err, jetstream.ErrStreamNotFound): // canceled
		case temporary(err) || ctx.Err() != nil:
		case err != nil:
			return err
		}
		if len(hunts) > 0 {
			waits = false
			continue
		}
		if !waits {
			w.Log("waiting for a hunt")
			waits = true
		}
		select {
		case <-woken:
		case <-time.After(interval):
		case <-ctx.Done():
		}
	}
	return nil
}

// open returns the hunts of this program that are not over.
func (c *client) open(ctx context.Context, w explore.Worker, known map[string]bool) (hunts []*hunt, err error) {
	own, err := executor.Program()
	if err != nil {
		return nil, err
	}
	infos, err := c.listStreams(ctx)
	if err != nil {
		return nil, err
	}
	for _, info := range infos {
		id, ours := strings.CutPrefix(info.Config.Name, streamPrefix)
		h, key := &hunt{client: c, id: id}, id+info.Created.String()
		over, seen := known[key]
		var l label
		if !ours || over || json.Unmarshal([]byte(info.Config.Metadata[metadataKey]), &l) != nil {
			continue
		}
		if info.State.Msgs == 0 && time.Since(info.Created) > kept {
			_ = c.streams.DeleteStream(ctx, info.Config.Name) // its results have expired
			continue
		}
		h.stream, err = try(ctx, func(ctx context.Context) (jetstream.Stream, error) { return c.streams.Stream(ctx, info.Config.Name) })
		if err == nil {
			known[key], err = h.over(ctx)
		}
		if err != nil {
			return hunts, err
		}
		if known[key] {
			continue
		}
		if l.Program != own {
			known[key] = true
			w.Log("%s: no runs for this hunt, which another program has started: %s, and this is %s. Copy that program to this machine, or start the hunt with this one.",
				l.Scenario, l.Program, own)
			continue
		}
		if there, err := h.readOrder(ctx); err != nil {
			return hunts, err
		} else if !there { // who adds it wakes the workers
			delete(known, key)
			continue
		}
		if err := h.fits(ctx, w.Scenarios, seen); err != nil {
			known[key] = true
			w.Log("%s: no runs for this hunt: %v", h.Scenario, err)
			continue
		}
		hunts = append(hunts, h)
		if !seen {
			w.Log("%s: seeds %d to %d", h.Scenario, h.From, h.From+h.Seeds-1)
		}
	}
	return hunts, nil
}

func (c *client) listStreams(ctx context.Context) ([]*jetstream.StreamInfo, error) {
	return try(ctx, func(ctx context.Context) (all []*jetstream.StreamInfo, err error) {
		list := c.streams.ListStreams(ctx)
		for info := range list.Info() {
			all = append(all, info)
		}
		return all, list.Err()
	})
}

// fits returns why a worker can't make the runs of a hunt. If it has looked before, it need not build a world again.
func (h *hunt) fits(ctx context.Context, known []*runner.Scenario, looked bool) error {
	runs, err := h.runs(known) // a test knows only its own scenario
	if err != nil || h.Builds == "" || looked {
		return err
	}
	own, err := runs.Builds(ctx)
	if err == nil && own != h.Builds {
		err = errors.New("its programs were built from other sources or with another Go than those here")
	}
	return err
}

// tasks are what the workers of a hunt share.
type tasks struct{ findings, seeds jetstream.Consumer }

func (h *hunt) tasks(ctx context.Context) (t tasks, err error) {
	consumer := func(kind string) (jetstream.Consumer, error) {
		return try(ctx, func(ctx context.Context) (jetstream.Consumer, error) {
			return h.stream.CreateOrUpdateConsumer(ctx, jetstream.ConsumerConfig{
				Durable: kind, FilterSubject: h.subject("task", kind, "*"), AckPolicy: jetstream.AckExplicitPolicy, AckWait: lease, MaxAckPending: -1,
			})
		})
	}
	if t.findings, err = consumer("finding"); err == nil {
		t.seeds, err = consumer("seeds")
	}
	return t, err
}

// left reports whether there is something to do, even if other workers are doing it: they may die.
func (h *hunt) left(ctx context.Context, t tasks) (bool, error) {
	left, err := h.unfinished(ctx, "seeds", t.seeds) // first, because seeds can add findings
	if left || err != nil {
		return true, err
	}
	return h.unfinished(ctx, "finding", t.findings)
}

// unfinished reports whether a task of a kind has not been acknowledged.
func (h *hunt) unfinished(ctx context.Context, kind string, c jetstream.Consumer) (bool, error) {
	info, err := try(ctx, c.Info)
	if err != nil || info.NumPending > 0 || info.NumAckPending > 0 {
		return true, err
	}
	// The server's counts can lag behind the stream: they are zero while another program is creating the consumer.
	last, err := h.get(ctx, h.subject("task", kind, "*"))
	if err != nil {
		return true, err
	}
	return last != nil && info.AckFloor.Stream < last.Sequence, nil
}

// over reports whether all of a hunt is done.
func (h *hunt) over(ctx context.Context) (bool, error) {
	if closed, err := h.marked(ctx, closedMark); err != nil || closed {
		return closed, err
	}
	if begun, err := h.marked(ctx, addedMark); err != nil || !begun { // more will be added
		return false, err
	}
	t, err := h.tasks(ctx)
	if err != nil {
		return false, err
	}
	left, err := h.left(ctx, t)
	return !left, err
}

// workByOrder works on a hunt that another program has started.
func (h *hunt) workByOrder(ctx context.Context, w explore.Worker) error {
	runs, err := h.runs(w.Scenarios)
	if err != nil {
		return err
	}
	return h.work(ctx, w, runs)
}

// work does what a hunt has to do until nothing is left. Failures are more urgent than seeds.
func (h *hunt) work(ctx context.Context, w explore.Worker, runs explore.Hunt) error {
	const patience = 2 * time.Second
	runs.Workers = w.Workers
	if w.Process != nil {
		runs.Process = func(ctx context.Context) *exec.Cmd { return w.Process(ctx, h.Scenario) }
	}
	t, err := h.tasks(ctx)
	if err != nil {
		return err
	}
	attending, err := h.attend()
	if err != nil {
		return err
	}
	defer attending.Unsubscribe()
	for ctx.Err() == nil {
		m := take(ctx, func() (jetstream.MessageBatch, error) { return t.findings.FetchNoWait(1) })
		do := h.finding
		if m == nil {
			m = take(ctx, func() (jetstream.MessageBatch, error) { return t.seeds.Fetch(1, jetstream.FetchMaxWait(patience)) })
			do = h.seeds
		}
		if m != nil {
			err = whileLeased(ctx, m, func(ctx context.Context) error { return do(ctx, runs, m, w.Log) })
		} else if left, unknown := h.left(ctx, t); unknown != nil || !left {
			return unknown
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// take returns the message that fetch gets, nil if there is none.
func take(ctx context.Context, fetch func() (jetstream.MessageBatch, error)) jetstream.Msg {
	messages, err := fetch()
	if err != nil {
		pause(ctx, reconnectWait) // the server may be down
		return nil
	}
	select {
	case m := <-messages.Messages():
		if m == nil && messages.Error() != nil {
			pause(ctx, reconnectWait) // the server has refused, as it does while too many workers are waiting
		}
		return m
	case <-ctx.Done():
		go func() {
			if late := <-messages.Messages(); late != nil {
				_ = late.Nak()
			}
		}()
		return nil
	}
}

// whileLeased calls do, renews the lease of the message until it returns, and then acknowledges the message.
func whileLeased(ctx context.Context, m jetstream.Msg, do func(ctx context.Context) error) error {
	doing, stop := context.WithCancel(ctx)
	defer stop()
	go func() {
		for {
			select {
			case <-doing.Done():
				return
			case <-time.After(lease / 4):
				_ = m.InProgress() // without a connection somebody else will get the message
			}
		}
	}()
	err := do(ctx)
	if err != nil || ctx.Err() != nil {
		_ = m.Nak() // somebody else gets it at once
		return err
	}
	_ = m.Ack() // if that is lost, the next one who takes the message finds the results
	return nil
}
