// Package delta finds the few parts of an input that are needed to make something fail.
package delta

import "slices"

// Minimize removes as many items as possible by delta debugging (Zeller and Hildebrandt,
// "Simplifying and isolating failure-inducing input", 2002): half of them at a time, then a
// quarter, down to single ones. It returns the remaining items, and whether there are fewer.
//
// Try gets at most batch candidates, and returns the index of the first that still fails; ok is
// false if none does. Minimize stops when more returns false.
func Minimize[T any](items []T, batch int, more func() bool, try func(candidates [][]T) (index int, ok bool)) (remaining []T, smaller bool) {
	for size := len(items); size > 0 && more(); {
		removed := false
		for start := 0; start < len(items) && more(); {
			var candidates [][]T
			for at := start; at < len(items) && len(candidates) < batch; at += size {
				candidates = append(candidates, slices.Concat(items[:at], items[min(at+size, len(items)):]))
			}
			if i, ok := try(candidates); ok {
				items, removed, smaller = candidates[i], true, true
				start += i * size
			} else {
				start += len(candidates) * size
			}
		}
		if size == 1 && removed {
			continue // items that were needed before may be removable now
		}
		size = min(size, len(items)) / 2
	}
	return items, smaller
}
