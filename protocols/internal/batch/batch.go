// Package batch allocates small values several at a time, which costs less than half as much. It never reuses memory,
// so the values can be sent as messages. A value keeps the others of its batch from being collected.
package batch

// Of allocates values of one type. The zero value is ready for use.
type Of[T any] struct {
	values []T
	used   int
}

// New returns a pointer to a copy of v.
func (b *Of[T]) New(v T) *T {
	p := b.Zero()
	*p = v
	return p
}

// Zero returns a pointer to a zero value.
func (b *Of[T]) Zero() *T {
	if b.used == len(b.values) {
		b.values, b.used = make([]T, min(2*b.used+2, 16)), 0 // small at first, since many nodes crash soon
	}
	b.used++
	return &b.values[b.used-1]
}
