package sketch

import (
	"bytes"
	"reflect"
	"unsafe"
)

// A broadcast or a retry sends the same entries again, and comparing their memory is a hundred times as fast as reading them.

// longList is the length beyond which that is tried.
const longList = 32

// A longListReading is the last long list of a message.
type longListReading struct {
	copy  reflect.Value
	at    place
	value *Value
	cost  int // in values
}

// readLongList reads a slice whose elements are flat.
func (r *reader) readLongList(v reflect.Value, at place, old *Value) *Value {
	last := &r.lastList
	if last.value != nil && last.at == at && last.copy.Type() == v.Type() && bytes.Equal(memoryOf(last.copy), memoryOf(v)) {
		r.spend(last.cost)
		return last.value
	}
	left, skipped := r.left, r.skipped
	value := r.readElements(v, 0, at, old)
	if r.skipped == skipped {
		*last = longListReading{reflect.AppendSlice(reflect.Zero(v.Type()), v), at, value, left - r.left}
	}
	return value
}

func memoryOf(slice reflect.Value) []byte {
	//seedbed:allow equal bytes only save time
	return unsafe.Slice((*byte)(slice.UnsafePointer()), slice.Len()*int(slice.Type().Elem().Size()))
}

// isFlatType reports whether the values of a type point to nothing that can change.
func isFlatType(t reflect.Type) bool {
	if t.Kind() != reflect.Struct {
		return isBasic(t)
	}
	for field := range t.Fields() {
		if !isFlatType(field.Type) {
			return false
		}
	}
	return true
}
