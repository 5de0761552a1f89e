package fleet

import (
	"context"
	"testing"

	"github.com/nats-io/nats.go/jetstream"

	"seedbed.example/internal/search/explore"
)

// A startingConsumer answers as the server does for a consumer that another program is just creating.
type startingConsumer struct{ jetstream.Consumer }

func (startingConsumer) Info(context.Context) (*jetstream.ConsumerInfo, error) {
	return &jetstream.ConsumerInfo{}, nil
}

// A worker never looks again at a hunt that it has found to be over.
func TestHuntIsOverOnlyWhenItsTasksAreAcknowledged(t *testing.T) {
	joined, shared := mustJoin(t, embedded(t).(*client), explore.Hunt{Scenario: failing(), Seeds: 1})
	check := func(when string, shared tasks, want bool) {
		t.Helper()
		if left, err := joined.left(t.Context(), shared); left != want || err != nil {
			t.Errorf("%s: left is %v, %v; want %v", when, left, err, want)
		}
	}
	finish := func(c jetstream.Consumer) {
		t.Helper()
		m, err := c.Next()
		if err == nil {
			err = m.DoubleAck(t.Context())
		}
		if err != nil {
			t.Fatal(err)
		}
	}

	check("with a range of seeds", tasks{findings: shared.findings, seeds: startingConsumer{}}, true)
	if _, err := joined.add(t.Context(), joined.subject("task", "finding", "replay-key"), nil); err != nil {
		t.Fatal(err)
	}
	finish(shared.seeds)
	check("with a finding", tasks{findings: startingConsumer{}, seeds: shared.seeds}, true)
	finish(shared.findings)
	check("after both", shared, false)
}
