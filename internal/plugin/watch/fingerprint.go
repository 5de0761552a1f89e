package watch

import (
	"encoding/binary"
	"math/bits"
	"reflect"
	"slices"
	"unsafe"

	"seedbed.example/internal/core/engine"
)

// A value that is larger or deeper than this is hashed object by object: see [fingerprinter.flat].
const (
	fingerprintValues = 100_000 // basic values and words of 8 bytes
	fingerprintDepth  = 250
)

// A digest is a fingerprint, or the beginning of one.
type digest uint64

// add returns it with two more words.
func (d digest) add(a, b uint64) digest {
	return digest(engine.Mix(uint64(d)^a, b) ^ bits.RotateLeft64(uint64(d), 23))
}

// addBytes returns it with the bytes of some memory, but not their number.
func (d digest) addBytes(at unsafe.Pointer, size uintptr) digest {
	b := unsafe.Slice((*byte)(at), size)
	for ; len(b) >= 16; b = b[16:] {
		d = d.add(binary.LittleEndian.Uint64(b), binary.LittleEndian.Uint64(b[8:]))
	}

	// The two halves of the rest may overlap.
	n := len(b)
	switch {
	case n >= 8:
		return d.add(binary.LittleEndian.Uint64(b), binary.LittleEndian.Uint64(b[n-8:]))
	case n >= 4:
		return d.add(uint64(binary.LittleEndian.Uint32(b)), uint64(binary.LittleEndian.Uint32(b[n-4:])))
	case n > 0:
		return d.add(uint64(b[0])<<8|uint64(b[n/2]), uint64(b[n-1]))
	}
	return d
}

// A fingerprinter hashes a value with everything that it refers to: through pointers, interfaces, slices, maps and
// unexported fields. Values that are equal have the same fingerprint wherever they are in memory.
//
// Functions, channels, time locations, which cache data, and the simulator's own objects count by their address. Fingerprints
// can therefore be compared only within a process, and must not affect the trace. What messages of protocol buffers cache does
// not count.
type fingerprinter struct {
	mapEntries int // that the latest fingerprint has visited

	root   any
	budget int         // how much more it may visit; negative if the value is too large
	path   []step      // the pointers, slices and maps that led to the current value
	recent [64]*layout // by a hash of their types

	objects *objects // nil unless a large value is being hashed
}

// Fingerprints tells values apart, as the guard of messages does. Its zero value is ready for use.
type Fingerprints struct{ fingerprinter }

// Of returns a hash of a value with everything that it refers to. It can be compared only within a process.
func (f *Fingerprints) Of(v any) uint64 {
	hash, _ := f.fingerprint(v)
	return uint64(hash)
}

// A step is a pointer, slice or map on the path to a value.
type step struct {
	address unsafe.Pointer
	length  int
	of      uint64 // the typeID of its elements
}

// fingerprint also returns how many values it has visited.
func (p *fingerprinter) fingerprint(v any) (print digest, values int) {
	p.mapEntries = 0
	p.root, p.budget = v, fingerprintValues
	print = p.dynamic(0, reflect.TypeOf(v), unsafe.Pointer(&p.root))
	if p.budget < 0 {
		return p.flat()
	}
	return print, fingerprintValues - p.budget
}

// isImmutable reports whether a message refers to no memory that anybody can change.
func (p *fingerprinter) isImmutable(m engine.Message) bool {
	t := reflect.TypeOf(m)
	return t == nil || !p.layoutOf(t).refers
}

// layoutOf is the function of that name with a cache, which is faster than the one that all goroutines share.
func (p *fingerprinter) layoutOf(t reflect.Type) *layout {
	id := typeID(t)
	slot := &p.recent[id/32%uint64(len(p.recent))]
	if *slot == nil || (*slot).id != id {
		*slot = layoutOf(t)
	}
	return *slot
}

// dynamic hashes the value of an interface, which has the type t or is nil.
func (p *fingerprinter) dynamic(d digest, t reflect.Type, at unsafe.Pointer) digest {
	if t == nil {
		p.budget--
		return d.add(0, 0)
	}
	l, data := p.layoutOf(t), unsafe.Add(at, wordSize)
	if !l.direct {
		data = *(*unsafe.Pointer)(data)
		if p.objects != nil {
			return p.objects.refer(d, object{step{data, 1, l.id}, l, nil})
		}
	}
	return p.value(d.add(l.id, 0), l, data)
}

func (p *fingerprinter) value(d digest, l *layout, start unsafe.Pointer) digest {
	p.budget -= l.values
	for i := 0; i < len(l.parts) && p.budget >= 0; i++ {
		part := &l.parts[i]
		at := unsafe.Add(start, part.offset)
		switch part.kind {
		case plain:
			d = d.addBytes(at, part.size)
		case reflect.String:
			text := *(*string)(at)
			d = p.text(d, text)
		case reflect.Array:
			d = p.elements(d, p.layoutOf(part.element), at, part.of.Len())
		case reflect.Interface:
			d = p.dynamic(d, reflect.TypeOf(reflect.NewAt(part.of, at).Elem().Interface()), at)
		default:
			if *(*unsafe.Pointer)(at) == nil { // the first word of a pointer, a slice and a map alike
				d = d.add(0, 0)
			} else {
				d = p.reference(d, part, at)
			}
		}
	}
	return d
}

// reference hashes what a pointer, slice or map refers to. A reference back to a value on the path counts by its distance
// on the path.
func (p *fingerprinter) reference(d digest, part *part, at unsafe.Pointer) digest {
	element := p.layoutOf(part.element)
	here := step{address: *(*unsafe.Pointer)(at), length: 1, of: element.id}
	if part.kind == reflect.Slice {
		here.length = len(*(*[]struct{})(at))
	}
	if p.objects != nil {
		return p.objects.refer(d, objectAt(here, element, part, at))
	}
	if back := slices.Index(p.path, here); back >= 0 {
		return d.add(uint64(len(p.path)-back), 1)
	}
	if len(p.path) == fingerprintDepth {
		p.budget = -1
		return d
	}
	p.path = append(p.path, here)
	switch {
	case part.kind == reflect.Map:
		d = p.entries(d, reflect.NewAt(part.of, at).Elem())
	case part.kind == reflect.Slice && element.size == 1 && element.isDense():
		d = p.bytes(d, here.address, here.length)
	default:
		d = p.elements(d, element, here.address, here.length)
	}
	p.path = p.path[:len(p.path)-1]
	return d
}

// elements hashes n values that lie one after another.
func (p *fingerprinter) elements(d digest, l *layout, at unsafe.Pointer, n int) digest {
	d = d.add(uint64(n), 2)
	if l.isDense() && n <= p.budget {
		p.budget -= n * l.values
		return d.addBytes(at, uintptr(n)*l.size)
	}
	for i := 0; i < n && p.budget >= 0; i++ {
		d = p.value(d, l, unsafe.Add(at, uintptr(i)*l.size))
	}
	return d
}

// entries adds the hashes of a map's entries, so that their order does not matter.
func (p *fingerprinter) entries(d digest, m reflect.Value) digest {
	var sum digest
	p.mapEntries += m.Len()
	if m.Len() > 0 {
		// The entries have no addresses, so each is copied.
		keyType, valueType := m.Type().Key(), m.Type().Elem()
		key, value := reflect.New(keyType), reflect.New(valueType)
		ofKey, ofValue := p.layoutOf(keyType), p.layoutOf(valueType)
		//seedbed:allow the addresses are only followed
		atKey, atValue := key.UnsafePointer(), value.UnsafePointer()
		//seedbed:allow the sum does not depend on the order
		for entry := m.MapRange(); p.budget >= 0 && entry.Next(); {
			key.Elem().SetIterKey(entry)
			value.Elem().SetIterValue(entry)
			one := p.value(0, ofKey, atKey)
			one = p.value(one, ofValue, atValue)
			sum += one.add(0, 3)
		}
	}
	return d.add(uint64(sum), 4).add(uint64(m.Len()), 4)
}

// text hashes a string.
func (p *fingerprinter) text(d digest, text string) digest {
	const longText = 256 // bytes; a large value may have the same long one in many places
	at := unsafe.Pointer(unsafe.StringData(text))
	if p.objects != nil && len(text) > longText {
		ofByte := p.layoutOf(reflect.TypeFor[byte]())
		return p.objects.refer(d, object{step{at, len(text), ofByte.id}, ofByte, nil})
	}
	return p.bytes(d, at, len(text))
}

// bytes hashes those of a string or slice, eight of which count as one value.
func (p *fingerprinter) bytes(d digest, at unsafe.Pointer, n int) digest {
	p.budget -= n / 8
	if p.budget < 0 {
		return d
	}
	return d.add(uint64(n), 5).addBytes(at, uintptr(n))
}
