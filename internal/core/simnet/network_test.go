package simnet_test

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"seedbed.example/internal/core/simnet"
	"seedbed.example/network"
	"seedbed.example/sim/choice"
)

// newNetwork returns a network with three endpoints and one message type.
func newNetwork(source choice.Source) (n *simnet.Network, vote int) {
	n = simnet.New(source)
	n.Grow(3)
	n.SetLatency(network.Uniform(time.Millisecond, 5*time.Millisecond))
	return n, n.Kind("Vote")
}

// countEffects sends 1,000 messages from 1 to 2, one per millisecond, and
// counts their effects.
func countEffects(n *simnet.Network, kind int) map[simnet.Effect]int {
	counts := make(map[simnet.Effect]int)
	for i := range 1000 {
		counts[n.Send(time.Duration(i)*time.Millisecond, 1, 2, kind, 100).Effects]++
	}
	return counts
}

func TestConditionsApplyAtTheirRate(t *testing.T) {
	for effect, at := range map[simnet.Effect]func(choice.Rate) network.Condition{
		simnet.Lost:       func(r choice.Rate) network.Condition { return network.Condition{Loss: r} },
		simnet.Duplicated: func(r choice.Rate) network.Condition { return network.Condition{Duplicate: r} },
		simnet.Corrupted:  func(r choice.Rate) network.Condition { return network.Condition{Corrupt: r} },
		simnet.Reordered:  func(r choice.Rate) network.Condition { return network.Condition{Reorder: r} },
		simnet.Delayed: func(r choice.Rate) network.Condition {
			return network.Condition{Delay: r, DelayBy: time.Second}
		},
	} {
		for _, rate := range []choice.Rate{0, 30 * choice.Percent, choice.Always} {
			n, kind := newNetwork(choice.Seed(7))
			n.Impose(at(rate))
			got, want := countEffects(n, kind)[effect], 1000*int(rate)/int(choice.Always)
			if got < want-50 || got > want+50 || (rate == 0 && got != 0) || (rate == choice.Always && got != 1000) {
				t.Errorf("%s: %[3]d of 1000 messages at rate %[2]v", effect, rate, got)
			}
			n, kind = newNetwork(choice.Zero{})
			n.Impose(at(rate))
			if got := countEffects(n, kind)[effect]; rate < choice.Always && got != 0 {
				t.Errorf("%s: %[3]d of 1000 messages at rate %[2]v with choice.Zero", effect, rate, got)
			}
		}
	}
}

func TestZeroGivesTheLowestLatency(t *testing.T) {
	for _, latency := range []network.Latency{
		network.Constant(2 * time.Millisecond),
		network.Uniform(time.Millisecond, 5*time.Millisecond),
		network.Exponential(time.Millisecond, 4*time.Millisecond),
		network.LogNormal(2*time.Millisecond, 50),
	} {
		var lowest, total time.Duration
		n, kind := newNetwork(choice.Zero{})
		n.SetLatency(latency)
		lowest = n.Send(0, 1, 2, kind, 1).Delay[0]
		n, kind = newNetwork(choice.Seed(1))
		n.SetLatency(latency)
		for range 10_000 {
			d := n.Send(0, 1, 2, kind, 1).Delay[0]
			if d < lowest {
				t.Fatalf("%v: got %v, but %v with choice.Zero", latency, d, lowest)
			}
			total += d
		}
		t.Logf("%v: minimum %v, mean %v", latency, lowest, total/10_000)
	}
}

func TestLatenciesHaveTheirMeanAndMedian(t *testing.T) {
	sample := func(l network.Latency) (mean, median time.Duration) {
		n, kind := newNetwork(choice.Seed(3))
		n.SetLatency(l)
		const draws = 50_000
		all := make([]time.Duration, draws)
		for i := range all {
			all[i] = n.Send(0, 1, 2, kind, 1).Delay[0]
			mean += all[i] / draws
		}
		slices.Sort(all)
		return mean, all[draws/2]
	}
	near := func(what string, got, want time.Duration) {
		t.Helper()
		if off := got - want; off < -want/50 || off > want/50 {
			t.Errorf("%s: %v, want %v", what, got, want)
		}
	}
	mean, _ := sample(network.Uniform(time.Millisecond, 5*time.Millisecond))
	near("mean of uniform 1ms..5ms", mean, 3*time.Millisecond)
	mean, _ = sample(network.Exponential(time.Millisecond, 4*time.Millisecond))
	near("mean of exponential 1ms+4ms", mean, 5*time.Millisecond)
	mean, median := sample(network.LogNormal(2*time.Millisecond, 50))
	near("median of lognormal 2ms 50%", median, 2*time.Millisecond)
	near("mean of lognormal 2ms 50%", mean, 2266*time.Microsecond) // e^(0.5²/2) times the median
}

func TestCopiesArriveIndependently(t *testing.T) {
	n, kind := newNetwork(choice.Seed(1))
	n.SetLatency(network.Constant(time.Millisecond))
	n.Impose(network.Condition{Duplicate: choice.Always, Delay: 30 * choice.Percent, DelayBy: time.Second})
	together, copyFirst, oneDelayed := 0, 0, 0
	for range 1000 {
		d := n.Send(0, 1, 2, kind, 1)
		switch original, second := d.Delay[0], d.Delay[1]; {
		case original == second:
			together++
		case second < original:
			copyFirst++
		}
		if long := 5 * time.Millisecond; (d.Delay[0] > long) != (d.Delay[1] > long) {
			oneDelayed++
			if got := d.Effects.String(); got != "duplicated, delayed" {
				t.Fatalf("the effects are %q", got)
			}
		}
	}
	if together > 2 || copyFirst < 150 || oneDelayed < 300 {
		t.Errorf("of 1000 pairs, %d arrive together, %d in the reverse order, and %d with only one delayed", together, copyFirst, oneDelayed)
	}
}

// If messages take no time at all, the copy must still not arrive at the same
// time.
func TestCopiesArriveLaterWithoutLatency(t *testing.T) {
	n, kind := newNetwork(choice.Seed(1))
	n.SetLatency(network.Constant(0))
	n.Impose(network.Condition{Duplicate: choice.Always})
	var longest time.Duration
	for range 1000 {
		d := n.Send(0, 1, 2, kind, 1)
		if d.Delay[0] != 0 || d.Delay[1] <= 0 || d.Delay[1] > time.Millisecond {
			t.Fatalf("the copies arrive after %v and %v, want 0s and up to 1ms", d.Delay[0], d.Delay[1])
		}
		longest = max(longest, d.Delay[1])
	}
	if longest < 900*time.Microsecond {
		t.Errorf("the copies arrive after at most %v, want up to 1ms", longest)
	}
}

func TestMessagesAreCorruptedInManyWays(t *testing.T) {
	n, kind := newNetwork(choice.Seed(1))
	n.Impose(network.Condition{Corrupt: 50 * choice.Percent})
	ways := make(map[uint64]bool)
	for range 1000 {
		d := n.Send(0, 1, 2, kind, 1)
		if (d.Corruption != 0) != (d.Effects == simnet.Corrupted) {
			t.Fatalf("got %+v", d)
		}
		ways[d.Corruption] = true
	}
	if len(ways) < 400 {
		t.Errorf("%d kinds of damage in about 500 corrupt messages", len(ways)-1)
	}
}

func TestACutLosesMessagesThatAreSentOrDue(t *testing.T) {
	n, kind := newNetwork(choice.Seed(1))
	cut := n.Impose(network.Condition{From: []int{1}, To: []int{2}, Cut: true})
	if d := n.Send(0, 1, 2, kind, 1); d.Copies != 0 {
		t.Error("a message that was sent on a cut link was not lost")
	}
	if ok, why := n.Arrives(1, 2, kind); ok || why != simnet.Cut {
		t.Error("a message that was due on a cut link arrived")
	}
	for _, other := range [][2]int{{2, 1}, {1, 3}, {3, 2}} {
		if ok, _ := n.Arrives(other[0], other[1], kind); !ok {
			t.Errorf("the cut of 1->2 also cuts %d->%d", other[0], other[1])
		}
	}
	n.Remove(cut)
	if ok, _ := n.Arrives(1, 2, kind); !ok {
		t.Error("the link is still cut")
	}
}

func TestConditionsMayApplyToOneMessageType(t *testing.T) {
	n, vote := newNetwork(choice.Seed(1))
	heartbeat := n.Kind("Heartbeat")
	n.Impose(network.Condition{Kinds: []string{"Heartbeat"}, Cut: true})
	if ok, _ := n.Arrives(1, 2, heartbeat); ok {
		t.Error("a heartbeat arrived")
	}
	if ok, _ := n.Arrives(1, 2, vote); !ok {
		t.Error("a vote was lost")
	}
}

func TestHeldMessagesArriveInOrder(t *testing.T) {
	n, kind := newNetwork(choice.Seed(1))
	n.Impose(network.Condition{HoldUntil: time.Second})
	var last time.Duration
	for i := range 100 {
		now := time.Duration(i) * 9 * time.Millisecond
		at := now + n.Send(now, 1, 2, kind, 1).Delay[0]
		if at < time.Second || at < last {
			t.Fatalf("message %d arrives at %v, the previous one at %v, want both in order and not before 1s", i, at, last)
		}
		last = at
	}
	if at := n.Send(2*time.Second, 1, 2, kind, 1); at.Effects != 0 {
		t.Errorf("got effects %v a second after the messages were released", at.Effects)
	}
}

func TestOrderedLinksKeepTheOrder(t *testing.T) {
	for seed := range choice.Seed(50) {
		n, kind := newNetwork(seed)
		n.Impose(network.Condition{Ordered: true, Reorder: choice.Always / 2, Delay: choice.Always / 10, DelayBy: time.Second, Duplicate: choice.Always / 5})
		var last time.Duration
		for i := range 200 {
			now := time.Duration(i) * time.Millisecond
			d := n.Send(now, 1, 2, kind, 1)
			for c := range d.Copies {
				if at := now + d.Delay[c]; at < last {
					t.Fatalf("seed %d: message %d arrives at %v, before the previous one at %v", seed, i, at, last)
				} else {
					last = at
				}
			}
		}
	}
}

func TestMessagesQueueForBandwidth(t *testing.T) {
	n, kind := newNetwork(choice.Zero{})
	n.Impose(network.Condition{Bandwidth: 1000})
	var arrivals []time.Duration
	for range 3 {
		arrivals = append(arrivals, n.Send(0, 1, 2, kind, 100).Delay[0])
	}
	want := []time.Duration{101 * time.Millisecond, 201 * time.Millisecond, 301 * time.Millisecond}
	if diff := cmp.Diff(want, arrivals); diff != "" {
		t.Error(diff)
	}
}

func TestQueuesAreLimited(t *testing.T) {
	n, kind := newNetwork(choice.Zero{})
	n.Impose(network.Condition{Bandwidth: 1})
	for range 1000 {
		if d := n.Send(time.Hour, 1, 2, kind, math.MaxInt).Delay[0]; d < 0 || d > 11*365*24*time.Hour {
			t.Fatalf("got a delay of %v", d)
		}
	}
}

func TestRegionsHaveTheirOwnLatencies(t *testing.T) {
	n, kind := newNetwork(choice.Zero{})
	near, far := network.Constant(time.Millisecond), network.Constant(80*time.Millisecond)
	if err := n.SetRegions([]int{0, 0, 1}, network.Regions{{near, far}, {far, near}}); err != nil {
		t.Fatal(err)
	}
	for to, want := range map[int]time.Duration{2: time.Millisecond, 3: 80 * time.Millisecond} {
		if got := n.Send(0, 1, to, kind, 1).Delay[0]; got != want {
			t.Errorf("the latency of 1->%d is %v, want %v", to, got, want)
		}
	}
}

func TestRemovingAllConditionsRestoresTheNetwork(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		seed := choice.Seed(rapid.Uint64().Draw(t, "seed"))
		n, kind := newNetwork(seed)
		reference, _ := newNetwork(seed)
		var handles []network.Handle
		for range rapid.IntRange(0, 8).Draw(t, "conditions") {
			c := network.Condition{
				From:      rapid.SliceOfN(rapid.IntRange(1, 3), 0, 2).Draw(t, "from"),
				To:        rapid.SliceOfN(rapid.IntRange(1, 3), 0, 2).Draw(t, "to"),
				Cut:       rapid.Bool().Draw(t, "cut"),
				Loss:      choice.Rate(rapid.IntRange(0, int(choice.Always)).Draw(t, "loss")),
				Bandwidth: rapid.Int64Range(0, 1000).Draw(t, "bandwidth"),
				HoldUntil: time.Duration(rapid.IntRange(0, 1000).Draw(t, "clog")),
			}
			handles = append(handles, n.Impose(c))
			n.Arrives(1, 2, kind)
		}
		for _, i := range rapid.Permutation(handles).Draw(t, "order") {
			n.Remove(i)
		}
		for range 20 {
			if got, want := n.Send(0, 1, 2, kind, 1), reference.Send(0, 1, 2, kind, 1); got != want {
				t.Fatalf("got %+v, want %+v", got, want)
			}
		}
	})
}

func TestParseLatencyReadsWhatStringReturns(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		d := func(name string) time.Duration {
			return time.Duration(rapid.Int64Range(0, int64(time.Minute)).Draw(t, name))
		}
		a, b := d("a"), d("b")
		l := rapid.SampledFrom([]network.Latency{
			network.Constant(a), network.Uniform(a, a+b), network.Exponential(a, b),
			network.LogNormal(a, rapid.IntRange(0, 200).Draw(t, "sigma")),
		}).Draw(t, "latency")
		if got, err := parseLatency(l.String()); err != nil || got != l {
			t.Fatalf("%v was parsed as %v, %v", l, got, err)
		}
	})
}

func TestLatenciesMayHaveSpacesBeforeUnits(t *testing.T) {
	for text, want := range map[string]network.Latency{
		"constant 1 ms":          network.Constant(time.Millisecond),
		"uniform 1 ms .. 1 s":    network.Uniform(time.Millisecond, time.Second),
		"exponential 1 ms + 1 s": network.Exponential(time.Millisecond, time.Second),
		"lognormal 1 ms 50%":     network.LogNormal(time.Millisecond, 50),
	} {
		if got, err := parseLatency(text); err != nil || got != want {
			t.Errorf("%q: got %v and %v, want %v", text, got, err, want)
		}
	}
}

func FuzzParseLatency(f *testing.F) {
	for _, text := range []string{"constant 1ms", "uniform 1ms..5ms", "exponential 1ms+4ms", "lognormal 2ms 50%", "uniform 5ms..1ms", "constant -1s", "", "lognormal 1h 200%", "exponential 1h+1h", "uniform 0s..1h", "lognormal 1ms +5%"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		latency, err := parseLatency(text)
		if err != nil {
			return
		}
		if again, err := parseLatency(latency.String()); err != nil || again != latency {
			t.Fatalf("%q was parsed as %v, and that as %v, %v", text, latency, again, err)
		}
		n, kind := newNetwork(choice.Seed(1))
		n.SetLatency(latency)
		for range 1000 {
			if d := n.Send(0, 1, 2, kind, 1).Delay[0]; d < 0 {
				t.Fatalf("%q gives a latency of %v", text, d)
			}
		}
	})
}

// Lose half of the messages on a link.
func Example() {
	n := simnet.New(choice.Seed(1))
	n.Grow(2)
	n.SetLatency(network.Uniform(time.Millisecond, 5*time.Millisecond))
	vote := n.Kind("Vote")
	n.Impose(network.Condition{From: []int{1}, To: []int{2}, Loss: choice.Always / 2})
	lost := 0
	for range 1000 {
		if n.Send(0, 1, 2, vote, 64).Copies == 0 {
			lost++
		}
	}
	fmt.Println("about half are lost:", lost > 450 && lost < 550)
	// Output: about half are lost: true
}

// BenchmarkSend measures a message on a link with latency, loss and
// duplication.
func BenchmarkSend(b *testing.B) {
	n, kind := newNetwork(choice.Seed(1))
	n.Impose(network.Condition{Loss: choice.Percent, Duplicate: choice.Percent})
	b.ReportAllocs()
	var sum time.Duration
	for b.Loop() {
		sum += n.Send(0, 1, 2, kind, 100).Delay[0]
	}
	benchmarkSink = sum
}

// BenchmarkSendFloor measures three choices, which is the minimum for such a
// message.
func BenchmarkSendFloor(b *testing.B) {
	topic := choice.NewTopic("network latency", "1->2 Vote")
	seed := choice.Seed(1)
	var index uint64
	var sum time.Duration
	for b.Loop() {
		index++
		if seed.Choose(&topic, index, 100) > 0 && seed.Choose(&topic, index, 101) > 0 {
			sum += time.Duration(seed.Choose(&topic, index, 4_000_000))
		}
	}
	benchmarkSink = sum
}

var benchmarkSink time.Duration

func parseLatency(text string) (l network.Latency, err error) {
	err = l.UnmarshalText([]byte(text))
	return l, err
}
