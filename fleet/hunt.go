package fleet

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/store"
)

// An order is all that a worker must know of a hunt.
type order struct {
	store.HuntSpec
	Seeds   uint64 `json:"seeds"`
	Program string `json:"program"`          // hash of the executable file
	Code    string `json:"code"`             // its version, if known
	Builds  string `json:"builds,omitempty"` // hash of the binaries that its world runs
}

// A label is the part of an order that is in the metadata of its stream, which must be small. Programs of
// all versions read it.
type label struct {
	Scenario string `json:"scenario"`
	Program  string `json:"program"`
}

// A hunt is an order in a fleet.
type hunt struct {
	*client
	order
	id     string
	stream jetstream.Stream

	// The other fields are set only in a program that has joined the hunt.
	round       int
	outdated    bool      // the round before was given up, because the world has changed
	began       time.Time // by the clock of the server
	joinedAfter uint64    // the last message that the stream had by then

	// ownErr is the first error of a run in this program, and ownErrSeed the seed at which its hunt has ended.
	ownErr     error
	ownErrSeed uint64
	ownErrText string // for the other members
	hasRun     bool   // see runHere

	// made, unless it is nil, gets each result of this program before it is stored, also one that was cut short.
	made func(subject string, parts []*explore.Part)
}

const (
	metadataKey  = "seedbed-hunt"
	streamPrefix = "seedbed-"
	kept         = 90 * 24 * time.Hour // how long a hunt can be joined
)

// subject returns the name of a message: "task", "result" or "piece", its kind, and its own name.
func (h *hunt) subject(state, kind, name string) string {
	return fmt.Sprintf("seedbed.%s.%s.%s.%s", h.id, state, kind, name)
}

func (h *hunt) sighting() store.Sighting {
	return store.Sighting{Hunt: h.id, Code: h.Code, Time: time.Now().UTC()}
}

// define returns a hunt, which may not have started.
func (c *client) define(ctx context.Context, h *explore.Hunt) (*hunt, error) {
	if !h.Divisible() {
		return nil, fmt.Errorf("a fleet can't hunt with strategy %s: its next run depends on earlier results", h.Strategy)
	}
	if h.Seeds == 0 {
		return nil, errors.New("a fleet's hunt has a number of seeds, not a duration")
	}
	o := order{HuntSpec: h.Define(), Seeds: h.Seeds, Code: store.CodeVersion()}
	var err error
	if o.Program, err = executor.Program(); err != nil {
		return nil, err
	}
	if o.Builds, err = h.Builds(ctx); err != nil {
		return nil, err
	}
	text, err := json.Marshal(o)
	if err != nil {
		return nil, err
	}
	hash := sha256.Sum256(text)
	return &hunt{client: c, order: o, id: hex.EncodeToString(hash[:8])}, nil
}

// Cancel implements [explore.Fleet].
func (c *client) Cancel(ctx context.Context, h explore.Hunt) error {
	canceled, err := c.define(ctx, &h)
	if err != nil {
		return err
	}
	if err := canceled.findLatestRound(ctx); err != nil {
		return err
	}
	_, err = try(ctx, func(ctx context.Context) (any, error) {
		return nil, c.streams.DeleteStream(ctx, streamPrefix+canceled.id)
	})
	if errors.Is(err, jetstream.ErrStreamNotFound) {
		return errors.New("the fleet has no such hunt: it must have the same flags, and be started with the same program")
	}
	return err
}

// join starts a hunt, or joins it if somebody has started it and it is not finished.
func (c *client) join(ctx context.Context, h *explore.Hunt) (*hunt, error) {
	joined, err := c.define(ctx, h)
	if err != nil {
		return nil, err
	}
	if err := joined.chooseRound(ctx, h); err != nil {
		return nil, err
	}
	text, err := json.Marshal(label{joined.Scenario, joined.Program})
	if err != nil {
		return nil, err
	}
	config := jetstream.StreamConfig{
		Name: streamPrefix + joined.id, Subjects: []string{"seedbed." + joined.id + ".>"},
		Metadata: map[string]string{metadataKey: string(text)},
		Replicas: c.replicas, MaxAge: kept,
	}
	joined.stream, err = try(ctx, func(ctx context.Context) (jetstream.Stream, error) {
		return c.streams.CreateOrUpdateStream(ctx, config)
	})
	if err != nil {
		return nil, err
	}
	info := joined.stream.CachedInfo()
	joined.began, joined.joinedAfter = info.Created, info.State.LastSeq
	if err := joined.introduce(ctx); err != nil {
		return nil, err
	}
	if err := joined.shareError(ctx); err != nil {
		return nil, err
	}
	return joined, joined.begin(ctx, h)
}

// begin adds all that is to do, unless it is there.
func (h *hunt) begin(ctx context.Context, runs *explore.Hunt) error {
	if begun, err := h.marked(ctx, addedMark); err != nil || begun {
		return err
	}
	keys, err := h.earlier(ctx)
	if err != nil {
		return err
	}
	if _, err := h.addValue(ctx, h.subject("task", "all", "order"), h.order); err != nil {
		return err
	}
	for _, key := range keys {
		if _, err := h.add(ctx, h.subject("task", "finding", "replay-"+key), nil); err != nil {
			return err
		}
	}
	size, err := h.agreedSize(ctx, h.rangeSize(ctx, *runs))
	if err != nil {
		return err
	}
	if err := h.shareError(ctx); err != nil {
		return err
	}
	if err := h.addRanges(ctx, size); err != nil {
		return err
	}
	if err := h.connection.Publish(wake, nil); err != nil {
		return err
	}
	return h.mark(ctx, addedMark)
}

// readOrder reads the order from the stream. It reports whether it is there yet.
func (h *hunt) readOrder(ctx context.Context) (bool, error) {
	m, err := h.get(ctx, h.subject("task", "all", "order"))
	if m == nil {
		return false, err
	}
	return true, h.unpack(ctx, m.Data, &h.order)
}

// wake is the subject on which idle workers hear of a new hunt.
const wake = "seedbed-wake"

// rangeSize returns how many seeds a worker gets at a time. On one core they take from one to ten seconds: much longer than to
// get them and to store the result.
func (h *hunt) rangeSize(ctx context.Context, runs explore.Hunt) uint64 {
	const measured, shortest, longest = 200 * time.Millisecond, 1, 10 // seconds
	const wanted, most = 100, 20_000                                  // ranges of a hunt
	ctx, stop := context.WithTimeout(ctx, measured)
	defer stop()
	runs.KeepGoing, runs.Workers = true, 1
	rate := 0.0
	if report, err := h.runHere(ctx, runs); err == nil {
		rate = report.RunsPerSecond()
	}
	size := max(uint64(shortest*rate), min(h.Seeds/wanted, uint64(longest*rate)))
	return max(size, h.Seeds/most, 1)
}

// agreedSize returns the size of ranges that the first one has proposed, of those who start the same hunt at the same time. With
// other sizes, ranges would overlap.
func (h *hunt) agreedSize(ctx context.Context, proposed uint64) (uint64, error) {
	subject := h.subject("task", "all", "size")
	if _, err := h.add(ctx, subject, fmt.Append(nil, proposed)); err != nil {
		return 0, err
	}
	agreed, err := h.get(ctx, subject)
	if agreed == nil {
		return 0, errors.Join(err, jetstream.ErrStreamNotFound) // canceled just now
	}
	return strconv.ParseUint(string(agreed.Data), 10, 64)
}

// addRanges divides the seeds into ranges of one size.
func (h *hunt) addRanges(ctx context.Context, size uint64) error {
	const together = 1000
	for first := uint64(0); first < h.Seeds; first += size * together {
		var answers []jetstream.PubAckFuture
		for from := first; from < min(first+size*together, h.Seeds); from += size {
			text := fmt.Sprint(min(size, h.Seeds-from))
			answer, err := h.streams.PublishAsync(h.subject("task", "seeds", fmt.Sprint(h.From+from)), []byte(text), jetstream.WithExpectLastSequencePerSubject(0))
			if err != nil {
				return err
			}
			answers = append(answers, answer)
		}
		for _, answer := range answers {
			select {
			case <-answer.Ok():
			case err := <-answer.Err():
				if message := answer.Msg(); !isThere(err) {
					if _, err := h.add(ctx, message.Subject, message.Data); err != nil {
						return err
					}
				}
			case <-ctx.Done():
				return ctx.Err()
			}
		}
	}
	return nil
}

// add adds a message to the stream of the hunt, unless there is one with this subject.
func (h *hunt) add(ctx context.Context, subject string, data []byte) (added bool, err error) {
	_, err = try(ctx, func(ctx context.Context) (*jetstream.PubAck, error) {
		ack, err := h.streams.Publish(ctx, subject, data, jetstream.WithExpectLastSequencePerSubject(0))
		if errors.Is(err, jetstream.ErrNoStreamResponse) { // the server is down, or the hunt was canceled
			if _, gone := h.streams.Stream(ctx, streamPrefix+h.id); errors.Is(gone, jetstream.ErrStreamNotFound) {
				err = gone
			}
		}
		return ack, err
	})
	if isThere(err) {
		return false, nil
	}
	return err == nil, err
}

// addValue is like add, for a value of any size that [hunt.unpack] reads.
func (h *hunt) addValue(ctx context.Context, subject string, value any) (added bool, err error) {
	message, err := h.pack(ctx, value)
	if err != nil {
		return false, err
	}
	return h.add(ctx, subject, message)
}

// isThere reports whether a message was not added because there is one with its subject.
func isThere(err error) bool { return errorCode(err) == jetstream.JSErrCodeStreamWrongLastSequence }

// get returns a message of the hunt, nil if there is none with this subject.
func (h *hunt) get(ctx context.Context, subject string) (*jetstream.RawStreamMsg, error) {
	m, err := try(ctx, func(ctx context.Context) (*jetstream.RawStreamMsg, error) {
		return h.stream.GetLastMsgForSubject(ctx, subject)
	})
	if errors.Is(err, jetstream.ErrMsgNotFound) {
		return nil, nil
	}
	return m, err
}

// runs returns the hunt for one of the known scenarios.
func (h *hunt) runs(known []*runner.Scenario) (explore.Hunt, error) {
	runs, err := explore.HuntOf(h.HuntSpec, known)
	runs.KeepGoing = true
	return runs, err
}
