package watch

import (
	"reflect"
	"slices"
	"sync"
	"time"
	"unsafe"

	"seedbed.example/internal/core/engine"
)

// A layout says where the parts of a type lie in memory. Asking package reflect that for each value would make
// fingerprints cost several times as much.
type layout struct {
	id     uint64 // see typeID
	size   uintptr
	parts  []part // in the order of their offsets, without padding and caches
	values int    // how many it is made of, without what it refers to: itself, its fields, and so on
	direct bool   // an interface holds such a value itself, and not a pointer to it

	// It can refer to memory that somebody changes. Even a string does, since package unsafe can make one of a buffer that is
	// used again.
	refers bool
}

// A part is some adjacent bytes that refer to nothing, or else one string, reference or array of those.
type part struct {
	kind         reflect.Kind // plain for those bytes
	offset, size uintptr
	of           reflect.Type // nil for plain bytes
	element      reflect.Type // of an array, slice, map or pointer
}

const plain = reflect.Invalid

// An interface has two words: one for its type, and one for its value.
const wordSize = unsafe.Sizeof(uintptr(0))

// dataWord returns the second word of an interface.
func dataWord(v any) unsafe.Pointer { return (*[2]unsafe.Pointer)(unsafe.Pointer(&v))[1] }

// typeID returns a number that identifies a type within this process.
//
//seedbed:allow fingerprints are only compared within a process
func typeID(t reflect.Type) uint64 { return uint64(uintptr(dataWord(t))) }

// layouts has the results of layoutOf.
var layouts sync.Map

func layoutOf(t reflect.Type) *layout {
	known, ok := layouts.Load(t) //seedbed:allow the result depends only on the type
	if ok {
		return known.(*layout)
	}
	l := &layout{id: typeID(t), size: t.Size()}
	l.direct = l.size == wordSize && dataWord(reflect.Zero(t).Interface()) == nil
	l.add(t, 0)
	l.refers = slices.ContainsFunc(l.parts, func(p part) bool { return p.kind != plain })
	layouts.Store(t, l) //seedbed:allow the result depends only on the type
	return l
}

// isDense reports whether a value is only plain bytes, without any padding.
func (l *layout) isDense() bool {
	return len(l.parts) == 1 && l.parts[0].kind == plain && l.parts[0].size == l.size
}

// isOpaque reports whether a type of pointer leads to something that changes all the time, and that is no data of a message.
// A message between nodes can have a handle of the simulator, such as the Env of its sender.
func isOpaque(pointer reflect.Type) bool {
	target := pointer.Elem()
	return target == reflect.TypeFor[time.Location]() || target == reflect.TypeFor[engine.Actor]() ||
		target.ConvertibleTo(reflect.TypeFor[engine.World]()) || target.ConvertibleTo(reflect.TypeFor[engine.Process]())
}

// add adds the parts of a value that lies at an offset.
func (l *layout) add(t reflect.Type, offset uintptr) {
	l.values++
	p := part{kind: t.Kind(), offset: offset, size: t.Size(), of: t}
	switch {
	case p.kind == reflect.Struct:
		for field := range t.Fields() {
			if !isCache(field) {
				l.add(field.Type, offset+field.Offset)
			}
		}
	case p.kind == reflect.Array && layoutOf(t.Elem()).isDense():
		l.values += t.Len() * layoutOf(t.Elem()).values
		l.addPlain(offset, p.size)
	case p.kind == reflect.String, p.kind == reflect.Interface:
		l.parts = append(l.parts, p)
	case p.kind == reflect.Array, p.kind == reflect.Slice, p.kind == reflect.Map, p.kind == reflect.Pointer && !isOpaque(t):
		p.element = t.Elem()
		l.parts = append(l.parts, p)
	default:
		l.addPlain(offset, p.size)
	}
}

func (l *layout) addPlain(offset, size uintptr) {
	last := len(l.parts) - 1
	if last >= 0 && l.parts[last].kind == plain && l.parts[last].offset+l.parts[last].size == offset {
		l.parts[last].size += size
		return
	}
	l.parts = append(l.parts, part{kind: plain, offset: offset, size: size})
}

// isCache reports whether messages of protocol buffers change this field when they are read.
func isCache(f reflect.StructField) bool {
	return f.Name == "sizeCache" || f.Name == "XXX_sizecache" || f.Type.PkgPath() == "google.golang.org/protobuf/internal/impl"
}
