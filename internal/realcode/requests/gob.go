package requests

import (
	"math"
	"math/bits"
	"strconv"
	"strings"
)

// The types that gob predefines.
const (
	gobBool = 1 + iota
	gobInt
	gobUint
	gobFloat
	gobBytes
	gobString
	gobComplex
	gobInterface
)

// The kinds of the types that a stream defines, as the fields of gob's wireType. Types of later kinds encode themselves.
const (
	gobArray = iota
	gobSlice
	gobStruct
	gobMap
)

// gobZeros are shown for the fields that gob leaves out, since a vote that is not granted matters as much as one that is.
var gobZeros = map[int64]string{gobBool: "false", gobInt: "0", gobUint: "0", gobFloat: "0", gobString: `""`}

const maxGobDepth = 100

type gobType struct {
	kind      uint64
	key, elem int64
	fields    []gobField
}

type gobField struct {
	name string
	id   int64
}

// A gobReader turns values of encoding/gob into text. That package needs the Go type of a value, and has state in its
// variables. After a failure, a reader returns only zeros.
type gobReader struct {
	types   map[int64]*gobType
	message []byte // what is left of the current one
	rest    []byte // the messages after it
	text    strings.Builder
	failed  bool
	missing uint64 // the bytes that the stream lacks at least, if that is why it has failed
}

func (r *gobReader) take(n uint64) []byte {
	if r.failed || n > uint64(len(r.message)) {
		r.failed = true
		return nil
	}
	taken := r.message[:n]
	r.message = r.message[n:]
	return taken
}

func (r *gobReader) uint() (n uint64) {
	first := r.take(1)
	switch {
	case first == nil:
		return 0
	case first[0] < 0x80:
		return uint64(first[0])
	}
	size := uint64(-first[0])
	r.failed = size > 8
	for _, b := range r.take(size) {
		n = n<<8 | uint64(b)
	}
	return n
}

func (r *gobReader) int() int64 {
	n := r.uint()
	return int64(n>>1) ^ -int64(n&1)
}

func (r *gobReader) string() string { return string(r.take(r.uint())) }

func (r *gobReader) float() string {
	return strconv.FormatFloat(math.Float64frombits(bits.ReverseBytes64(r.uint())), 'g', -1, 64)
}

// nextMessage begins a message, which must be whole.
func (r *gobReader) nextMessage() {
	const longestUint = 9
	r.message = r.rest
	size := r.uint()
	switch {
	case r.failed && len(r.rest) < longestUint:
		r.missing = 1
	case size > uint64(len(r.message)):
		r.failed, r.missing = true, size-uint64(len(r.message))
	default:
		r.message, r.rest = r.message[:size], r.message[size:]
	}
}

// eachField calls read with the number of each field that a struct has.
func (r *gobReader) eachField(read func(field uint64)) {
	var next uint64
	for delta := r.uint(); delta != 0; delta = r.uint() {
		next += delta
		read(next - 1)
	}
}

// eachElement calls read for each element of a list.
func (r *gobReader) eachElement(read func(i uint64)) {
	count := r.uint()
	for i := uint64(0); i < count && !r.failed; i++ {
		read(i)
	}
}

// typeID returns the type of the value that comes next, and takes the definitions before it.
func (r *gobReader) typeID() int64 {
	for !r.failed {
		if len(r.message) == 0 {
			r.nextMessage()
		}
		id := r.int()
		if id >= 0 {
			return id
		}
		t := new(gobType)
		r.eachField(func(kind uint64) { r.define(t, kind) })
		r.types[-id] = t
		if len(r.message) > 0 { // inside of an interface, the length of the next message follows
			r.uint()
		}
	}
	return 0
}

func (r *gobReader) define(t *gobType, kind uint64) {
	t.kind = kind
	r.eachField(func(field uint64) {
		switch {
		case field == 0:
			r.nameAndID()
		case kind == gobStruct:
			r.eachElement(func(uint64) { t.fields = append(t.fields, r.nameAndID()) })
		case kind == gobMap && field == 1:
			t.key = r.int()
		case kind == gobArray && field == 2: // its length, which each value repeats
			r.int()
		default:
			t.elem = r.int()
		}
	})
}

func (r *gobReader) nameAndID() (f gobField) {
	r.eachField(func(field uint64) {
		if field == 0 {
			f.name = r.string()
		} else {
			f.id = r.int()
		}
	})
	return f
}

func (r *gobReader) show(text string) {
	if r.text.Len() <= maxWhole {
		r.text.WriteString(text)
	}
}

// showWhole shows a value that is no part of another, or that is inside of an interface.
func (r *gobReader) showWhole(id int64, depth int) {
	t := r.types[id]
	if t == nil || t.kind != gobStruct { // it is sent as the only field of a struct
		r.uint()
	}
	r.showValue(id, depth)
}

func (r *gobReader) showValue(id int64, depth int) {
	t := r.types[id]
	switch {
	case depth > maxGobDepth:
		r.failed = true
	case id == gobBool:
		r.show(strconv.FormatBool(r.uint() != 0))
	case id == gobInt:
		r.show(strconv.FormatInt(r.int(), 10))
	case id == gobUint:
		r.show(strconv.FormatUint(r.uint(), 10))
	case id == gobFloat:
		r.show(r.float())
	case id == gobComplex:
		r.show("complex(" + r.float() + ", " + r.float() + ")")
	case id == gobBytes, id == gobString, t != nil && t.kind > gobMap:
		r.show(strconv.Quote(r.string()))
	case id == gobInterface:
		r.showInterface(depth)
	case t == nil:
		r.failed = true
	case t.kind == gobStruct:
		r.showStruct(t, depth)
	default:
		r.showElements(t, depth)
	}
}

func (r *gobReader) showInterface(depth int) {
	if r.string() == "" { // the name of its type
		r.show("nil")
		return
	}
	id := r.typeID()
	r.uint() // the length of the value
	r.showWhole(id, depth+1)
}

func (r *gobReader) showElements(t *gobType, depth int) {
	r.show("[")
	r.eachElement(func(i uint64) {
		if i > 0 {
			r.show(" ")
		}
		if t.kind == gobMap {
			r.showValue(t.key, depth+1)
			r.show(":")
		}
		r.showValue(t.elem, depth+1)
	})
	r.show("]")
}

func (r *gobReader) showStruct(t *gobType, depth int) {
	var next uint64
	separator := ""
	showName := func(f gobField) {
		r.show(separator + clip(f.name) + ":")
		separator = " "
	}
	showZeros := func(end uint64) {
		for ; next < end && r.text.Len() <= maxWhole; next++ {
			f := t.fields[next]
			if gobZeros[f.id] != "" {
				showName(f)
				r.show(gobZeros[f.id])
			}
		}
	}
	r.show("{")
	r.eachField(func(field uint64) {
		if field >= uint64(len(t.fields)) {
			r.failed = true
			return
		}
		showZeros(field)
		showName(t.fields[field])
		r.showValue(t.fields[field].id, depth+1)
		next = field + 1
	})
	showZeros(uint64(len(t.fields)))
	r.show("}")
}
