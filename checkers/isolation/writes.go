package isolation

import (
	"math/bits"

	"seedbed.example/sim/history"
)

// A write is one write or append of a transaction.
type write struct {
	by, object int32
	span
	code       code  // of its value
	previous   int32 // the index of the transaction's previous write to the object, or none
	position   int32 // in the longest list, from 1; 0 if it was not read
	last       bool  // the transaction does not change the object again
	repeated   bool  // another transaction may have written the same value
	alsoFailed bool  // a write of the same value has failed, as when a client tries again
}

// A code stands for a value. It is the value itself if that is a small number, as most are, and otherwise a hash.
type code uint32

const hashed code = 1 << 31

// isExact reports whether no other value has the code.
func (c code) isExact() bool { return c&hashed == 0 }

func codeOf(value string) code {
	isNumber := value != "" && len(value) <= 9 && (value[0] != '0' || value == "0")
	number, hash := code(0), code(2166136261) // FNV-1a
	for i := range len(value) {
		digit := value[i] - '0'
		isNumber = isNumber && digit < 10
		number = 10*number + code(digit)
		hash = (hash ^ code(value[i])) * 16777619
	}
	if isNumber {
		return number
	}
	return hash | hashed
}

// addWrite records a step that writes or appends.
func (d *database) addWrite(by int32, s step, value string) {
	o := d.objects[s.object]
	w := write{by: by, object: s.object, span: s.span, code: codeOf(value), previous: none, last: true}
	switch {
	case o.latest == none:
		o.isList = s.f == history.Append
	case d.writes.items[o.latest].by == by:
		w.previous = o.latest
		d.writes.items[o.latest].last = false
	}
	if o.isList != (s.f == history.Append) {
		d.unclear = o.name + " is both a register and a list"
		o.broken = true
	}
	o.changes++
	o.latest = int32(len(d.writes.items))
	d.writes.add(w)
}

// indexWrites records who changes which objects, and who wrote each value.
func (d *database) indexWrites() {
	for _, o := range d.objects {
		o.written = make([]int32, 1<<bits.Len32(uint32(o.changes+o.changes/2))) // so at least a third of it stays empty
		o.writers = make([]int32, 0, o.changes)
	}
	d.changed = newGroups[int32](len(d.transactions), len(d.writes.items))
	for t := range int32(len(d.transactions)) {
		d.tick()
		for i := d.writes.begin[t+1] - 1; i >= d.writes.begin[t]; i-- { // of equal values, the last one counts
			d.indexWrite(i)
		}
		d.changed.endGroup()
	}
}

func (d *database) indexWrite(index int32) {
	w := &d.writes.items[index]
	o := d.objects[w.object]
	if w.last {
		d.changed.add(w.object)
	}
	if w.last && !d.hasFailed(w.by) {
		o.writers = append(o.writers, w.by)
	}
	value := "" // the text is far away in memory, and most codes don't need it
	if !w.code.isExact() {
		value = d.valueAt(w.by, w.span)
	}
	slot := d.slotOf(o, w.code, value)
	if *slot != 0 {
		other := &d.writes.items[*slot-1]
		if d.hasFailed(w.by) || other.by == w.by && !o.isList {
			other.alsoFailed = other.alsoFailed || d.hasFailed(w.by)
			return
		}
		w.alsoFailed = other.alsoFailed || d.hasFailed(other.by)
		if !d.hasFailed(other.by) {
			w.repeated, other.repeated = true, true
		}
	}
	*slot = index + 1
}

// slotOf returns the place of a value in the hash table of an object. It has 1 more than the index of the write, or 0
// if there is none. A map would take five times the memory, since it needs the values as keys.
func (d *database) slotOf(o *object, c code, value string) *int32 {
	mask := uint64(len(o.written) - 1)
	for at := uint64(c) * 0x9e3779b97f4a7c15 >> 32; ; at++ {
		slot := &o.written[at&mask]
		if *slot == 0 {
			return slot
		}
		w := &d.writes.items[*slot-1]
		if w.code == c && (c.isExact() || d.valueAt(w.by, w.span) == value) {
			return slot
		}
	}
}

// writeOf returns the write of a value to a register, or of an element to a list; nil if there is none. Of several, it
// returns one that has not failed.
func (d *database) writeOf(o *object, value string) *write {
	slot := d.slotOf(o, codeOf(value), value)
	if *slot == 0 {
		return nil
	}
	return &d.writes.items[*slot-1]
}

// isInList reports whether the element of an append was read. If several have that element, it may be another one's.
func (d *database) isInList(w *write) bool {
	if w.repeated {
		w = d.writeOf(d.objects[w.object], d.valueAt(w.by, w.span))
	}
	return w.position != 0
}

// lastWrite returns the last step of a transaction that changes an object, or nil.
func (d *database) lastWrite(by, object int32) *write {
	writes := d.writes.of(by)
	for i := range writes {
		if writes[i].object == object && writes[i].last {
			return &writes[i]
		}
	}
	return nil
}

// firstWrite returns the first step of a transaction that changes an object, of which it has one.
func (d *database) firstWrite(by, object int32) *write {
	w := d.lastWrite(by, object)
	for w.previous != none {
		w = &d.writes.items[w.previous]
	}
	return w
}

// isUnread reports whether the last element that a transaction appended to a list was not read.
func (d *database) isUnread(by, object int32) bool { return !d.isInList(d.lastWrite(by, object)) }
