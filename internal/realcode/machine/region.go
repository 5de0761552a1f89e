package machine

import (
	"cmp"
	"sort"
	"unsafe"

	"seedbed.example/internal/base/sorted"
)

// A piece is a piece of memory that belongs to package variables, and its place in images. Package
// runtime has the same type.
type piece struct {
	address, size, place uintptr
	pointers             bool
}

// end returns the address behind the piece.
func (p *piece) end() uintptr { return p.address + p.size }

// isIn reports whether an image has the present contents of the piece. The race detector must not see this: a piece can
// have several objects of the heap, and the program that has written to it does not run.
//
//go:nocheckptr
func (p *piece) isIn(image unsafe.Pointer) bool {
	return unsafe.String(*(**byte)(unsafe.Pointer(&p.address)), p.size) ==
		unsafe.String((*byte)(unsafe.Add(image, p.place)), p.size)
}

// A part is a piece that is exchanged as a whole or not at all: a variable, an object, or some bytes of a large one.
type part struct {
	piece            // with its place in region.snapshot
	variable  string // that leads to it
	indirect  bool   // it is not the variable itself
	near      bool   // it is compared whenever another program runs
	exchanged bool
	moved     bool    // the test has changed it since the region was made, and it has pointers
	own       uintptr // its place in the images of programs, if it is exchanged
}

// pointerFields returns the addresses of the pointers in a whole object or variable.
func (p *part) pointerFields() []uintptr {
	if p.address%8 != 0 || p.size%8 != 0 {
		return nil
	}
	return toolchain.pointers(p.address, p.size, nil)
}

// A layout says where the pointers of an image are.
type layout struct {
	size uintptr
	mask []byte
	typ  unsafe.Pointer // made by the first call of newImage
}

func (l *layout) pointerAt(place uintptr) bool { return l.mask[place/64]&(1<<(place/8%8)) != 0 }
func (l *layout) setPointer(place uintptr)     { l.mask[place/64] |= 1 << (place / 8 % 8) }

// extend makes the layout end at a place.
func (l *layout) extend(end uintptr) {
	l.size, l.typ = (end+15)&^7, nil
	l.mask = append(l.mask, make([]byte, int(l.size/64)+1-len(l.mask))...)
}

func (l *layout) newImage() unsafe.Pointer { return toolchain.newImage(l.size, l.mask, &l.typ) }

// A region is memory of which each program has its own contents.
type region struct {
	parts    []part             // by address
	handles  map[uintptr]string // see walk
	timers   []uintptr
	objects  []unsafe.Pointer // keeps them, even if the test no longer needs them
	all      layout
	snapshot unsafe.Pointer // of all parts, when the first program of the world started

	stretches [2][]stretch // have all parts that are not exchanged: the near ones, and the others

	exchanged []piece
	images    layout
	used      uintptr // of the layout
	free      []unsafe.Pointer
}

// A stretch is adjacent parts, which are compared in one step.
type stretch struct {
	piece
	from, to int
}

// newRegion returns the region of whole objects, which are in the order of their addresses.
func newRegion(objects []part, handles map[uintptr]string) *region {
	const large, small = 1024, 128 // large objects change only in few places
	r := &region{handles: handles}
	r.images.extend(0)
	r.all.extend(0)
	for address := range handles {
		r.keep(address)
	}
	var last piece
	for _, o := range objects {
		r.keep(o.address)
		if o.place = last.place + last.size; o.address != last.end() {
			o.place = (o.place+7)&^7 + o.address%8
		}
		last = o.piece
		r.all.extend(o.place + o.size)
		for _, at := range o.pointerFields() {
			r.all.setPointer(o.place + at - o.address)
		}
		step := o.size
		if step > large {
			step = max(small, o.size>>10&^7)
		}
		for at := uintptr(0); at < o.size; at += step {
			p := o
			p.piece = piece{address: o.address + at, size: min(step, o.size-at), place: o.place + at}
			p.pointers = len(r.pointerOffsets(&p)) > 0
			r.parts = append(r.parts, p)
		}
	}
	r.snapshot = r.all.newImage()
	for i := range r.parts {
		toolchain.exchange(r.snapshot, nil, []piece{r.parts[i].piece})
	}
	r.chooseNear()
	r.watch()
	return r
}

func (r *region) keep(address uintptr) {
	if base, _ := toolchain.object(address); base != 0 {
		r.objects = append(r.objects, *(*unsafe.Pointer)(unsafe.Pointer(&address)))
	}
}

// pointerOffsets returns where in a part its pointers are.
func (r *region) pointerOffsets(p *part) (offsets []uintptr) {
	for at := uintptr(0); p.address%8 == 0 && at+8 <= p.size; at += 8 {
		if r.all.pointerAt(p.place + at) {
			offsets = append(offsets, at)
		}
	}
	return offsets
}

// find returns the part at an address, or nil.
func (r *region) find(address uintptr) *part {
	i := sort.Search(len(r.parts), func(i int) bool { return r.parts[i].end() > address })
	if i == len(r.parts) || r.parts[i].address > address {
		return nil
	}
	return &r.parts[i]
}

// chooseNear chooses what a microsecond or two can compare: the smallest variables of the module under test with all
// that they lead to, and the flags and counters of other modules.
func (r *region) chooseNear() {
	const budget, perPart, scalar = 128 << 10, 100, 8
	costs := make(map[string]uintptr)
	for i := range r.parts {
		if p := &r.parts[i]; isTested(p.variable) {
			costs[p.variable] += p.size + perPart
		}
	}
	spent := uintptr(0)
	cheaper := func(a, b string) int { return cmp.Or(cmp.Compare(costs[a], costs[b]), cmp.Compare(a, b)) }
	variables := sorted.Keys(costs)
	sorted.Func(variables, cheaper)
	for _, variable := range variables {
		if spent += costs[variable]; spent > budget {
			delete(costs, variable)
		}
	}
	for i := range r.parts {
		p := &r.parts[i]
		p.near = costs[p.variable] > 0 || !p.indirect && !p.pointers && p.size <= scalar && !isStandard(p.variable)
	}
}

// watch sets stretches.
func (r *region) watch() {
	const longest = 4096
	r.stretches = [2][]stretch{}
	for i := range r.parts {
		p, list := &r.parts[i], &r.stretches[1]
		if p.near {
			list = &r.stretches[0]
		}
		n := len(*list) - 1
		switch {
		case p.exchanged:
		case n >= 0 && (*list)[n].end() == p.address && (*list)[n].size < longest:
			(*list)[n].size += p.size
			(*list)[n].to++
		default:
			*list = append(*list, stretch{p.piece, i, i + 1})
		}
	}
}

// changed returns the parts that are not exchanged and differ from the snapshot: the near ones, or all.
func (r *region) changed(all bool) (parts []*part) {
	stale := false
	for i, list := range r.stretches {
		for n := 0; n < len(list) && (i == 0 || all); n++ {
			s := &list[n]
			if s.isIn(r.snapshot) {
				continue
			}
			for j := s.from; j < s.to; j++ {
				if p := &r.parts[j]; p.exchanged {
					stale = true
				} else if !p.isIn(r.snapshot) {
					parts = append(parts, p)
				}
			}
		}
	}
	if stale {
		r.watch()
	}
	return parts
}

// exchange adds parts to those that are exchanged. It replaces the images by larger ones, in which the parts have the
// contents of the snapshot.
func (r *region) exchange(parts []*part, images []*unsafe.Pointer) {
	old := r.images.size
	var added []piece
	for _, p := range parts {
		if p.exchanged {
			continue
		}
		p.exchanged, p.own = true, r.used
		r.used += (p.size + 7) &^ 7
		r.images.extend(r.used)
		for _, at := range r.pointerOffsets(p) {
			r.images.setPointer(p.own + at)
		}
		r.exchanged = append(r.exchanged, piece{p.address, p.size, p.own, p.pointers})
		added = append(added, piece{uintptr(r.snapshot) + p.place, p.size, p.own, p.pointers})
	}
	if len(added) == 0 {
		return
	}
	r.free = nil
	for _, image := range images {
		larger := r.images.newImage()
		toolchain.exchange(larger, nil, append([]piece{{uintptr(*image), old, 0, true}}, added...))
		*image = larger
	}
}

// image returns an image with any contents.
func (r *region) image() unsafe.Pointer {
	if n := len(r.free); n > 0 {
		image := r.free[n-1]
		r.free = r.free[:n-1]
		return image
	}
	return r.images.newImage()
}
