package fleet

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/nats-io/nats-server/v2/server"

	"seedbed.example/internal/search/explore"
)

// On a busy computer the server's answer can come after the client has stopped waiting for it.
func TestResultThatIsLostOnTheWayIsReadAgain(t *testing.T) {
	for name, results := range map[string][]string{"the last": {"a"}, "one before others": {"a", "b", "c"}} {
		t.Run(name, func(t *testing.T) {
			joined, _ := mustJoin(t, embedded(t).(*client), explore.Hunt{Scenario: failing(), Seeds: 1})
			for _, result := range results {
				if _, err := joined.add(t.Context(), joined.subject("result", "seeds", result), nil); err != nil {
					t.Fatal(err)
				}
			}
			reader := resultReader{hunt: joined}
			if err := reader.subscribe(t.Context()); err != nil {
				t.Fatal(err)
			}
			if _, err := reader.consumer.Next(); err != nil { // this is the loss
				t.Fatal(err)
			}

			var got []string
			for tries := 0; tries < 50 && len(got) < len(results); tries++ {
				messages, err := reader.read(t.Context())
				if err != nil {
					t.Fatal(err)
				}
				for _, m := range messages {
					got = append(got, nameOf(m))
				}
			}
			if diff := cmp.Diff(results, got); diff != "" {
				t.Errorf("-stored +read:\n%s", diff)
			}
		})
	}
}

func TestResultsAreReadInTheBatchesThatTheServerAllows(t *testing.T) {
	const limit = 2
	port := serveWith(t, &server.Options{JetStreamLimits: server.JSLimitOpts{MaxRequestBatch: limit}})
	joined, _ := mustJoin(t, clientOf(t, port), explore.Hunt{Scenario: failing(), Seeds: 1})
	const results = 5
	for i := range results {
		if _, err := joined.add(t.Context(), joined.subject("result", "seeds", fmt.Sprint(i)), nil); err != nil {
			t.Fatal(err)
		}
	}
	reader := resultReader{hunt: joined}
	read := 0
	for tries := 0; tries < 50 && read < results; tries++ {
		messages, err := reader.read(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		read += len(messages)
	}
	if read != results {
		t.Fatalf("%d of %d results are read", read, results)
	}

	// Any other refusal is an error, since the server would refuse a new consumer the same.
	reader.consumer.CachedInfo().Config.MaxRequestBatch = limit + 1
	if _, err := reader.read(t.Context()); err == nil || !strings.Contains(err.Error(), "MaxRequestBatch of 2") {
		t.Errorf("got the error %v, want the refusal of the server", err)
	}
}
