package sorted

import (
	"cmp"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
)

func TestKeys(t *testing.T) {
	if got := Keys(map[string]int{}); got != nil {
		t.Errorf("an empty map has the keys %#v, want nil", got)
	}
	m := map[string]bool{}
	for i := range 100 {
		m[strconv.Itoa(i)] = true
	}
	if got, want := Keys(m), slices.Sorted(maps.Keys(m)); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestFrom(t *testing.T) {
	for _, length := range []int{0, 1, 15, 300} {
		shuffled := slices.Values(rand.New(rand.NewPCG(1, 2)).Perm(length))
		if got, want := From(shuffled), slices.Sorted(shuffled); !slices.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}

func TestFuncs(t *testing.T) {
	byTens := func(a, b int) int { return cmp.Compare(a/10, b/10) }
	for _, length := range []int{0, 1, 15, 300} {
		shuffled := rand.New(rand.NewPCG(1, 2)).Perm(length)

		unstable := slices.Clone(shuffled)
		Func(unstable, byTens)
		if !slices.IsSortedFunc(unstable, byTens) {
			t.Errorf("Func has left %v", unstable)
		}

		want := slices.SortedStableFunc(slices.Values(shuffled), byTens)
		StableFunc(shuffled, byTens)
		if !slices.Equal(shuffled, want) {
			t.Errorf("StableFunc has left %v, want %v", shuffled, want)
		}
	}
}
