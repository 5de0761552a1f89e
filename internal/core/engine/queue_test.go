package engine

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/sim/choice"
)

// The queue must behave as a sorted list does.
func TestQueueOrdersByTimeThenByPush(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var q queue
		var model []entry
		for i, at := range rapid.SliceOfN(rapid.IntRange(-5, 20), 1, 300).Draw(t, "operations") {
			if at >= 0 { // else pop
				e := entry{at: time.Duration(at), ref: uint32(i)}
				q.push(e)
				e.seq = q.seq - 1
				model = append(model, e)
				slices.SortStableFunc(model, func(a, b entry) int { return cmp.Compare(a.at, b.at) })
			} else if len(model) > 0 {
				if got := q.pop(); got != model[0] {
					t.Fatalf("popped %+v, want %+v", got, model[0])
				}
				model = model[1:]
			}
			if q.len() != len(model) {
				t.Fatalf("%d events, want %d", q.len(), len(model))
			}
		}
		for _, want := range model {
			if got := q.pop(); got != want {
				t.Fatalf("popped %+v, want %+v", got, want)
			}
		}
	})
}

func TestRing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var r ring[int]
		var model []int
		for i, push := range rapid.SliceOf(rapid.Bool()).Draw(t, "pushes") {
			if push {
				r.push(i)
				model = append(model, i)
			} else if len(model) > 0 {
				if got := r.pop(); got != model[0] {
					t.Fatalf("popped %d, want %d", got, model[0])
				}
				model = model[1:]
			}
			if r.len() != len(model) {
				t.Fatalf("%d values, want %d", r.len(), len(model))
			}
		}
	})
}

func TestReplaceAndDiscardOrderAsPopAndPushDo(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var q, model queue
		var now time.Duration
		for i, delay := range rapid.SliceOfN(rapid.IntRange(-8, 20), 50, 300).Draw(t, "operations") {
			e := entry{at: now + time.Duration(delay/2), ref: uint32(i)}
			switch {
			case delay >= 0 && delay%2 == 0:
				q.replace(e)
				model.push(e)
			case delay >= 0:
				q.push(e)
				model.push(e)
			case model.len() > 0:
				q.discard()
				got, want := q.next(), model.pop()
				if now = want.at; got != want {
					t.Fatalf("next is %+v, want %+v", got, want)
				}
			}
		}
		if q.discard(); q.len() != model.len() {
			t.Fatalf("%d events, want %d", q.len(), model.len())
		}
	})
}

// BenchmarkDeliverFloor does the same job in a bare loop: two random numbers, a heap,
// a hash of two words, and a call of an interface method.
func BenchmarkDeliverFloor(b *testing.B) {
	var q queue
	var h Hash
	seed, topic := choice.Seed(1), choice.NewTopic("network latency", "1->2")
	sink := &sinkNode{}
	nodes := []Node{sink, sink}
	messages := make([]Message, 64)
	for i := range messages {
		messages[i] = &ping{}
	}
	for i := range 50 {
		q.push(entry{at: time.Duration(i), ref: uint32(i)})
	}
	var index uint64
	b.ReportAllocs()
	for b.Loop() {
		e := q.pop()
		nodes[e.ref&1].Receive(NodeID(e.ref), messages[e.ref])
		index++
		e.at += time.Duration(seed.Choose(&topic, index, 4_000_000)) + time.Millisecond
		if seed.Choose(&topic, index, 1000) < 999 {
			h.add(uint64(e.at), uint64(e.ref))
		}
		q.push(e)
	}
	benchmarkSink = uint64(h)
}

type sinkNode struct{ n uint64 }

func (s *sinkNode) Receive(NodeID, Message) { s.n++ }

var benchmarkSink uint64

// BenchmarkQueue measures one pop and one push with a constant number of events. Its
// floor is a plain 4-ary heap that orders events only by time.
func BenchmarkQueue(b *testing.B) {
	for _, pending := range []int{100, 100_000} {
		b.Run(fmt.Sprint(pending), func(b *testing.B) {
			var q queue
			draw := choice.NewStream(choice.Seed(1), "bench", "queue")
			for range pending {
				q.push(entry{at: time.Duration(draw.N(1 << 20))})
			}
			b.ReportAllocs()
			for b.Loop() {
				e := q.pop()
				e.at += time.Duration(draw.N(1 << 20))
				q.push(e)
			}
		})
		b.Run(fmt.Sprintf("%d-floor", pending), func(b *testing.B) {
			var h bareHeap
			draw := choice.NewStream(choice.Seed(1), "bench", "queue")
			for range pending {
				h.push(entry{at: time.Duration(draw.N(1 << 20))})
			}
			b.ReportAllocs()
			for b.Loop() {
				e := h.pop()
				e.at += time.Duration(draw.N(1 << 20))
				h.push(e)
			}
		})
	}
}

// bareHeap is a plain 4-ary heap.
type bareHeap []entry

func (h *bareHeap) push(e entry) {
	*h = append(*h, e)
	heap, i := *h, len(*h)-1
	for i > 0 && e.at < heap[(i-1)/4].at {
		heap[i] = heap[(i-1)/4]
		i = (i - 1) / 4
	}
	heap[i] = e
}

func (h *bareHeap) pop() entry {
	heap := (*h)[:len(*h)-1]
	first, last := (*h)[0], (*h)[len(heap)]
	*h = heap
	i := 0
	for child := 1; child < len(heap); child = 4*i + 1 {
		least := child
		for c := child + 1; c < min(child+4, len(heap)); c++ {
			if heap[c].at < heap[least].at {
				least = c
			}
		}
		if heap[least].at >= last.at {
			break
		}
		heap[i] = heap[least]
		i = least
	}
	heap[i] = last
	return first
}

// ping is a message.
type ping struct{}
