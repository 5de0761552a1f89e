package sim

import (
	"reflect"
	"slices"
	"unsafe"

	"seedbed.example/internal/base/envelope"
)

// Kinded is implemented by messages whose type does not say what they are. Faults, traces and choices then use what
// MessageKind returns.
//
// Most envelopes don't need it: one with a field such as Type or Kind, with a oneof of protocol buffers, or with JSON that
// has such a field. Faults select their messages by the name of the type, by the inner kind, or by both, as in
// "Packet(Vote)".
type Kinded interface{ MessageKind() string }

// kinds numbers the kinds of messages in the order of their first use. The type of a message is named without package or
// pointer, unless it is [Kinded]. Types with the same name are the same kind.
//
// Each kind inside an envelope has a number too. Only faults tell it from its type: traces, hashes, lists of steps and the
// keys of choices are stored, and have the type.
type kinds struct {
	table []kindSlot // a hash table by type, with open addressing; its length is a power of two
	used  int
	all   []kind
	names map[string]int // the numbers of kinds that messages have returned

	expected []string // see [friendWorld.ExpectKind]
}

type kind struct {
	name    string // of the type
	inner   string // the kind inside the envelope, or ""
	full    string // both, as in "Packet(Vote)"
	hash    uint64 // of the name
	network int    // the network's number for it
	ofType  int    // the number of the kind without inner
	labels  []labeled
}

// A labeled is a label that an envelope has had, and the number of its kind.
type labeled struct {
	label envelope.Label
	kind  int
}

// mostLabels is how many kinds an envelope can have. A field with more values says something else.
const mostLabels = 64

// A registrar returns the network's number for a new kind.
type registrar func(envelope.Kind) int

type kindSlot struct {
	typeWord uintptr // 0 for a free slot
	kind     int32   // of the type, or ownKind
	varies   bool    // each message has to be looked at
}

// ownKind says that messages of a type are [Kinded].
const ownKind = -1

// typeWord returns a number other than 0 that identifies m's dynamic type: the
// first word of the interface value. Calling reflect for each message would cost
// more than delivering it. The number is an address, so only the position in the
// hash table may depend on it.
func typeWord(m Message) uintptr { return *(*uintptr)(unsafe.Pointer(&m)) | 1 }

// usual returns the number of m's kind if one look at the table finds it. Unlike of, it is inlined.
func (k *kinds) usual(m Message) (kind int, ok bool) {
	word := typeWord(m)
	slot := &k.table[word>>5&uintptr(len(k.table)-1)]
	return int(slot.kind), slot.typeWord == word && !slot.varies
}

// of returns the number of m's kind. It calls register for each new kind.
func (k *kinds) of(m Message, register registrar) int {
	if 2*k.used >= len(k.table) {
		k.grow()
	}
	slot := k.find(typeWord(m))
	if slot.typeWord == 0 {
		*slot = kindSlot{typeWord(m), ownKind, true}
		k.used++
		if _, ok := m.(Kinded); !ok {
			slot.kind = int32(k.named(envelope.Kind{Type: kindName(m)}, register))
			slot.varies = envelope.MayBe(reflect.TypeOf(m))
		}
	}
	switch {
	case slot.kind == ownKind:
		return k.own(m, register)
	case slot.varies:
		return k.inside(int(slot.kind), envelope.Open(m), register)
	}
	return int(slot.kind)
}

// inside returns the number of the kind of an envelope with a label.
func (k *kinds) inside(ofType int, label envelope.Label, register registrar) int {
	known := k.all[ofType].labels
	for i := range known {
		if known[i].label == label {
			return known[i].kind
		}
	}
	if len(known) == mostLabels {
		return ofType
	}
	number := k.named(envelope.Kind{Type: k.all[ofType].name, Inner: label.Name()}, register)
	k.all[number].ofType = ofType
	k.all[ofType].labels = append(known, labeled{label.Clone(), number})
	return number
}

// own returns the number of the kind that a message has returned.
func (k *kinds) own(m Message, register registrar) int {
	name := m.(Kinded).MessageKind()
	number, known := k.names[name]
	if !known {
		number = k.named(envelope.Kind{Type: name}, register)
		if k.names == nil {
			k.names = make(map[string]int)
		}
		k.names[name] = number
	}
	return number
}

// find returns the slot of a type, or the free slot where it belongs.
func (k *kinds) find(word uintptr) *kindSlot {
	mask := uintptr(len(k.table) - 1)
	for i := word >> 5; ; i++ {
		if slot := &k.table[i&mask]; slot.typeWord == word || slot.typeWord == 0 {
			return slot
		}
	}
}

func (k *kinds) grow() {
	old := k.table
	k.table = make([]kindSlot, max(64, 2*len(old)))
	for _, slot := range old {
		if slot.typeWord != 0 {
			*k.find(slot.typeWord) = slot
		}
	}
}

func (k *kinds) named(named envelope.Kind, register registrar) int {
	for i := range k.all {
		if k.all[i].both() == named {
			return i
		}
	}
	number := len(k.all)
	k.all = append(k.all, kind{
		name: named.Type, inner: named.Inner, full: named.String(), hash: hashText(named.Type),
		network: register(named), ofType: number,
	})
	return number
}

func (k *kind) both() envelope.Kind { return envelope.Kind{Type: k.name, Inner: k.inner} }

// HasSent reports whether a message of the given type or kind has been sent in this run.
func (w *World) HasSent(messageType string) bool {
	for i := range w.kinds.all {
		if w.kinds.all[i].both().Is(messageType) {
			return true
		}
	}
	return false
}

// ExpectKind says that the test names a kind of message. If no run sends one, the name may be misspelled.
func (w friendWorld) ExpectKind(name string) {
	if !slices.Contains(w.kinds.expected, name) {
		w.kinds.expected = append(w.kinds.expected, name)
	}
}

func kindName(m Message) string {
	t := reflect.TypeOf(m)
	if t == nil {
		return "nil"
	}
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if name := t.Name(); name != "" {
		return name
	}
	return t.String()
}
