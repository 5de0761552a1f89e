package checkers

import (
	"fmt"
	"math"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// classic returns a history of one register with few values, as Jepsen's classic workload has. An operation that times out
// takes effect at once, much later or never. Some answers are made up.
func classic(seed choice.Seed, operations, clients, values int, unknown, wrong choice.Rate) *history.History {
	draw := choice.NewStream(seed, "test", "classic")
	value := func() string { return fmt.Sprint(draw.N(uint64(values))) }
	h, store := new(history.History), make(map[string]history.Output)
	ids, answers := make(map[int]history.ID), make(map[int]history.Output)
	var late []history.Input
	for now := time.Duration(0); h.Len() < operations || len(ids) > 0; now++ {
		if len(late) > 0 && draw.N(40) == 0 {
			apply(store, late[0])
			late = late[1:]
		}
		client := 1 + int(draw.N(uint64(clients)))
		id, busy := ids[client]
		out, answered := answers[client]
		switch {
		case !busy && h.Len() < operations:
			in := []history.Input{{F: history.Read}, {F: history.Write, Value: value()}, {F: history.CAS, Old: value(), Value: value()}}[draw.N(3)]
			if seed%4 == 0 && draw.N(10) == 0 {
				in = history.Input{F: history.Delete}
			}
			ids[client] = h.Invoke(client, now, in)
		case !busy:
		case !answered && draw.Occurs(unknown):
			in := input(&h.Operations()[id])
			switch draw.N(3) {
			case 0:
				apply(store, in)
			case 1:
				late = append(late, in)
			}
			h.Return(id, now, history.Unknown, nil)
			delete(ids, client)
		case !answered:
			answers[client] = apply(store, input(&h.Operations()[id]))
		default:
			if f := input(&h.Operations()[id]).F; f == history.Read && draw.Occurs(wrong) {
				out = []history.Output{{}, {Value: value(), Found: true}, {Value: value(), Found: true}}[draw.N(3)]
			} else if f == history.CAS && draw.Occurs(wrong) {
				out.Applied = !out.Applied
			}
			h.Return(id, now, history.OK, out)
			delete(ids, client)
			delete(answers, client)
		}
	}
	return h
}

func TestLongHistoriesWithRepeatedValuesAndTimeoutsTakeFewSteps(t *testing.T) {
	const operations = 3000
	for seed := choice.Seed(1); seed <= 3; seed++ {
		h := classic(seed, operations, 5, 5, 5*choice.Percent, 0)
		if result := LinearizableInSteps(t.Context(), h, kv(), 200*operations); result.Verdict != Holds {
			t.Errorf("seed %d: %v, want linearizable", seed, result)
		}
		wrong := withEmptyRead(h)
		c := LinearizableInSteps(t.Context(), h, kv(), 10*operations).Counterexample
		if c == nil || c.Unexplained.Invoked != wrong.Invoked || len(c.Operations) != 2 {
			t.Errorf("seed %d: the counterexample is %v, want the read of event %d and a write", seed, c, wrong.Invoked)
		}
	}
}

// Concurrent writes have a configuration for each of their subsets, and each one leads to dozens of others.
func TestSweepKeepsWithinItsStepsAndItsMemory(t *testing.T) {
	const writes = 40
	var all []access
	for i := range int64(writes) {
		all = append(all, access{call: i, ret: writes + i, needs: none, sets: int32(1 + i%5)})
	}
	all = append(all, access{call: 100, ret: 102, needs: 1, sets: none}, access{call: 101, ret: 103, needs: 2, sets: none})

	const most = 20_000 // configurations
	for name, a := range map[string]*allowance{
		"steps":  {ctx: t.Context(), work: most, memory: searchMemory},
		"memory": {ctx: t.Context(), work: 10 * most, memory: most * entryOverhead},
	} {
		s := newSweep(all)
		got := s.decide(math.MaxInt, a).result
		if got != porcupine.Unknown || len(s.reached) > most+2*writes {
			t.Errorf("with a limit of %s: %v with %d configurations, want unknown with about %d", name, got, len(s.reached), most)
		}
	}
}
