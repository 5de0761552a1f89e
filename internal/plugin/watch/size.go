package watch

import (
	"reflect"

	"seedbed.example/internal/core/engine"
)

// SizeOf returns the bytes of a message: what it says itself, or else those of the numbers and texts that it refers to.
func SizeOf(m engine.Message) int {
	if sized, ok := m.(engine.Sized); ok {
		return sized.Size()
	}
	return make(followed).size(reflect.ValueOf(m))
}

// followed has the pointers, maps and slices of a message that have been counted. Each counts once, so a cycle ends.
type followed map[followedMemory]bool

type followedMemory struct {
	address uintptr
	length  int
	of      reflect.Type
}

func (f followed) size(v reflect.Value) (bytes int) {
	switch v.Kind() {
	case reflect.Invalid, reflect.Func, reflect.Chan, reflect.UnsafePointer:
		return 0
	case reflect.String:
		return v.Len()
	case reflect.Interface:
		return f.size(v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			if !isCache(v.Type().Field(i)) {
				bytes += f.size(v.Field(i))
			}
		}
		return bytes
	case reflect.Array:
		return f.sizeOfElements(v)
	case reflect.Pointer, reflect.Map, reflect.Slice:
		return f.sizeBehind(v)
	default:
		return int(v.Type().Size())
	}
}

func (f followed) sizeBehind(v reflect.Value) (bytes int) {
	memory := followedMemory{address: v.Pointer(), of: v.Type()} //seedbed:allow addresses are only compared with each other
	if v.Kind() == reflect.Slice {
		memory.length = v.Len()
	}
	if v.IsNil() || v.Kind() == reflect.Pointer && isOpaque(v.Type()) || f[memory] {
		return 0
	}
	f[memory] = true
	switch v.Kind() {
	case reflect.Pointer:
		return f.size(v.Elem())
	case reflect.Slice:
		return f.sizeOfElements(v)
	}
	for entry := v.MapRange(); entry.Next(); { //seedbed:allow the sum does not depend on the order
		bytes += f.size(entry.Key()) + f.size(entry.Value())
	}
	return bytes
}

func (f followed) sizeOfElements(v reflect.Value) (bytes int) {
	if v.Type().Elem().Kind() == reflect.Uint8 {
		return v.Len()
	}
	for i := range v.Len() {
		bytes += f.size(v.Index(i))
	}
	return bytes
}
