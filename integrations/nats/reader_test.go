package nats

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"seedbed.example/scenarios"
)

// A reader is an ordered consumer, and what it has delivered.
type reader struct {
	config jetstream.OrderedConsumerConfig
	way    string
	batch  int
	age    time.Duration // of its start time
	busy   time.Duration // with other work, before each call that waits for messages

	fresh  bool   // its server has had all acknowledged messages
	before uint64 // the messages up to this one were there when it was created
	after  uint64 // those from this one on were not
	got    []delivery
	err    error // the last one
}

type delivery struct {
	sequence      uint64
	subject, data string
}

func drawReader(c *scenarios.Client, last uint64) *reader {
	r := &reader{
		way:   pick(c, "way", "Consume", "Messages", "Next", "Fetch", "Subscribe"),
		batch: pick(c, "batch", 500, 1, 3),
		busy:  pick(c, "busy", 0, 300*time.Millisecond),
		after: math.MaxUint64,
		config: jetstream.OrderedConsumerConfig{
			DeliverPolicy: pick(c, "policy", jetstream.DeliverAllPolicy, jetstream.DeliverLastPolicy,
				jetstream.DeliverNewPolicy, jetstream.DeliverByStartSequencePolicy, jetstream.DeliverByStartTimePolicy,
				jetstream.DeliverLastPerSubjectPolicy),
			FilterSubjects:    pick(c, "filter", subjects, subjects[:1]),
			InactiveThreshold: pick(c, "InactiveThreshold", 0, time.Second),
		},
	}
	switch r.config.DeliverPolicy {
	case jetstream.DeliverByStartSequencePolicy:
		r.config.OptStartSeq = 1 + c.Rand("start").N(last+1)
	case jetstream.DeliverByStartTimePolicy:
		r.age = pick(c, "age", 0, time.Second, time.Hour)
	}
	return r
}

func (r *reader) String() string {
	return fmt.Sprintf("a consumer of %s with the policy %v, read with %s,",
		strings.Join(r.config.FilterSubjects, " and "), r.config.DeliverPolicy, r.way)
}

// start creates the consumer, and reads from it until the run ends.
func (r *reader) start(ctx context.Context, streams jetstream.JetStream) error {
	if r.config.DeliverPolicy == jetstream.DeliverByStartTimePolicy {
		r.config.OptStartTime = new(time.Now().Add(-r.age))
	}
	if r.way == "Subscribe" {
		return r.subscribe(streams.Conn())
	}
	consumer, err := streams.OrderedConsumer(ctx, "topic", r.config)
	if err != nil {
		return err
	}
	switch r.way {
	case "Consume":
		return errorOf(consumer.Consume(r.take, jetstream.PullMaxMessages(r.batch),
			jetstream.ConsumeErrHandler(func(_ jetstream.ConsumeContext, err error) { r.err = err })))
	case "Messages":
		messages, err := consumer.Messages(jetstream.PullMaxMessages(r.batch))
		if err != nil {
			return err
		}
		go r.repeat(func() error { return r.takeNext(messages.Next()) })
	case "Next":
		go r.repeat(func() error { return r.takeNext(consumer.Next(jetstream.FetchMaxWait(5 * time.Second))) })
	case "Fetch":
		go r.repeat(func() error {
			batch, err := consumer.Fetch(r.batch, jetstream.FetchMaxWait(5*time.Second))
			if err != nil {
				return err
			}
			for m := range batch.Messages() {
				r.take(m)
			}
			return batch.Error()
		})
	}
	return nil
}

// subscribe uses the older interface, as the watchers of keys and objects do.
func (r *reader) subscribe(connection *nats.Conn) error {
	older, err := connection.JetStream()
	if err != nil {
		return err
	}
	policy := nats.DeliverAll()
	switch r.config.DeliverPolicy {
	case jetstream.DeliverLastPolicy:
		policy = nats.DeliverLast()
	case jetstream.DeliverNewPolicy:
		policy = nats.DeliverNew()
	case jetstream.DeliverByStartSequencePolicy:
		policy = nats.StartSequence(r.config.OptStartSeq)
	case jetstream.DeliverByStartTimePolicy:
		policy = nats.StartTime(*r.config.OptStartTime)
	case jetstream.DeliverLastPerSubjectPolicy:
		policy = nats.DeliverLastPerSubject()
	}
	return errorOf(older.Subscribe("", func(m *nats.Msg) {
		if about, err := m.Metadata(); err == nil {
			r.got = append(r.got, delivery{about.Sequence.Stream, m.Subject, string(m.Data)})
		}
	}, nats.OrderedConsumer(), nats.BindStream("topic"),
		nats.ConsumerFilterSubjects(r.config.FilterSubjects...), policy))
}

func (r *reader) repeat(read func() error) {
	for {
		time.Sleep(r.busy)
		if err := read(); err != nil {
			r.err = err
			time.Sleep(100 * time.Millisecond)
		}
	}
}

func (r *reader) takeNext(m jetstream.Msg, err error) error {
	if err == nil {
		r.take(m)
	}
	return err
}

func (r *reader) take(m jetstream.Msg) {
	if about, err := m.Metadata(); err == nil {
		r.got = append(r.got, delivery{about.Sequence.Stream, m.Subject(), string(m.Data())})
	}
}

// judge compares the deliveries with the stream. It returns the kind of the first mistake and a description, or "".
func (r *reader) judge(stream []*jetstream.RawStreamMsg) (kind, wrong string) {
	for i := 1; i < len(r.got); i++ {
		if r.got[i].sequence <= r.got[i-1].sequence {
			return "order", fmt.Sprintf("has delivered message %d after %d", r.got[i].sequence, r.got[i-1].sequence)
		}
	}
	stream = slices.DeleteFunc(slices.Clone(stream), func(m *jetstream.RawStreamMsg) bool {
		return !slices.Contains(r.config.FilterSubjects, m.Subject) && r.find(m) < 0
	})
	for i, m := range stream {
		switch at := r.find(m); {
		case at >= 0 && (r.got[at].data != string(m.Data) || !slices.Contains(r.config.FilterSubjects, m.Subject)):
			return "content", fmt.Sprintf("has delivered %q as message %d, which is %q to %s",
				r.got[at].data, m.Sequence, m.Data, m.Subject)
		case at >= 0 && r.fresh && r.excludes(m, stream[i+1:]):
			wrong = fmt.Sprintf("has delivered message %d, which is before its start", m.Sequence)
			if i == 0 {
				wrong += ", and is the first of its subjects"
			}
			return "old message", wrong
		case at >= 0 || len(r.got) == 0 || m.Sequence > r.got[len(r.got)-1].sequence || !r.includes(m):
		case m.Sequence < r.got[0].sequence:
			return "late start", fmt.Sprintf("has missed message %d, before its first one", m.Sequence)
		default:
			return "gap", fmt.Sprintf("has missed message %d, between others", m.Sequence)
		}
	}
	return "", ""
}

func (r *reader) find(m *jetstream.RawStreamMsg) int {
	return slices.IndexFunc(r.got, func(d delivery) bool { return d.sequence == m.Sequence })
}

// includes reports whether the policy promises a message to a consumer that has delivered a later one.
func (r *reader) includes(m *jetstream.RawStreamMsg) bool {
	switch r.config.DeliverPolicy {
	case jetstream.DeliverNewPolicy:
		return m.Sequence >= min(r.after, r.got[0].sequence)
	case jetstream.DeliverLastPolicy: // the documentation does not say at which moment a message is the last
		return m.Sequence >= r.got[0].sequence
	case jetstream.DeliverLastPerSubjectPolicy: // so it is promised only after another one of its subject
		return slices.ContainsFunc(r.got, func(d delivery) bool {
			return d.subject == m.Subject && d.sequence < m.Sequence
		})
	case jetstream.DeliverByStartTimePolicy:
		return !m.Time.Before(*r.config.OptStartTime)
	}
	return m.Sequence >= r.config.OptStartSeq
}

// excludes reports whether a message is before the start of the policy.
func (r *reader) excludes(m *jetstream.RawStreamMsg, later []*jetstream.RawStreamMsg) bool {
	switch r.config.DeliverPolicy {
	case jetstream.DeliverNewPolicy:
		return m.Sequence <= r.before
	case jetstream.DeliverLastPolicy:
		return len(later) > 0 && later[0].Sequence <= r.before
	case jetstream.DeliverLastPerSubjectPolicy: // after its first message, a consumer continues by sequence number
		return m.Sequence == r.got[0].sequence && slices.ContainsFunc(later, func(l *jetstream.RawStreamMsg) bool {
			return l.Subject == m.Subject && l.Sequence <= r.before
		})
	}
	return !r.includes(m)
}

func TestJudge(t *testing.T) {
	var stream []*jetstream.RawStreamMsg
	for i := range uint64(5) {
		stream = append(stream, &jetstream.RawStreamMsg{Sequence: i + 1, Subject: subjects[0]})
	}
	for _, test := range []struct {
		policy jetstream.DeliverPolicy
		got    []uint64
		want   string
	}{
		{jetstream.DeliverAllPolicy, []uint64{1, 2, 3}, ""},
		{jetstream.DeliverAllPolicy, []uint64{1, 2, 2}, "order"},
		{jetstream.DeliverAllPolicy, []uint64{1, 3}, "gap"},
		{jetstream.DeliverAllPolicy, []uint64{2, 3}, "late start"},
		{jetstream.DeliverNewPolicy, []uint64{3, 4, 5}, ""},
		{jetstream.DeliverNewPolicy, []uint64{4, 5}, ""},
		{jetstream.DeliverNewPolicy, []uint64{5}, "late start"},
		{jetstream.DeliverNewPolicy, []uint64{2, 3}, "old message"},
		{jetstream.DeliverLastPolicy, []uint64{2, 3}, ""},
		{jetstream.DeliverLastPolicy, []uint64{1, 2}, "old message"},
		{jetstream.DeliverLastPerSubjectPolicy, []uint64{2, 4}, "gap"},
		{jetstream.DeliverLastPerSubjectPolicy, []uint64{1, 2}, "old message"},
	} {
		r := &reader{fresh: true, before: 2, after: 4}
		r.config.DeliverPolicy, r.config.FilterSubjects = test.policy, subjects
		for _, sequence := range test.got {
			r.got = append(r.got, delivery{sequence: sequence, subject: subjects[0]})
		}
		if kind, wrong := r.judge(stream); kind != test.want {
			t.Errorf("policy %v, messages %v: got %q (%s), want %q", test.policy, test.got, kind, wrong, test.want)
		}
	}
}
