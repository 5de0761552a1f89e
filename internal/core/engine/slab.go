package engine

// A slab stores values by number and reuses the memory of removed ones. It lets
// the queue refer to values without pointers, and avoids allocations.
type slab[T any] struct {
	values []T
	free   []uint32
}

// place returns memory for a new value and its number. The caller sets the value.
func (s *slab[T]) place() (ref uint32, value *T) {
	if n := len(s.free); n > 0 {
		ref = s.free[n-1]
		s.free = s.free[:n-1]
	} else {
		var none T
		ref = uint32(len(s.values))
		s.values = append(s.values, none)
	}
	return ref, &s.values[ref]
}

// take removes and returns the value with the given number. It does not clear the
// memory, so what the value points to stays reachable until that is reused.
func (s *slab[T]) take(ref uint32) T {
	s.release(ref)
	return s.values[ref]
}

// release is like take, for a caller that reads the value in place before it calls place again.
func (s *slab[T]) release(ref uint32) { s.free = append(s.free, ref) }

// reserve makes room for the first values, so that a short run need not grow the slab in many small steps.
func (s *slab[T]) reserve(n int) { s.values, s.free = make([]T, 0, n), make([]uint32, 0, n) }

// len returns the number of values.
func (s *slab[T]) len() int { return len(s.values) - len(s.free) }
