package watch

import (
	"math"
	"reflect"
	"unsafe"
)

// An object is the memory that one pointer, slice, map, interface or long string refers to.
type object struct {
	step
	element *layout
	entries *reflect.Value // nil unless it is a map
}

// objectAt returns the object of a reference, which is a part of a value and lies at an address.
func objectAt(to step, element *layout, part *part, at unsafe.Pointer) object {
	o := object{step: to, element: element}
	if part.kind == reflect.Map {
		// The address may be that of a copy, which the next entry of an outer map overwrites.
		o.entries = new(reflect.ValueOf(reflect.NewAt(part.of, at).Elem().Interface()))
	}
	return o
}

// objects are those that have been found in a large value.
type objects struct {
	found   map[step]bool
	waiting []object // that have not been hashed yet
}

// refer hashes a reference by its address, and leaves the object for later.
func (all *objects) refer(d digest, o object) digest {
	if !all.found[o.step] {
		all.found[o.step] = true
		all.waiting = append(all.waiting, o)
	}
	return o.name(d)
}

// name returns a digest with the identity of the object.
func (o object) name(d digest) digest {
	//seedbed:allow fingerprints are only compared within a process
	return d.add(uint64(uintptr(o.address)), o.of).add(uint64(o.length), 6)
}

// flat is [fingerprinter.fingerprint] for a large value. Following each path could take exponential time, or overflow the
// stack. So this hashes each object once, and adds up the results, which makes the order of maps irrelevant.
//
// That needs a table of objects, which would be too slow for ordinary messages. References count by their addresses here, so
// the fingerprint of a copy is another one.
func (p *fingerprinter) flat() (print digest, values int) {
	all := &objects{found: make(map[step]bool)}
	p.objects, p.budget = all, math.MaxInt
	print = p.dynamic(0, reflect.TypeOf(p.root), unsafe.Pointer(&p.root))
	for len(all.waiting) > 0 {
		last := len(all.waiting) - 1
		o := all.waiting[last]
		all.waiting = all.waiting[:last]
		switch {
		case o.entries != nil:
			print += p.entries(o.name(0), *o.entries)
		case o.element.size == 1 && o.element.isDense():
			print += p.bytes(o.name(0), o.address, o.length)
		default:
			print += p.elements(o.name(0), o.element, o.address, o.length)
		}
	}
	p.objects = nil
	return print, math.MaxInt - p.budget
}
