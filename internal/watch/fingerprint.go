package watch

import (
	"encoding/binary"
	"math"
	"math/bits"
	"reflect"
	"slices"
	"sync"
	"time"

	"seedbed.example/internal/engine"
)

// Limits for fingerprints. A value that is larger or deeper has none.
const (
	fingerprintValues = 100_000 // basic values and words of 8 bytes
	fingerprintDepth  = 250
)

// A digest is a fingerprint, or the beginning of one.
type digest uint64

// add adds two words to it.
func (d *digest) add(a, b uint64) {
	*d = digest(engine.Mix(uint64(*d)^a, b) ^ bits.RotateLeft64(uint64(*d), 23))
}

// fingerprint hashes a value with everything that it refers to: through
// pointers, interfaces, slices, maps and unexported fields. Values that are equal
// have the same fingerprint wherever they are in memory.
//
// Functions, channels and time locations, which cache data, count by their
// address. Fingerprints can therefore be compared only within a process, and must
// not affect the trace. The function returns false if the value exceeds a limit.
// What messages of protocol buffers cache does not count.
func fingerprint(v any) (print digest, ok bool) {
	print, values := measuredFingerprint(v)
	return print, values <= fingerprintValues
}

// measuredFingerprint also returns how many values it has visited. That is above the limit if there is no fingerprint.
func measuredFingerprint(v any) (print digest, values int) {
	p := fingerprinter{budget: fingerprintValues}
	p.value(&print, reflect.ValueOf(v))
	return print, fingerprintValues - p.budget
}

// immutableTypes has the results of isImmutable.
var immutableTypes sync.Map

// isImmutable reports whether a message refers to no memory that anybody can change.
func isImmutable(m engine.Message) bool {
	t := reflect.TypeOf(m)
	known, ok := immutableTypes.Load(t) //seedbed:allow the result depends only on the type
	if !ok {
		known = t == nil || !hasReferences(t)
		immutableTypes.Store(t, known) //seedbed:allow the result depends only on the type
	}
	return known.(bool)
}

func hasReferences(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Map, reflect.Interface:
		return true
	case reflect.String: // package unsafe can make one of a buffer that is used again
		return true
	case reflect.Array:
		return hasReferences(t.Elem())
	case reflect.Struct:
		return slices.ContainsFunc(hashedFields(t), func(i int) bool { return hasReferences(t.Field(i).Type) })
	}
	return false
}

// A fingerprinter walks through a value.
type fingerprinter struct {
	budget int    // how much more it may visit; negative if the value is too large
	path   []step // the pointers, slices and maps that led to the current value
}

// A step is a pointer, slice or map on the path to a value.
type step struct {
	address uintptr
	length  int
	of      reflect.Type
}

// typeID returns a number that identifies a type within this process.
//
//seedbed:allow fingerprints are only compared within a process
func typeID(t reflect.Type) uint64 { return uint64(reflect.ValueOf(t).Pointer()) }

var locationType = reflect.TypeFor[*time.Location]()

// isCache reports whether messages of protocol buffers change this field when they are read.
func isCache(f reflect.StructField) bool {
	return f.Name == "sizeCache" || f.Name == "XXX_sizecache" || f.Type.PkgPath() == "google.golang.org/protobuf/internal/impl"
}

// fieldsOfTypes has the results of hashedFields.
var fieldsOfTypes sync.Map

// hashedFields returns the indexes of the fields of a struct type that are not caches.
func hashedFields(t reflect.Type) []int {
	//seedbed:allow the result depends only on the type
	if known, ok := fieldsOfTypes.Load(t); ok {
		return known.([]int)
	}
	var fields []int
	for i := range t.NumField() {
		if !isCache(t.Field(i)) {
			fields = append(fields, i)
		}
	}
	//seedbed:allow as above
	fieldsOfTypes.Store(t, fields)
	return fields
}

func (p *fingerprinter) value(h *digest, v reflect.Value) {
	if p.budget--; p.budget < 0 {
		return
	}
	kind := uint64(v.Kind())
	switch v.Kind() {
	case reflect.Invalid:
		h.add(0, kind)
	case reflect.Bool:
		word := uint64(0)
		if v.Bool() {
			word = 1
		}
		h.add(word, kind)
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		h.add(uint64(v.Int()), kind)
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64, reflect.Uintptr:
		h.add(v.Uint(), kind)
	case reflect.Float32, reflect.Float64, reflect.Complex64, reflect.Complex128:
		addNumber(h, v)
	case reflect.String:
		p.text(h, v.String())
	case reflect.Func, reflect.Chan, reflect.UnsafePointer:
		//seedbed:allow fingerprints are only compared within a process
		h.add(uint64(v.Pointer()), kind)
	case reflect.Array:
		p.elements(h, v)
	case reflect.Struct:
		for _, i := range hashedFields(v.Type()) {
			p.value(h, v.Field(i))
		}
	case reflect.Interface:
		if h.add(0, kind); !v.IsNil() {
			h.add(typeID(v.Elem().Type()), kind)
		}
		p.value(h, v.Elem())
	case reflect.Pointer, reflect.Slice, reflect.Map:
		p.reference(h, v)
	}
}

// reference hashes what a pointer, slice or map refers to. A reference back to a
// value on the path counts by its distance on the path.
func (p *fingerprinter) reference(h *digest, v reflect.Value) {
	kind := uint64(v.Kind())
	if v.IsNil() {
		h.add(0, kind)
		return
	}
	//seedbed:allow addresses are only compared with each other, to find cycles
	here := step{v.Pointer(), 0, v.Type()}
	if v.Kind() == reflect.Slice {
		here.length = v.Len()
	}
	if here.of == locationType {
		h.add(uint64(here.address), kind)
		return
	}
	if back := slices.Index(p.path, here); back >= 0 {
		h.add(uint64(len(p.path)-back), kind)
		return
	}
	if len(p.path) == fingerprintDepth {
		p.budget = -1
		return
	}
	p.path = append(p.path, here)
	h.add(1, kind^1<<8)
	switch v.Kind() {
	case reflect.Pointer:
		p.value(h, v.Elem())
	case reflect.Slice:
		p.elements(h, v)
	default:
		p.entries(h, v)
	}
	p.path = p.path[:len(p.path)-1]
}

func (p *fingerprinter) elements(h *digest, v reflect.Value) {
	h.add(uint64(v.Len()), uint64(v.Kind()))
	if v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8 {
		p.bytes(h, v.Bytes())
		return
	}
	for i := 0; i < v.Len() && p.budget >= 0; i++ {
		p.value(h, v.Index(i))
	}
}

// entries adds the hashes of a map's entries, so that their order does not matter.
func (p *fingerprinter) entries(h *digest, v reflect.Value) {
	var sum uint64
	//seedbed:allow the sum does not depend on the order
	for entry := v.MapRange(); p.budget >= 0 && entry.Next(); {
		var one digest
		p.value(&one, entry.Key())
		one.add(1, uint64(reflect.Map))
		p.value(&one, entry.Value())
		one.add(2, uint64(reflect.Map))
		sum += uint64(one)
	}
	h.add(sum, uint64(reflect.Map))
	h.add(uint64(v.Len()), uint64(reflect.Map))
}

// addNumber hashes the bits of a number, so that a NaN equals itself.
func addNumber(h *digest, v reflect.Value) {
	kind := uint64(v.Kind())
	if v.CanFloat() {
		h.add(math.Float64bits(v.Float()), kind)
		return
	}
	h.add(math.Float64bits(real(v.Complex())), kind)
	h.add(math.Float64bits(imag(v.Complex())), kind)
}

func (p *fingerprinter) text(h *digest, text string) {
	h.add(uint64(len(text)), uint64(reflect.String))
	p.bytes(h, []byte(text))
}

// bytes hashes eight bytes at a time.
func (p *fingerprinter) bytes(h *digest, b []byte) {
	p.budget -= len(b) / 8
	for ; len(b) >= 8; b = b[8:] {
		h.add(binary.LittleEndian.Uint64(b), 8)
	}
	var rest [8]byte
	copy(rest[:], b)
	h.add(binary.LittleEndian.Uint64(rest[:]), uint64(len(b)))
}
