package simnet_test

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/core/simnet"
	"seedbed.example/network"
	"seedbed.example/sim/choice"
)

// drawCondition draws a condition for three endpoints and two message types.
func drawCondition(t *rapid.T) network.Condition {
	rate := func(name string) choice.Rate {
		return choice.Rate(rapid.SampledFrom([]int{0, 0, 1000, 500_000, 1_000_000}).Draw(t, name))
	}
	ends := rapid.SliceOfNDistinct(rapid.IntRange(1, 3), 0, 2, rapid.ID)
	c := network.Condition{
		From: ends.Draw(t, "from"), To: ends.Draw(t, "to"),
		Kinds:     rapid.SliceOfNDistinct(rapid.SampledFrom([]string{"Vote", "Heartbeat"}), 0, 1, rapid.ID).Draw(t, "kinds"),
		Cut:       rapid.IntRange(0, 2).Draw(t, "cut") == 0,
		Loss:      rate("loss"),
		Duplicate: rate("duplicate"),
		Corrupt:   rate("corrupt"),
		Ordered:   rapid.IntRange(0, 3).Draw(t, "ordered") == 0,
		Reorder:   rate("reorder"),
		Delay:     rate("delay"),
		DelayBy:   time.Duration(rapid.IntRange(0, 1000).Draw(t, "delayBy")) * time.Microsecond,
		HoldUntil: time.Duration(rapid.IntRange(0, 20).Draw(t, "clog")) * time.Millisecond,
		Bandwidth: rapid.SampledFrom([]int64{0, 0, 1000, 100_000}).Draw(t, "bandwidth"),
	}
	if rapid.Bool().Draw(t, "has latency") {
		latency := network.Constant(time.Duration(rapid.IntRange(0, 10).Draw(t, "latency")) * time.Millisecond)
		c.Latency = &latency
	}
	return c
}

// applies reports whether c applies to a message type on a link.
func applies(c network.Condition, from, to int, kind string) bool {
	return (len(c.From) == 0 || slices.Contains(c.From, from)) &&
		(len(c.To) == 0 || slices.Contains(c.To, to)) &&
		(len(c.Kinds) == 0 || slices.Contains(c.Kinds, kind))
}

// combine returns the condition that has the same effect on a link as several
// ones.
func combine(conditions []network.Condition, from, to int, kind string) network.Condition {
	w := network.Condition{From: []int{from}, To: []int{to}, Kinds: []string{kind}}
	for _, c := range conditions {
		if !applies(c, from, to, kind) {
			continue
		}
		w.Cut = w.Cut || c.Cut
		w.Loss, w.Duplicate = max(w.Loss, c.Loss), max(w.Duplicate, c.Duplicate)
		w.Corrupt, w.Ordered = max(w.Corrupt, c.Corrupt), w.Ordered || c.Ordered
		w.Reorder, w.Delay = max(w.Reorder, c.Reorder), max(w.Delay, c.Delay)
		w.DelayBy, w.HoldUntil = max(w.DelayBy, c.DelayBy), max(w.HoldUntil, c.HoldUntil)
		if c.Bandwidth > 0 && (w.Bandwidth == 0 || c.Bandwidth < w.Bandwidth) {
			w.Bandwidth = c.Bandwidth
		}
		if c.Latency != nil {
			w.Latency = c.Latency
		}
	}
	return w
}

func TestOverlappingConditionsAreCombined(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		seed := choice.Seed(rapid.Uint64().Draw(t, "seed"))
		kind := rapid.SampledFrom([]string{"Vote", "Heartbeat"}).Draw(t, "kind")
		from := rapid.IntRange(1, 3).Draw(t, "from")
		to := from%3 + 1
		n, _ := newNetwork(seed)
		var handles []network.Handle
		var conditions []network.Condition
		for range rapid.IntRange(1, 8).Draw(t, "changes") {
			if len(handles) > 0 && rapid.IntRange(0, 3).Draw(t, "remove") == 0 {
				i := rapid.IntRange(0, len(handles)-1).Draw(t, "which")
				n.Remove(handles[i])
				handles, conditions = slices.Delete(handles, i, i+1), slices.Delete(conditions, i, i+1)
			} else {
				c := drawCondition(t)
				handles, conditions = append(handles, n.Impose(c)), append(conditions, c)
			}
			n.Arrives(from, to, n.Kind(kind)) // use the link, because that caches its state
		}
		reference, _ := newNetwork(seed)
		reference.Impose(combine(conditions, from, to, kind))
		for i := range 30 {
			now := time.Duration(i) * time.Millisecond
			if got, want := n.Send(now, from, to, n.Kind(kind), 100), reference.Send(now, from, to, reference.Kind(kind), 100); got != want {
				t.Fatalf("message %d: %+v, want %+v", i, got, want)
			}
			got, _ := n.Arrives(from, to, n.Kind(kind))
			if want, _ := reference.Arrives(from, to, reference.Kind(kind)); got != want {
				t.Fatalf("message %d arrives is %v, want %v", i, got, want)
			}
		}
	})
}

func TestACutLosesNoMessageThatIsNeitherSentNorDueDuringIt(t *testing.T) {
	n, kind := newNetwork(choice.Seed(1))
	if d := n.Send(0, 1, 2, kind, 1); d.Copies != 1 {
		t.Fatal("the message was lost when it was sent")
	}
	n.Remove(n.Impose(network.Condition{Cut: true}))
	if ok, why := n.Arrives(1, 2, kind); !ok {
		t.Errorf("the message was lost: %s", why)
	}
}

func TestRemoveIgnoresUnknownHandles(t *testing.T) {
	n, kind := newNetwork(choice.Seed(1))
	cut := n.Impose(network.Condition{Cut: true})
	n.Remove(cut + 1)
	if ok, _ := n.Arrives(1, 2, kind); ok {
		t.Error("another handle removed the cut")
	}
	n.Remove(cut)
	n.Remove(cut)
	if ok, _ := n.Arrives(1, 2, kind); !ok {
		t.Error("the link is still cut")
	}
}

func TestDelaysAreUniformUpToDelayBy(t *testing.T) {
	for _, by := range []time.Duration{100, 50 * time.Microsecond, 1500 * time.Microsecond, time.Hour} {
		for _, rate := range []choice.Rate{choice.Percent, 30 * choice.Percent, choice.Always, 2 * choice.Always} {
			n, kind := newNetwork(choice.Seed(1))
			n.SetLatency(network.Constant(0))
			n.Impose(network.Condition{Delay: rate, DelayBy: by})
			var delayed, total, longest time.Duration
			for range 20_000 {
				d := n.Send(0, 1, 2, kind, 1)
				if d.Effects == simnet.Delayed {
					delayed++
					total += d.Delay[0]
					longest = max(longest, d.Delay[0])
				} else if d.Delay[0] != 0 {
					t.Fatalf("DelayBy %v at %v: delayed by %v without the effect Delayed", by, rate, d.Delay[0])
				}
			}
			if mean := total / delayed; longest > by || longest < by*9/10 || mean < by*4/10 || mean > by*6/10 {
				t.Errorf("DelayBy %v at %v: the mean delay is %v and the maximum %v", by, rate, mean, longest)
			}
		}
	}
}

func TestReorderedMessagesAreOvertaken(t *testing.T) {
	overtaken, reordered := 0, 0
	n, kind := newNetwork(choice.Seed(1))
	n.Impose(network.Condition{Reorder: 50 * choice.Percent})
	last := n.Send(0, 1, 2, kind, 1)
	for range 1000 {
		d := n.Send(0, 1, 2, kind, 1)
		if last.Effects == simnet.Reordered && d.Effects == 0 {
			reordered++
			if d.Delay[0] < last.Delay[0] {
				overtaken++
			}
		}
		last = d
	}
	if reordered < 100 || overtaken != reordered {
		t.Errorf("%d of %d reordered messages were overtaken", overtaken, reordered)
	}
}

func TestOrderIsKeptWhenHeldMessagesAreReleased(t *testing.T) {
	n, kind := newNetwork(choice.Seed(1))
	n.Impose(network.Condition{Ordered: true})
	hold := n.Impose(network.Condition{HoldUntil: time.Second})
	held := n.Send(0, 1, 2, kind, 1)
	n.Remove(hold)
	later := n.Send(time.Millisecond, 1, 2, kind, 1)
	if at := time.Millisecond + later.Delay[0]; at < held.Delay[0] {
		t.Errorf("a message arrives at %v, before the previous one at %v", at, held.Delay[0])
	}
	other := n.Send(time.Millisecond, 2, 1, kind, 1)
	if other.Delay[0] > 5*time.Millisecond {
		t.Errorf("the other direction is delayed by %v", other.Delay[0])
	}
}

func TestSetRegionsRejectsMissingLatencies(t *testing.T) {
	near, far := network.Constant(time.Millisecond), network.Constant(80*time.Millisecond)
	regions := network.Regions{{near, far}, {far, near}}
	for want, c := range map[string]struct {
		of        []int
		latencies network.Regions
	}{
		"endpoint 2 is in region 2: want 0 to 1":                    {[]int{0, 2}, regions},
		"endpoint 1 is in region -1: want 0 to 1":                   {[]int{-1}, regions},
		"region 1 has latencies to 1 regions: want 2, one for each": {[]int{0, 1}, network.Regions{{near, far}, {near}}},
	} {
		n, kind := newNetwork(choice.Zero{})
		if err := n.SetRegions(c.of, c.latencies); err == nil || err.Error() != want {
			t.Errorf("got error %v, want %s", err, want)
		}
		if got := n.Send(0, 1, 2, kind, 1).Delay[0]; got != time.Millisecond {
			t.Errorf("after the error, the latency of 1->2 is %v", got)
		}
	}
	n, kind := newNetwork(choice.Zero{})
	if err := n.SetRegions([]int{1}, regions); err != nil {
		t.Error(err)
	}
	if got := n.Send(0, 1, 3, kind, 1).Delay[0]; got != 80*time.Millisecond {
		t.Errorf("the latency from region 1 to an endpoint without a region is %v, want 80ms", got)
	}
	if err := n.SetRegions(nil, nil); err != nil {
		t.Error(err)
	}
	if got := n.Send(0, 1, 3, kind, 1).Delay[0]; got != time.Millisecond {
		t.Errorf("without regions, the latency of 1->3 is %v", got)
	}
}

func TestTheLastConditionWithALatencyDeterminesIt(t *testing.T) {
	n, kind := newNetwork(choice.Zero{})
	slow, slower := network.Constant(time.Second), network.Constant(time.Minute)
	check := func(want time.Duration) {
		t.Helper()
		if got := n.Send(0, 1, 2, kind, 1).Delay[0]; got != want {
			t.Errorf("the latency of 1->2 is %v, want %v", got, want)
		}
	}
	check(time.Millisecond)
	first := n.Impose(network.Condition{Latency: &slow})
	check(time.Second)
	second := n.Impose(network.Condition{From: []int{1}, Latency: &slower})
	check(time.Minute)
	n.Remove(second)
	check(time.Second)
	n.Remove(first)
	check(time.Millisecond)
}

func TestDelaysNeverOverflow(t *testing.T) {
	const century = 100 * 365 * 24 * time.Hour
	durations := rapid.SampledFrom([]time.Duration{math.MinInt64, -1, 0, 1, time.Second, time.Hour, 20 * time.Hour, math.MaxInt64})
	sizes := rapid.SampledFrom([]int{math.MinInt, -1, 0, 1, 1000, math.MaxInt32, math.MaxInt})
	rapid.Check(t, func(t *rapid.T) {
		d := func(name string) time.Duration { return durations.Draw(t, name) }
		n, kind := newNetwork(choice.Seed(rapid.Uint64().Draw(t, "seed")))
		n.SetLatency(rapid.SampledFrom([]network.Latency{
			network.Constant(d("constant")), network.Uniform(d("least"), d("most")), network.Exponential(d("above"), d("mean")),
			network.LogNormal(d("median"), sizes.Draw(t, "sigma")),
		}).Draw(t, "latency"))
		n.Impose(network.Condition{
			Ordered: rapid.Bool().Draw(t, "ordered"),
			Delay:   choice.Rate(sizes.Draw(t, "delay")), DelayBy: d("by"), Duplicate: choice.Rate(sizes.Draw(t, "duplicate")),
			Reorder: choice.Rate(sizes.Draw(t, "reorder")), Bandwidth: int64(max(0, sizes.Draw(t, "bandwidth"))), HoldUntil: d("clog"),
		})
		now := time.Duration(rapid.Int64Range(0, int64(century)).Draw(t, "now"))
		for range 20 {
			d := n.Send(now, 1, 2, kind, sizes.Draw(t, "bytes"))
			for i := range d.Copies {
				if d.Delay[i] < 0 || now+d.Delay[i] < now {
					t.Fatalf("at %v: %+v", now, d)
				}
			}
		}
	})
}

func TestKeysOfChoicesNeverChange(t *testing.T) {
	recorder := new(choicelog.Recorder).SetBase(choice.Zero{})
	n, kind := newNetwork(recorder)
	n.Impose(network.Condition{Loss: 1, Reorder: 1, Delay: 1, DelayBy: 1, Duplicate: 1, Corrupt: 1})
	n.Send(0, 1, 2, kind, 1)
	n.Send(0, 3, 1, kind, 1)
	n.Impose(network.Condition{Duplicate: choice.Always, Corrupt: choice.Always})
	n.Send(0, 1, 2, kind, 1)
	var keys []string
	for _, d := range recorder.Decisions() {
		keys = append(keys, d.Key.String())
	}
	var want []string
	expect := func(about string, domains ...string) {
		for _, domain := range domains {
			want = append(want, fmt.Sprintf("network %s, %s", domain, about))
		}
	}
	expect("1->2 Vote, #0", "loss", "latency", "reorder", "delay", "duplicate", "corruption")
	expect("3->1 Vote, #0", "loss", "latency", "reorder", "delay", "duplicate", "corruption")
	expect("1->2 Vote, #1", "loss", "latency", "reorder", "delay", "duplicate",
		"latency of the copy", "reorder of the copy", "delay of the copy", "corruption", "damage")
	if diff := cmp.Diff(want, keys); diff != "" {
		t.Errorf("existing repro files are no longer valid (-want +got):\n%s", diff)
	}
}
