package scenarios_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/protocols/wal"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

type (
	publish   struct{ Value string }
	fetch     struct{ After int64 }
	delivered struct {
		After  int64
		Values []string
	}
)

// serveTopic is a broker with one log, and perhaps a bug.
func serveTopic(bug string) func(p *sim.Process) {
	return func(p *sim.Process) {
		log, records, _ := wal.Open(p.Disk(), "wal")
		var values []string
		for _, record := range records {
			values = append(values, string(record))
		}
		if log.Sync() != nil { // what a killed process has left must not be delivered before it is durable
			p.Halt(errors.New("the disk fails"))
		}
		for {
			from, m, _ := p.Receive(time.Hour)
			switch m := m.(type) {
			case publish:
				isNew := !slices.Contains(values, m.Value) || bug == "takes a request twice"
				if isNew && (bug != "drops a value" || !strings.HasSuffix(m.Value, "-3")) {
					log.Append([]byte(m.Value))
					if log.Sync() != nil {
						p.Halt(errors.New("the disk fails"))
					}
					values = append(values, m.Value)
				}
				p.Send(from, done{})
			case fetch:
				batch := slices.Clone(values[min(int(m.After), len(values)):])
				if bug == "delivers nothing" {
					batch = nil
				}
				if bug == "reverses batches" {
					slices.Reverse(batch)
				}
				p.Send(from, delivered{m.After, batch})
			}
		}
	}
}

func topic(bug string, feed scenarios.Feed) *scenarios.Scenario {
	return scenarios.New("topic", func(w *sim.World) scenarios.Setup {
		broker := w.Serve("broker", serveTopic(bug))
		feed.Publish = func(p *sim.Process, value string) error {
			_, err := p.Call(broker, publish{value}, 100*time.Millisecond)
			return err
		}
		feed.Subscribe = func(p *sim.Process, s *scenarios.Subscription) error {
			answer, err := p.Call(broker, fetch{s.After}, s.For)
			batch, _ := answer.(delivered)
			for i, value := range batch.Values {
				s.Receive(batch.After+int64(i)+1, value)
			}
			return err
		}
		setup := feed.Setup(w)
		setup.Without = []string{"baddisk", "readerror", "writeerror", "diskfull"}
		return setup
	})
}

func TestFeedChecksWhatItPromises(t *testing.T) {
	all := scenarios.Feed{ExactlyOnce: true, InOrder: true}
	for _, c := range []struct {
		bug  string
		feed scenarios.Feed
		want string // the kind of violation
	}{
		{"", all, ""},
		{"drops a value", scenarios.Feed{}, "lost"},
		{"takes a request twice", scenarios.Feed{InOrder: true}, ""},
		{"takes a request twice", all, "duplicate"},
		{"reverses batches", scenarios.Feed{ExactlyOnce: true}, ""},
		{"reverses batches", all, "inconsistent offsets"},
	} {
		var found *checkers.Violation
		for seed := uint64(0); seed < 60 && found == nil; seed++ {
			r, err := topic(c.bug, c.feed).Run(t.Context(), scenarios.Config{Seed: seed})
			if err != nil || r.Verdict == checkers.Unknown {
				t.Fatalf("%q, seed %d: %v, %v", c.bug, seed, r, err)
			}
			if len(r.Violations) > 0 {
				found = &r.Violations[0]
			}
		}
		switch {
		case found == nil && c.want == "":
		case found == nil || c.want == "" || found.Kind != c.want:
			t.Errorf("%q with %+v: got %v, want %q", c.bug, c.feed, found, c.want)
		case c.want == "lost" && !strings.Contains(found.Message, "never received it"):
			t.Errorf("%q: the violation does not speak of a feed: %s", c.bug, found.Message)
		case len(found.Counterexample.Operations) < 2:
			t.Errorf("%q: the violation lacks its operations: %s", c.bug, found.Message)
		}
	}
}

func TestFeedThatDeliversNothingViolatesLiveness(t *testing.T) {
	r, err := topic("delivers nothing", scenarios.Feed{}).Run(t.Context(), scenarios.Config{})
	if err != nil || len(r.Violations) == 0 || r.Violations[0].Checker != "liveness" {
		t.Errorf("got %v, %v: want a violation of liveness", r, err)
	}
}

// A fanOut has a queue for each client, without positions.
type fanOut struct {
	world  *sim.World
	queues [4][]string
	lag    time.Duration // until which it holds back the first value
}

func (f *fanOut) scenario(feed scenarios.Feed, bound time.Duration) *scenarios.Scenario {
	return scenarios.New("fan-out", func(w *sim.World) scenarios.Setup {
		f.world, f.queues = w, [4][]string{}
		feed.Publish, feed.Subscribe = f.publish, f.subscribe
		setup := feed.Setup(w)
		setup.Faults, setup.Bound = "calm", bound
		return setup
	})
}

// publish fails for the third value of each client, which then only the first one gets.
func (f *fanOut) publish(_ *sim.Process, value string) error {
	for client := range f.queues {
		if client > 1 && strings.HasSuffix(value, "-3") {
			return errors.New("a queue is full")
		}
		f.queues[client] = append(f.queues[client], value)
	}
	return nil
}

func (f *fanOut) subscribe(p *sim.Process, s *scenarios.Subscription) error {
	queue := &f.queues[f.world.Client(p.ID())]
	held := 0
	if f.world.Now() < f.lag {
		held = min(1, len(*queue))
	}
	for _, value := range (*queue)[held:] {
		s.Receive(0, value)
	}
	*queue = (*queue)[:held]
	return nil
}

func TestFeedHoldsWithinItsClaims(t *testing.T) {
	for name, test := range map[string]struct {
		broker fanOut
		feed   scenarios.Feed
		bound  time.Duration
		want   checkers.Verdict
	}{
		"a failed publication reaches one client": {fanOut{}, scenarios.Feed{InOrder: true}, 0, checkers.Holds},
		"a value is late":                         {fanOut{lag: 25 * time.Second}, scenarios.Feed{}, 0, checkers.Holds},
		"beyond the bound":                        {fanOut{lag: 25 * time.Second}, scenarios.Feed{}, 7 * time.Second, checkers.Violated},
		"within a long one":                       {fanOut{lag: 5 * time.Minute}, scenarios.Feed{}, 6 * time.Minute, checkers.Holds},
	} {
		for seed := range uint64(5) {
			r, err := test.broker.scenario(test.feed, test.bound).Run(t.Context(), scenarios.Config{Seed: seed})
			if err != nil || r.Verdict != test.want {
				t.Fatalf("%s, seed %d: got %v, %v: want that the verdict is %s", name, seed, r.Violations, err, test.want)
			}
		}
	}
}
