package machine

import (
	"os"
	"slices"
	"unsafe"

	"seedbed.example/internal/base/garbage"
)

// takeSnapshot is called when the first program of a world starts. All programs of the world start with the variables
// as the test has them now.
func (v *images) takeSnapshot() {
	if v.inventory == nil {
		v.inventory = takeInventory()
		v.hints.read(v.file)
		toolchain.isolation.classify(simulationFunctions())
		garbage.CollectRarely()
	}
	v.outside.begin()
	beginGODEBUG()
	for _, object := range v.objects() {
		toolchain.isolation.mark(object)
	}
	for i, file := range slices.Backward([]*os.File{os.Stdin, os.Stdout, os.Stderr}) {
		v.standard[file] = i
	}
	fresh := v.regions[0] == nil
	if fresh {
		toolchain.emptyPools() // otherwise an object of a pool would be in the pools of all programs, and in use twice
		w := v.newWalk(nil, v.makers)
		w.addVariables()
		v.setRegion(0, w)
	}
	if moved := !fresh && v.refresh(); v.outside.mappings.update() || moved || fresh {
		v.walkAgain()
	}
	v.simulation, v.first = v.newImage(), v.newImage()
	v.current = v.simulation
	for i, r := range v.regions {
		toolchain.exchange(v.first[i], nil, r.exchanged)
		v.prepare(r, v.first[i])
	}
	v.outside.watch()
}

// refresh copies to the snapshots what the test has changed since the last run. It reports whether there were pointers.
func (v *images) refresh() (moved bool) {
	differing := func(r *region) []*part {
		parts := r.changed(true)
		for _, e := range r.exchanged {
			if p := r.find(e.address); !p.isIn(r.snapshot) {
				parts = append(parts, p)
			}
		}
		return parts
	}
	changed := [2][]*part{differing(v.regions[0]), differing(v.regions[1])}
	if slices.ContainsFunc(slices.Concat(changed[:]...), func(p *part) bool { return p.pointers }) {
		toolchain.emptyPools()
	}
	for i, r := range v.regions {
		for _, p := range changed[i] {
			if p.isIn(r.snapshot) {
				continue // a pool
			}
			toolchain.exchange(r.snapshot, nil, []piece{p.piece})
			p.moved = p.pointers
			moved = moved || p.moved
			noteKept(p.variable)
		}
	}
	return moved
}

// walkAgain makes the second region.
func (v *images) walkAgain() {
	base := v.regions[0]
	w := v.newWalk(base, v.makers)
	for i := range base.parts {
		p := &base.parts[i]
		if !p.moved {
			continue
		}
		for _, at := range base.pointerOffsets(p) {
			w.add(pointer(p.address+at), p.variable)
		}
		if v.isPrepared(base, p) {
			v.exchange(0, []*part{p})
		}
	}
	w.found = append(w.found, v.outside.mappings.copied...)
	if old := v.regions[1]; old != nil {
		v.hints.note(old)
	}
	v.setRegion(1, w)
}

// setRegion makes a region of what a walk finds, and exchanges the parts that are known to need it.
func (v *images) setRegion(i int, w *walk) {
	r := newRegion(w.finish(), w.handles)
	v.regions[i], r.timers = r, w.timers
	parts := v.hints.parts(r)
	for n := range r.parts {
		if p := &r.parts[n]; v.isPrepared(r, p) {
			parts = append(parts, p)
		}
	}
	v.exchange(i, parts)
	r.watch()
	v.outside.setFilter(v.regions)
}

// isPrepared reports whether programs start with other contents in a part than the test has.
func (v *images) isPrepared(r *region, p *part) bool {
	if !p.indirect && slices.Contains(ofTheHost, p.variable) {
		return true
	}
	return p.pointers && slices.ContainsFunc(r.pointerOffsets(p), func(at uintptr) bool {
		return v.fileFor(p, at) != nil
	})
}

// fileFor returns the standard file that programs have at an offset of a part, or nil.
func (v *images) fileFor(p *part, at uintptr) *os.File {
	if i := slices.Index(standardFiles, p.variable); i >= 0 && !p.indirect {
		return v.files[i]
	}
	for file, i := range v.standard {
		if file != nil && uintptr(unsafe.Pointer(file)) == pointer(p.address+at) {
			return v.files[i]
		}
	}
	return nil
}

// prepare changes the variables of the test in an image to those with which programs start.
func (v *images) prepare(r *region, image unsafe.Pointer) {
	for _, e := range r.exchanged {
		p := r.find(e.address)
		forget := !p.indirect && slices.Contains(ofTheHost, p.variable)
		for at := uintptr(0); at < p.size && (forget || p.pointers); at += 8 {
			field := unsafe.Add(image, p.own+at)
			switch isPointer := r.images.pointerAt(p.own + at); {
			case forget && isPointer:
				*(*unsafe.Pointer)(field) = nil
			case forget:
				*(*uint64)(field) = 0
			case isPointer && *(*unsafe.Pointer)(field) != nil:
				if file := v.fileFor(p, at); file != nil {
					*(**os.File)(field) = file
				}
			}
		}
	}
}
