package tcp

import "slices"

// A buffer holds bytes in the pieces in which they came. It never changes a piece.
type buffer struct {
	pieces [][]byte
	first  int // the piece that comes next; those before it are done
	size   int
}

func (b *buffer) add(piece []byte) {
	if b.first > len(b.pieces)/2 {
		b.pieces = slices.Delete(b.pieces, 0, b.first)
		b.first = 0
	}
	b.pieces = append(b.pieces, piece)
	b.size += len(piece)
}

// discard removes n bytes from the front.
func (b *buffer) discard(n int) {
	b.size -= n
	for n > 0 {
		piece := &b.pieces[b.first]
		if n < len(*piece) {
			*piece = (*piece)[n:]
			return
		}
		n -= len(*piece)
		*piece = nil
		b.first++
	}
}

// read moves bytes from the front to p.
func (b *buffer) read(p []byte) int {
	n := b.peek(p)
	b.discard(n)
	return n
}

// peek copies bytes from the front to p.
func (b *buffer) peek(p []byte) int {
	n := 0
	for _, piece := range b.pieces[b.first:] {
		if n == len(p) {
			break
		}
		n += copy(p[n:], piece)
	}
	return n
}

// slice returns n bytes that follow the first offset bytes. They are copied only if they lie in
// several pieces. The search begins at the end, where new data is.
func (b *buffer) slice(offset, n int) []byte {
	i, start := len(b.pieces), b.size
	for start > offset {
		i--
		start -= len(b.pieces[i])
	}
	offset -= start
	if piece := b.pieces[i]; offset+n <= len(piece) {
		return piece[offset : offset+n : offset+n]
	}
	joined := make([]byte, 0, n)
	for ; len(joined) < n; i++ {
		piece := b.pieces[i][offset:]
		joined = append(joined, piece[:min(len(piece), n-len(joined))]...)
		offset = 0
	}
	return joined
}
