package partition

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/sim"
)

var assignments = map[string]Assignment{"one point": Ring{1}, "ring": Ring{100}, "ranges": Ranges{}, "modulo": Modulo{110}}

// ids returns the addresses of n servers.
func ids(n int) (all []sim.NodeID) {
	for i := range n {
		all = append(all, sim.NodeID(i+2))
	}
	return all
}

// moved returns the share of keys with another owner, in percent, and whether all of them went to one server.
func moved(a Assignment, before, after Shards, to sim.NodeID) (percent int, onlyTo bool) {
	const keys = 10_000
	onlyTo = true
	for i := range keys {
		position := a.Position(fmt.Sprintf("key %04d", i))
		if owner := after.Owner(position); owner != before.Owner(position) {
			percent++
			onlyTo = onlyTo && owner == to
		}
	}
	return percent * 100 / keys, onlyTo
}

// A new server should get 1/n of the keys, and no key should move between others.
func TestWhatMovesWhenAServerIsAdded(t *testing.T) {
	for name, test := range map[string]struct {
		least, most int
		onlyToNew   bool
	}{
		"one point": {1, 30, true},
		"ring":      {7, 12, true},
		"ranges":    {7, 12, true},
		"modulo":    {88, 93, false},
	} {
		a, now := assignments[name], Shards{{}}
		if name == "ranges" {
			for i := range 99 {
				now = now.split(fmt.Sprintf("key %02d", i+1))
			}
		}
		before := a.assign(ids(10), now)
		after := a.assign(ids(11), before)
		percent, onlyToNew := moved(a, before, after, 12)
		if percent < test.least || percent > test.most || onlyToNew != test.onlyToNew {
			t.Errorf("%s: %d%% of the keys move, only to the new server: %v", name, percent, onlyToNew)
		}
	}
}

// Whatever the servers were before, all shards belong to one of the current ones, and nothing
// moves if the same ones are assigned again.
func TestAssignmentsAreComplete(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		name := rapid.SampledFrom([]string{"one point", "ring", "ranges", "modulo"}).Draw(t, "assignment")
		a, shards := assignments[name], Shards{{}}
		for range rapid.IntRange(1, 5).Draw(t, "changes") {
			servers := rapid.SliceOfNDistinct(rapid.SampledFrom(ids(9)), 1, 9, rapid.ID[sim.NodeID]).Draw(t, "servers")
			shards = a.assign(servers, shards)
			if name == "ranges" {
				shards = shards.split(rapid.StringMatching("[a-z]").Draw(t, "split"))
			}
			if !slices.IsSortedFunc(shards, func(a, b Shard) int { return strings.Compare(a.Begin, b.Begin) }) || shards[0].Begin != "" {
				t.Fatalf("not sorted from the first position: %v", shards)
			}
			for _, one := range shards {
				if !slices.Contains(servers, one.Owner) {
					t.Fatalf("%v has a shard of %v, want only %v", shards, one.Owner, servers)
				}
			}
			shards = a.assign(servers, shards)
			if again := a.assign(servers, shards); !slices.Equal(again, shards) {
				t.Fatalf("%v becomes %v for the same servers", shards, again)
			}
		}
	})
}
