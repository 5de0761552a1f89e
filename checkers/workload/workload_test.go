package workload

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/sim/history"
)

// A serial is a history in which each operation takes a millisecond, and so does the pause after it.
type serial struct{ history.History }

func (s *serial) do(client int, in history.Input, out history.Output) {
	now := time.Duration(2*s.Len()) * time.Millisecond
	s.Return(s.Invoke(client, now, in), now+time.Millisecond, history.OK, out)
}

// parse returns a history from lines such as "read -> [1 2]" and "poll -> ?". The key may come first: "x: insert 1".
func parse(lines ...string) *history.History {
	var s serial
	for _, line := range lines {
		var in history.Input
		if key, rest, ok := strings.Cut(line, ": "); ok {
			in.Key, line = key, rest
		}
		call, answer, found := strings.Cut(line, " -> ")
		name, value, _ := strings.Cut(call, " ")
		for f := range history.Subscribe + 1 {
			if f.String() == name {
				in.F = f
			}
		}
		if in.F == history.Add {
			in.Amount, _ = strconv.ParseInt(value, 10, 64)
		} else {
			in.Value = value
		}
		if answer == "?" {
			s.Return(s.Invoke(1, 0, in), 0, history.Unknown, nil)
		} else {
			s.do(1, in, history.Output{Value: answer, Found: found})
		}
	}
	return &s.History
}

func TestResults(t *testing.T) {
	const three = "send x=a, x=b, x=c -> x=a@0, x=b@2, x=c@4"
	const most = "add 9223372036854775807"
	for _, test := range []struct {
		p     Property
		lines []string
		want  string
	}{
		{Counter{}, []string{most, most, "read -> 18446744073709551614"}, "holds"},
		{Counter{}, []string{most, most, "read -> -2"}, "read -2, but the adds allow only 18446744073709551614"},
		{Counter{}, []string{"x: add 1", "y: read", "x: read -> 0"}, `violated key "x": too low`},
		{Counter{}, []string{"x: add 1", "y: read"}, `unknown key "x": the counter was never read`},
		{Counter{}, []string{"read -> [1]"}, `read of client 1, called in event 1: it read "[1]": want an integer`},
		{Counter{}, []string{"insert 1"}, "the model counter-bounds supports only add, read"},
		{Counter{Eventual: true}, []string{most + " -> ?", most + " -> ?", most + " -> ?", "read -> 5"},
			"unknown the adds of unknown outcome have too many sums"},
		{Counter{Eventual: true}, []string{most, most, "add 2 -> ?", "read -> 18446744073709551615"}, "impossible sum"},
		{Set{}, []string{"add 1", "insert 2", "read -> [2 1]"}, "holds"},
		{Set{}, []string{"read -> []", "insert 1"}, "unknown the set has no final read"},
		{Set{}, []string{"read -> 1"}, "want elements such as"},
		{Bank{}, []string{"read -> a=1 b=nil"}, `nil balance: client 1 read nil in the account "b"`},
		{Bank{}, []string{"read -> a=2 b=-1"}, `negative balance: client 1 read -1 in the account "b"`},
		{Bank{}, []string{"read -> a=2", "read"}, "add up to 0, but those of the first read to 2"},
		{Bank{}, []string{"x: read -> a=2", "y: read -> a=3"}, "holds"},
		{Bank{Accounts: []string{"a"}}, []string{"read -> a=1 b=0"}, "violated unexpected account"},
		{Sequential{}, []string{"read -> [1]"}, "unknown"},
		{Bank{}, []string{"read -> 7"}, "want balances such as"},
		{TotalQueue{}, []string{"enqueue 1", "dequeue -> 1", "drain -> [1]"}, "holds"},
		{TotalQueue{}, []string{"enqueue 1"}, "unknown the queue was not drained"},
		{LongFork{}, []string{"txn r x, r y -> r x 1, r y", "txn r x, r y -> r x, r y 1"},
			"client 1 read x but not y"},
		{LongFork{}, []string{"txn w x 1 -> w x 1", "txn w x 2 -> w x 2"}, "unknown x is written twice"},
		{LongFork{}, []string{"txn r x -> r x 1", "txn r x -> r x 2"}, "unknown x has the values 1 and 2"},
		{LongFork{}, []string{"txn r x, w x 1, r x, r y -> r x, w x 1, r x 1, r y 1"}, "holds"},
		{LongFork{}, []string{"txn append x 1 -> append x 1"}, "want only reads and writes"},
		{Kafka{}, []string{"send x=a, x=b -> x=a@0, x=b@1", "subscribe [x]", "poll -> x=b@1, x=a@0"},
			"polled offset 1 and then 0"},
		{Kafka{}, []string{"send x=a, x=b, x=c -> x=a@0, x=b@1, x=c@2", "subscribe [x]", "poll -> x=a@0, x=c@2",
			"poll -> x=b@1"}, "polled offset 0 and then 2"},
		{Kafka{}, []string{"send x=a, x=b -> x=a@0, x=b@1", "subscribe [x]", "poll -> x=b@1", "poll -> x=a@0"},
			"holds"},
		{Kafka{}, []string{"send x=a, x=b -> x=a@0, x=b@1", "subscribe [x]", "poll -> x=a@0, x=b@1 | x=a@0"}, "holds"},
		{Kafka{}, []string{"send x=a, x=b -> x=a@0, x=b@1", "assign [x]", "poll -> x=a@0, x=b@1 | x=a@0"},
			"nonmonotonic poll"},
		{Kafka{}, []string{"send x=a, y=a -> x=a@5, y=a@0", "poll -> y=a@0, x=a@5"}, "holds"},
		{Kafka{}, []string{"send x=a -> x=a@0", "send x=a -> x=a@1", "poll -> x=a@0, x=a@1"}, "holds"},
		{Kafka{}, []string{"send x=a, y=b -> x=a@0, y=b@0", "poll -> x=a@0, y=b@0", "assign [y]", "poll -> x=a@0"},
			"holds"},
		{Kafka{}, []string{"send x=a -> x=a", "send x=b -> x=b", "poll -> x=b@0, x=a@1"}, "nonmonotonic send"},
		{Kafka{}, []string{three, "poll -> x=a@0", "poll -> x=c@4"}, `offset 0 and then 4, although offset 2 has "b"`},
		{Kafka{}, []string{three, "poll -> x=a@0", "poll -> ?", "poll -> x=c@4"}, "unknown no poll has 1"},
		{Kafka{}, []string{three, "poll -> ?", "poll -> x=a@0, x=c@4"}, "violated lost write"},
		{Kafka{}, []string{"send x=a -> x=a"}, "unknown no poll has 1 acknowledged record"},
		{Kafka{}, []string{"send x=a -> x=b@0"}, "want the same records"},
		{Kafka{}, []string{"poll -> x=a"}, "a polled record has no offset"},
	} {
		r, err := Check(t.Context(), parse(test.lines...), test.p)
		got := fmt.Sprint(r.Verdict, " ", r.Reason)
		for _, v := range r.Violations {
			got += v.Message
		}
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, test.want) {
			t.Errorf("%T of %q: got %s\nwant %s", test.p, test.lines, got, test.want)
		}
	}
}

func TestManyAddsOfUnknownOutcome(t *testing.T) {
	var even, scattered []string
	for i := range 5000 {
		even = append(even, fmt.Sprintf("add %d -> ?", 2+i%3*2))
	}
	for i := range 40 {
		scattered = append(scattered, fmt.Sprintf("add %d -> ?", 2<<i))
	}
	for _, test := range []struct {
		lines []string
		want  checkers.Verdict
	}{
		{slices.Concat(even, []string{"read -> 9000"}), checkers.Holds},
		{slices.Concat(even, []string{"read -> 9001"}), checkers.Violated},
		{slices.Concat(scattered[:21], []string{"read -> 9001"}), checkers.Violated},
		{slices.Concat(scattered, []string{"read -> 9001"}), checkers.Unknown},
	} {
		r, err := Check(t.Context(), parse(test.lines...), Counter{Eventual: true})
		if err != nil || r.Verdict != test.want {
			t.Errorf("%d operations: got %+v, %v; want %s", len(test.lines), r, err, test.want)
		}
	}
}

func TestSetFullMeasuresItsElements(t *testing.T) {
	r, err := Check(t.Context(), parse(
		"insert stale", "insert lost", "insert fresh", // they return at 1, 3 and 5 ms
		"read -> [fresh lost]", "read -> [fresh lost]", "read -> [fresh stale]", // called at 6, 8 and 10 ms
		"insert late",
	), SetFull{})
	const want = "[{attempted 4} {acknowledged 4} {lost 1} {stable 2} {stale 1} {never read 1}] " +
		"[{stable 0s 7ms 7ms 7ms 7ms} {lost 5ms 5ms 5ms 5ms 5ms}]"
	if got := fmt.Sprint(r.Counts, r.Latencies); err != nil || got != want {
		t.Errorf("got %s, %v\nwant %s", got, err, want)
	}
}

func TestALongReadGivesAShortMessage(t *testing.T) {
	h := long(Set{}, 2000).After(history.Input{F: history.Insert, Value: "first"})
	r, err := Check(t.Context(), h, Set{})
	if err != nil || len(r.Violations) != 1 || len(r.Violations[0].Message) > 400 {
		t.Errorf("got %v, %v; want one short violation", r.Violations, err)
	}
}

var properties = []Property{
	Counter{}, Set{}, SetFull{}, Queue{}, TotalQueue{}, Bank{}, UniqueIDs{}, LongFork{}, Kafka{}, Comments{},
	Sequential{},
}

// long returns a correct history of n operations, where n is a multiple of 20.
func long(p Property, n int) *history.History {
	var s serial
	var inserted []string
	for i := range n {
		value, previous, even := strconv.Itoa(i), strconv.Itoa(i-1), i%2 == 0
		in, out := history.Input{F: history.Read}, history.Output{Value: previous, Found: true}
		switch p.(type) {
		case Counter:
			if out.Value = strconv.Itoa(i + 1); even {
				in = history.Input{F: history.Add, Amount: 2}
			}
		case Set, SetFull, Comments:
			if (i+1)%(n/4) == 0 {
				out = history.Elements(inserted...)
			} else {
				in, inserted = history.Input{F: history.Insert, Value: value}, append(inserted, value)
			}
		case Queue, TotalQueue:
			if in.F = history.Dequeue; even {
				in = history.Input{F: history.Enqueue, Value: value}
			}
		case Bank:
			if out.Value = "0=10 1=20 2=5 3=15 4=0 5=25 6=20 7=5"; even {
				in = history.Input{F: history.Transfer, From: "0", To: "1", Amount: 1}
			}
		case UniqueIDs:
			in.F = history.Generate
		case LongFork:
			in = history.Input{F: history.Txn, Value: fmt.Sprintf("r %d, r %d", i-1, i+1)}
			if out.Value = fmt.Sprintf("r %d 1, r %d", i-1, i+1); even {
				in.Value = "w " + value + " 1"
				out.Value = in.Value
			}
		case Kafka:
			record := history.Record{Key: strconv.Itoa(i / 2 % 10), Value: strconv.Itoa(i / 2), Offset: int64(i / 20)}
			if in.F, out = history.Poll, history.Records(record); even {
				in = history.SendRecords(record)
			}
		case Sequential:
			out.Value = "[nil nil b a]"
		}
		s.do(i%2, in, out)
	}
	return &s.History
}

// A countdown is a context that ends after it has been asked a number of times.
type countdown struct {
	context.Context
	left int
}

func (c *countdown) Err() error {
	if c.left--; c.left < 0 {
		return context.Canceled
	}
	return nil
}

func TestACheckThatIsStoppedAnywhereIsUnknown(t *testing.T) {
	for _, p := range properties {
		h := long(p, 2000)
		for asked := 0; ; asked++ {
			ctx := &countdown{t.Context(), asked}
			r, err := Check(ctx, h, p)
			if ctx.left >= 0 {
				if err != nil || r.Verdict != checkers.Holds || asked < 3 {
					t.Errorf("%T: got %+v, %v after %d looks at the context; want holds after more", p, r, err, asked)
				}
				break
			}
			if err != nil || r.Verdict != checkers.Unknown || !strings.Contains(r.Reason, "out of time") {
				t.Fatalf("%T, stopped at look %d: got %+v, %v; want unknown", p, asked, r, err)
			}
		}
	}
}

func BenchmarkMillionOperations(b *testing.B) {
	for _, p := range properties {
		b.Run(p.Checker(), func(b *testing.B) {
			h := long(p, 1_000_000)
			b.ReportAllocs()
			for b.Loop() {
				if r, err := Check(b.Context(), h, p); err != nil || r.Verdict != checkers.Holds {
					b.Fatal(r, err)
				}
			}
		})
	}
}
