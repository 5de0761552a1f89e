package watch

import (
	"reflect"

	"seedbed.example/internal/engine"
)

// SizeOf returns the bytes of a message: what it says itself, or else those of the numbers and texts that it refers to.
func SizeOf(m engine.Message) int {
	if sized, ok := m.(engine.Sized); ok {
		return sized.Size()
	}
	return make(counted).size(reflect.ValueOf(m))
}

// counted has the pointers, maps and slices of a message that have been followed. Each counts once, so a cycle ends.
type counted map[countedMemory]bool

type countedMemory struct {
	address uintptr
	length  int
	of      reflect.Type
}

func (c counted) size(v reflect.Value) (bytes int) {
	switch v.Kind() {
	case reflect.Invalid, reflect.Func, reflect.Chan, reflect.UnsafePointer:
		return 0
	case reflect.String:
		return v.Len()
	case reflect.Interface:
		return c.size(v.Elem())
	case reflect.Struct:
		for _, i := range hashedFields(v.Type()) {
			bytes += c.size(v.Field(i))
		}
		return bytes
	case reflect.Array:
		return c.sizeOfElements(v)
	case reflect.Pointer, reflect.Map, reflect.Slice:
		return c.sizeBehind(v)
	default:
		return int(v.Type().Size())
	}
}

func (c counted) sizeBehind(v reflect.Value) (bytes int) {
	memory := countedMemory{address: v.Pointer(), of: v.Type()} //seedbed:allow addresses are only compared with each other
	if v.Kind() == reflect.Slice {
		memory.length = v.Len()
	}
	if v.IsNil() || v.Type() == locationType || c[memory] {
		return 0
	}
	c[memory] = true
	switch v.Kind() {
	case reflect.Pointer:
		return c.size(v.Elem())
	case reflect.Slice:
		return c.sizeOfElements(v)
	}
	for entry := v.MapRange(); entry.Next(); { //seedbed:allow the sum does not depend on the order
		bytes += c.size(entry.Key()) + c.size(entry.Value())
	}
	return bytes
}

func (c counted) sizeOfElements(v reflect.Value) (bytes int) {
	if v.Type().Elem().Kind() == reflect.Uint8 {
		return v.Len()
	}
	for i := range v.Len() {
		bytes += c.size(v.Index(i))
	}
	return bytes
}
