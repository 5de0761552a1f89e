package choice

import (
	"fmt"
	"testing"

	"pgregory.net/rapid"
)

// delayTopics returns the topics for the delays of some flows of messages.
func delayTopics(flows int) []Topic {
	topics := make([]Topic, flows)
	for i := range topics {
		topics[i] = NewTopic("network delay", fmt.Sprintf("1->%d AppendEntries", i))
	}
	return topics
}

func TestPCTAnswersDependOnlyOnTheKey(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		seed := rapid.Uint64().Draw(t, "seed")
		changes, steps := rapid.Uint64Range(0, 20).Draw(t, "changes"), rapid.Uint64Range(1, 200).Draw(t, "steps")
		topics := append(delayTopics(3), NewTopic("rand", "node 1 election timeout"), NewTopic("network loss", "1->2 Vote"))
		type key struct{ topic, index uint64 }
		keys := rapid.SliceOfN(rapid.Custom(func(t *rapid.T) key {
			return key{rapid.Uint64Range(0, uint64(len(topics)-1)).Draw(t, "topic"), rapid.Uint64Range(0, 100).Draw(t, "index")}
		}), 1, 30).Draw(t, "keys")
		n := rapid.Uint64Range(1, 1<<40).Draw(t, "n")
		together := newPCT(seed, changes, steps)
		for _, k := range keys {
			got := together.Choose(&topics[k.topic], k.index, n)
			alone := newPCT(seed, changes, steps).Choose(&topics[k.topic], k.index, n)
			if got != alone || got >= n {
				t.Fatalf("%s, #%d: got %d of [0, %d) after other choices, and %d without them", topics[k.topic].Subject, k.index, got, n, alone)
			}
		}
	})
}

func TestPCTChangesAPriorityOnlyToTheLowest(t *testing.T) {
	const flows, steps, n, changes = 100, 100, uint64(Always), 5
	changed, slow, fast := 0, 0, 0
	for seed := range uint64(20) {
		source := newPCT(seed, changes, flows*steps)
		for _, topic := range delayTopics(flows) {
			first := source.Choose(&topic, 0, n)
			last := first
			for step := range uint64(steps) {
				answer := source.Choose(&topic, step, n)
				if answer != last {
					if answer != n-1 {
						t.Fatalf("seed %d, %s: the delay changes from %d of %d at step %d to %d, want the maximum", seed, topic.Subject, last, n, step, answer)
					}
					changed++
				}
				last = answer
			}
			if first >= n/4 {
				slow++
			}
			if first < n/1000 {
				fast++
			}
		}
	}
	if changed < 20*changes*7/10 || changed > 20*changes*13/10 {
		t.Errorf("%d changes of priority in 20 runs, want about %d in each", changed, changes)
	}
	if slow < 20*flows/20 || fast < 20*flows/4 {
		t.Errorf("of %d flows, %d have at least a quarter of the maximum delay, want some, and %d less than a thousandth, want many", 20*flows, slow, fast)
	}
}

func TestPCTAnswersChoicesOtherThanDurationsLikeSeed(t *testing.T) {
	source, seed := newPCT(7, 3, 1000), Seed(7)
	for _, test := range []struct {
		domain string
		n      uint64
	}{{"network loss", 1_000_000}, {"network latency", 1 << 20}, {"rand", 31}} {
		topic := NewTopic(test.domain, "client 6 operation")
		for i := range uint64(100) {
			if got, want := source.Choose(&topic, i, test.n), seed.Choose(&topic, i, test.n); got != want {
				t.Fatalf("%s #%d: got %d, want %d", test.domain, i, got, want)
			}
		}
	}
}

// Otherwise, two servers with the same priority would split every vote.
func TestPCTTimersWithTheSamePriorityDiffer(t *testing.T) {
	source := newPCT(7, 0, 1000)
	topic := NewTopic("rand", "node 1 election timeout")
	seen := make(map[uint64]bool)
	for i := range uint64(100) {
		seen[source.Choose(&topic, i, 150_000_000)] = true
	}
	if len(seen) < 90 {
		t.Errorf("a timer had %d different durations in 100 steps", len(seen))
	}
}
