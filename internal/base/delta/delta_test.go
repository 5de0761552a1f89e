package delta_test

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/internal/base/delta"
)

func TestMinimizeKeepsWhatIsNeeded(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		items := make([]int, rapid.IntRange(0, 200).Draw(t, "items"))
		for i := range items {
			items[i] = i
		}
		needed := rapid.SliceOfDistinct(rapid.IntRange(0, max(len(items)-1, 0)), rapid.ID[int]).Draw(t, "needed")
		needed = needed[:min(len(needed), len(items))]
		fails := func(candidate []int) bool {
			return !slices.ContainsFunc(needed, func(n int) bool { return !slices.Contains(candidate, n) })
		}
		tries := 0
		got, smaller := delta.Minimize(items, rapid.IntRange(1, 4).Draw(t, "batch"), func() bool { return true }, func(candidates [][]int) (int, bool) {
			tries += len(candidates)
			i := slices.IndexFunc(candidates, fails)
			return i, i >= 0
		})
		slices.Sort(needed)
		if !slices.Equal(got, needed) || smaller != (len(needed) < len(items)) {
			t.Errorf("got %v, %v, want %v", got, smaller, needed)
		}
		if most := 4*len(items)*(len(needed)+1) + 8; tries > most {
			t.Errorf("%d tries, want at most %d", tries, most)
		}
	})
}
