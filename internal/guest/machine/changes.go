package machine

import (
	"bytes"
	"slices"
	"strings"
	"unsafe"
)

// A stretch is memory with one or more pieces. It is compared in one step, since there are thousands of pieces, which
// rarely change. Its place is in the inventory's field before.
type stretch struct {
	piece
	pieces []int // by address
}

// A selection are the pieces that are exchanged, and images of them.
type selection struct {
	pieces []piece        // with their places in the images
	size   uintptr        // of an image
	mask   []byte         // where its pointers are
	typ    unsafe.Pointer // its type, made by the first call of newImage
	first  []piece        // the initial contents, as pieces of the inventory's image
	free   []unsafe.Pointer
}

// image returns an image with any contents.
func (s *selection) image() unsafe.Pointer {
	if n := len(s.free); n > 0 {
		image := s.free[n-1]
		s.free = s.free[:n-1]
		return image
	}
	return toolchain.newImage(s.size, s.mask, &s.typ)
}

// A suspect is a piece of which the current run finds out whether programs change it. So it is exchanged, and compared
// after each step of a program.
type suspect struct {
	piece   int
	place   uintptr // in images
	changed bool    // in a run that did not exchange it: by a program or by the simulation
	fresh   bool    // it had its initial contents when that run began
	left    []byte  // its contents when that run ended
}

// suspectAll makes the next run find all pieces that programs change.
func (v *inventory) suspectAll() {
	known := v.suspects
	v.suspects = nil
	for _, i := range v.order {
		s := suspect{piece: i}
		if len(known) > 0 && known[0].piece == i {
			s, known = known[0], known[1:]
		}
		v.suspects = append(v.suspects, s)
	}
}

// watch adds a piece to watched. Pieces that are close to each other become one stretch.
func (v *inventory) watch(i int) {
	const near, longest = 64, 4096
	p := &v.pieces[i]
	place := uintptr(0)
	if n := len(v.watched); n > 0 {
		last := &v.watched[n-1]
		if p.address <= last.end()+near && p.end() <= last.address+longest {
			last.size = max(p.end(), last.end()) - last.address
			last.pieces = append(last.pieces, i)
			return
		}
		place = last.place + last.size
	}
	v.watched = append(v.watched, stretch{piece{address: p.address, size: p.size, place: place}, []int{i}})
}

// choose returns the pieces that are exchanged, and watches the others.
func (v *inventory) choose() *selection {
	s := &selection{size: 8}
	v.watched = nil
	suspects := v.suspects
	chosen := -1 // the last one
	for _, i := range v.order {
		p := v.pieces[i]
		if len(suspects) > 0 && suspects[0].piece == i {
			suspects[0].place = s.size
			suspects = suspects[1:]
		} else if !v.changes[i] {
			if !v.own[i] {
				v.watch(i)
			}
			continue
		}
		old := p.place
		p.place = s.size
		s.size += (p.size + 7) &^ 7
		s.mask = append(s.mask, make([]byte, int(s.size/64)+1-len(s.mask))...)
		for at := uintptr(0); p.pointers && at < p.size; at += 8 {
			if v.pointerAt(old + at) {
				word := (p.place + at) / 8
				s.mask[word/8] |= 1 << (word % 8)
			}
		}
		joins := i > 0 && v.parts[i] > 0 && chosen == i-1 // the one before is a part of the same object
		chosen = i
		s.pieces = add(s.pieces, p, joins)
		p.address = uintptr(v.initial) + old
		s.first = add(s.first, p, joins)
	}
	size := uintptr(0)
	if n := len(v.watched); n > 0 {
		size = v.watched[n-1].place + v.watched[n-1].size
	}
	v.before = make([]byte, size)
	return s
}

// add appends a piece, or makes the last one longer.
func add(pieces []piece, p piece, joins bool) []piece {
	if !joins {
		return append(pieces, p)
	}
	last := &pieces[len(pieces)-1]
	last.size += p.size
	last.pointers = last.pointers || p.pointers
	return pieces
}

// initially returns the contents that a piece had when the inventory was made.
func (v *inventory) initially(i int) []byte {
	return unsafe.Slice((*byte)(unsafe.Add(v.initial, v.pieces[i].place)), v.pieces[i].size)
}

// search notes which suspects the program has changed that has just run.
func (v *inventory) search() {
	for _, s := range v.suspects {
		v.compare(s.piece, v.pieces[s.piece].memory())
	}
}

// searchImage is search for a program whose variables are in an image.
func (v *inventory) searchImage(image unsafe.Pointer) {
	for _, s := range v.suspects {
		v.compare(s.piece, unsafe.Slice((*byte)(unsafe.Add(image, s.place)), v.pieces[s.piece].size))
	}
}

// compare notes whether a program has changed a piece, whose contents are now these.
func (v *inventory) compare(i int, now []byte) {
	if !v.changes[i] && !same(now, v.initially(i)) {
		v.changes[i] = true
	}
}

// begin notes the contents of the pieces that are not exchanged.
func (v *inventory) begin() {
	for i := range v.watched {
		s := &v.watched[i]
		keep(v.before[s.place:], s.memory())
	}
}

// end reports whether other pieces must be exchanged from now on. If a piece has changed that was
// not exchanged, or was missed, the next run finds out who changes it.
func (v *inventory) end(missed bool) bool {
	searched := len(v.suspects) > 0
	if searched {
		v.decide()
	}
	for i := range v.watched {
		s := &v.watched[i]
		all := v.before[s.place:][:s.size]
		if same(s.memory(), all) {
			continue
		}
		for _, n := range s.pieces {
			p := &v.pieces[n]
			if before := all[p.address-s.address:][:p.size]; !same(p.memory(), before) {
				left := make([]byte, p.size)
				keep(left, p.memory())
				v.suspects = append(v.suspects, suspect{piece: n, changed: true, fresh: bytes.Equal(before, v.initially(n)), left: left})
			}
		}
	}
	if missed && !searched {
		v.suspectAll()
	}
	return searched || len(v.suspects) > 0
}

// decide ends the search.
func (v *inventory) decide() {
	var pieces []int
	for _, s := range v.suspects {
		if s.changed {
			pieces = append(pieces, s.piece)
		}
	}
	v.completeVariables(pieces)
	// If programs have shared a piece, the run before may have taken another course than this one, and they may have changed
	// other pieces only there.
	disturbed := slices.ContainsFunc(pieces, func(i int) bool { return v.changes[i] })
	for _, s := range v.suspects {
		switch {
		case v.changes[s.piece]:
			if s.fresh { // the simulation should not see what a program has done to it
				toolchain.exchange(nil, v.initial, v.pieces[s.piece:s.piece+1])
			}
		case !s.changed:
		case disturbed && same(v.pieces[s.piece].memory(), s.left): // nobody has changed it again
			v.changes[s.piece] = true
		default:
			v.own[s.piece] = true
		}
	}
	v.suspects = nil
	v.write()
}

// completeVariables marks those of the pieces as changed by programs that belong to the same variable as another changed piece. Where a
// map, for example, has a new entry depends on those that it has already, so not each run changes each piece.
func (v *inventory) completeVariables(pieces []int) {
	variable := func(i int) string {
		name, _, _ := strings.Cut(v.names[i], " ")
		return name
	}
	changed := make(map[string]bool)
	for i := range v.pieces {
		if v.changes[i] {
			changed[variable(i)] = true
		}
	}
	for _, i := range pieces {
		if changed[variable(i)] {
			v.changes[i], v.own[i] = true, false
		}
	}
}
