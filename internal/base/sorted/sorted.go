// Package sorted sorts as package slices does, but is much cheaper to compile. The compiler makes a copy of the generic
// sort of slices for each type in each package that calls it, and each user of Seedbed waits for those copies once.
package sorted

import (
	"cmp"
	"iter"
	"slices"
	"sort"
)

// Strings sorts strings in increasing order. It is never inlined, so its callers get no copy of the sort.
//
//go:noinline
func Strings(all []string) { slices.Sort(all) }

// Keys returns the keys of a map in increasing order, or nil if it has none.
func Keys[Value any](m map[string]Value) []string {
	var keys []string
	for key := range m { //seedbed:allow the keys are sorted below
		keys = append(keys, key)
	}
	Strings(keys)
	return keys
}

// From is [slices.Sorted] for code in which speed does not matter.
func From[Element cmp.Ordered](values iter.Seq[Element]) []Element {
	all := slices.Collect(values)
	sort.Slice(all, func(i, j int) bool { return all[i] < all[j] })
	return all
}

// Func is [slices.SortFunc] for code in which speed does not matter. It allocates.
func Func[Element any](all []Element, compare func(a, b Element) int) {
	sort.Slice(all, func(i, j int) bool { return compare(all[i], all[j]) < 0 })
}

// StableFunc is [slices.SortStableFunc] for code in which speed does not matter. It allocates.
func StableFunc[Element any](all []Element, compare func(a, b Element) int) {
	sort.SliceStable(all, func(i, j int) bool { return compare(all[i], all[j]) < 0 })
}
