package sketch

import (
	"reflect"
)

// An object is something to which a node has a pointer, or a map. Several of its fields may lead to the same one.
type object struct {
	id    uint32
	value *Value // nil while it is being read
	place place  // at which that was read
	cost  int    // how many values that took
	whole bool   // nothing in it was left unread
	key   string // of a linked object, in the table of its type

	entries []mapEntry // see sameEntries
}

type objects map[pointer]*object

// A graph has the objects of one reading.
type graph struct {
	objects objects
	former  objects // of the previous state of the same node. They keep their IDs and their keys
	skipped int     // how often something was left unread
	tables  []*table
	pending []reflect.Value // pointers to linked objects that are still to be read
}

// meet returns the object behind a pointer, and reports whether this reading has met it before.
func (r *reader) meet(v reflect.Value) (o *object, before bool) {
	p := pointerOf(v)
	o = r.objects[p]
	if o != nil {
		return o, true
	}
	o = new(object)
	former := r.former[p]
	if former != nil {
		o.id, o.key, o.entries = former.id, former.key, former.entries
	} else {
		r.lastObject++
		o.id = r.lastObject
	}
	if r.objects == nil {
		r.objects = make(objects, len(r.former))
	}
	r.objects[p] = o
	return o, false
}

// readObject reads what a pointer points to, or a map. All ways to it get the same value, so that it is read only once.
func (r *reader) readObject(v reflect.Value, at place, old *Value) *Value {
	target := v.Type().Elem()
	isPointer := v.Kind() == reflect.Pointer
	switch {
	case isPointer && at.state && r.typeInfo(target).linked:
		return r.refer(v, at, old)
	case isPointer && (target.Size() == 0 || isBasic(target)): // optional numbers are many, and can't form a cycle
		at.depth++
		return r.read(v.Elem(), at, old)
	}

	o, before := r.meet(v)
	switch {
	case before && o.value == nil:
		return word("(cycle)", old)
	case before && o.whole && o.place.secret == at.secret && o.place.dynamic == at.dynamic:
		r.spent = min(r.spent+o.cost, runBudget+1) // comparing it will take as long
		return o.value
	}
	left, skipped := r.left, r.skipped
	o.value = nil
	at.object = o.id
	var value *Value
	if isPointer {
		value = r.read(v.Elem(), at, old)
	} else {
		value = r.readMap(v, o, at, old)
	}
	o.value, o.place, o.cost, o.whole = value, at, left-r.left, r.skipped == skipped
	if value == nil { // it is no state
		delete(r.objects, pointerOf(v))
	}
	return value
}

// isBasic reports whether a type is a truth value, a number or a string.
func isBasic(t reflect.Type) bool {
	return t.Kind() <= reflect.Complex128 || t.Kind() == reflect.String
}
