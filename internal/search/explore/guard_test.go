package explore_test

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// careless returns a scenario whose client changes a message that is still on its way.
func careless() *scenarios.Scenario {
	return scenarios.New("careless", func(w *sim.World) scenarios.Setup {
		server := w.Serve("server", func(p *sim.Process) { p.Sleep(sim.MaxTime) })
		w.Go("client", func(p *sim.Process) {
			list := []int{1}
			p.Send(server, list)
			list[0]++
		})
		return scenarios.Setup{Faults: "calm", Span: time.Second}
	})
}

func TestOnlyTheFirstRunsOfASearchAreGuarded(t *testing.T) {
	const from, last = 100, 100 + explore.GuardedRuns - 1
	whole := explore.Hunt{Scenario: careless(), From: from, Seeds: 2 * explore.GuardedRuns, KeepGoing: true}
	var all []uint64
	for seed := uint64(from); seed <= last; seed++ {
		all = append(all, seed)
	}
	for _, c := range []struct {
		name string
		hunt explore.Hunt
		want []uint64
	}{
		{"by default", whole, all},
		{"after most of them", whole.After(explore.GuardedRuns - 2), []uint64{last - 1, last}},
		{"after all of them", whole.After(explore.GuardedRuns), nil},
		{"after two parts", whole.After(explore.GuardedRuns).After(1), nil},
	} {
		var got []uint64
		for _, f := range run(t, c.hunt).Failures {
			got = append(got, f.Seed)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: the seeds %v fail, want %v", c.name, got, c.want)
		}
	}
}
