package engine

import (
	"reflect"
	"slices"
	"unsafe"

	"seedbed.example/internal/core/envelope"
	"seedbed.example/internal/core/simnet"
)

// Kinded is implemented by messages whose type does not say what they are.
type Kinded interface{ MessageKind() string }

// kinds numbers the kinds of messages in the order of their first use. The type of a message is named without package or
// pointer, unless it is [Kinded]. Types with the same name are the same kind.
//
// Each kind inside an envelope has a number too. Only faults tell it from its type: traces, hashes, lists of steps and the
// keys of choices are stored, and have the type.
type kinds struct {
	table []kindSlot // a hash table by type, with open addressing; its length is a power of two
	used  int
	all   []*Kind
	names map[string]*Kind // the kinds that messages have returned

	network  *simnet.Network // which numbers them too
	expected []string        // see [World.ExpectKind]
}

// A Kind is a kind of message. A world has one value for each.
type Kind struct {
	Name    string // of the type
	Inner   string // the kind inside the envelope, or ""
	Full    string // both, as in "Packet(Vote)"
	Number  int    // in the order of first use, from 0
	Network int    // the network's number for it
	OfType  *Kind  // the kind without Inner

	hash   uint64    // of Name
	labels []labeled // that the envelope has had
}

// A labeled is a label that an envelope has had, and its kind.
type labeled struct {
	label envelope.Label
	kind  *Kind
}

// mostLabels is how many kinds an envelope can have. A field with more values says something else.
const mostLabels = 64

type kindSlot struct {
	typeWord uintptr      // 0 for a free slot
	kind     *Kind        // of the type; nil if that is [Kinded]
	varies   bool         // each message has to be looked at
	tagged   *taggedKinds // nil unless one number in a message decides its kind
}

// taggedKinds has the kinds of an envelope by the small values of its tag, which can be read without reflection.
type taggedKinds struct {
	offset, size uintptr // of the tag
	kinds        [mostLabels]*Kind
}

// place returns where the kind of a message is kept, or nil if its tag is large.
func (t *taggedKinds) place(m Message) **Kind {
	value := (*[2]unsafe.Pointer)(unsafe.Pointer(&m))[1] // the second word of the interface
	at := unsafe.Add(value, t.offset)
	var tag uint64
	switch t.size {
	case 1:
		tag = uint64(*(*uint8)(at))
	case 2:
		tag = uint64(*(*uint16)(at))
	case 4:
		tag = uint64(*(*uint32)(at))
	default:
		tag = *(*uint64)(at)
	}
	if tag >= mostLabels {
		return nil
	}
	return &t.kinds[tag]
}

// typeWord returns a number other than 0 that identifies m's dynamic type: the
// first word of the interface value. Calling reflect for each message would cost
// more than delivering it. The number is an address, so only the position in the
// hash table may depend on it.
func typeWord(m Message) uintptr { return *(*uintptr)(unsafe.Pointer(&m)) | 1 }

// usual returns the kind of m if one look at the table finds it. Unlike of, it is inlined.
func (k *kinds) usual(m Message) (kind *Kind, ok bool) {
	word := typeWord(m)
	slot := &k.table[word>>5&uintptr(len(k.table)-1)]
	return slot.kind, slot.typeWord == word && !slot.varies
}

// KindOf returns the kind of a message.
func (w *World) KindOf(m Message) *Kind { return w.kinds.of(m) }

func (k *kinds) of(m Message) *Kind {
	if 2*k.used >= len(k.table) {
		k.grow()
	}
	slot := k.find(typeWord(m))
	if slot.typeWord == 0 {
		*slot = kindSlot{typeWord: typeWord(m), varies: true}
		k.used++
		if _, ok := m.(Kinded); !ok {
			slot.kind = k.named(envelope.Kind{Type: TypeName(m)})
			slot.varies = envelope.MayBe(reflect.TypeOf(m))
		}
		if offset, size := envelope.NumberTag(reflect.TypeOf(m)); size > 0 && slot.kind != nil {
			slot.tagged = &taggedKinds{offset: offset, size: size}
		}
	}
	switch {
	case slot.tagged != nil:
		return k.byTag(slot, m)
	case slot.kind == nil:
		return k.own(m)
	case slot.varies:
		return k.inside(slot.kind, envelope.Open(m))
	}
	return slot.kind
}

// byTag returns the kind of an envelope whose slot has tagged kinds.
func (k *kinds) byTag(slot *kindSlot, m Message) *Kind {
	known := slot.tagged.place(m)
	if known == nil {
		return k.inside(slot.kind, envelope.Open(m))
	}
	if *known == nil {
		*known = k.inside(slot.kind, envelope.Open(m))
	}
	return *known
}

// inside returns the kind of an envelope with a label.
func (k *kinds) inside(ofType *Kind, label envelope.Label) *Kind {
	known := ofType.labels
	for i := range known {
		if known[i].label == label {
			return known[i].kind
		}
	}
	if len(known) == mostLabels {
		return ofType
	}
	kind := k.named(envelope.Kind{Type: ofType.Name, Inner: label.Name()})
	kind.OfType = ofType
	ofType.labels = append(known, labeled{label.Clone(), kind})
	return kind
}

// own returns the kind that a message has returned.
func (k *kinds) own(m Message) *Kind {
	name := m.(Kinded).MessageKind()
	kind := k.names[name]
	if kind == nil {
		kind = k.named(envelope.Kind{Type: name})
		if k.names == nil {
			k.names = make(map[string]*Kind)
		}
		k.names[name] = kind
	}
	return kind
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

func (k *kinds) named(named envelope.Kind) *Kind {
	for _, known := range k.all {
		if known.Both() == named {
			return known
		}
	}
	kind := &Kind{
		Name: named.Type, Inner: named.Inner, Full: named.String(), hash: HashText(named.Type),
		Number: len(k.all), Network: k.network.Number(named),
	}
	kind.OfType = kind
	k.all = append(k.all, kind)
	return kind
}

// Both returns the two names of a kind, by either of which a test may select it.
func (k *Kind) Both() envelope.Kind { return envelope.Kind{Type: k.Name, Inner: k.Inner} }

// HasSent reports whether a message of the given type or kind has been sent in this run.
func (w *World) HasSent(messageType string) bool {
	for i := range w.kinds.all {
		if w.kinds.all[i].Both().Is(messageType) {
			return true
		}
	}
	return false
}

// ExpectKind says that the test names a kind of message. If no run sends one, the name may be misspelled.
func (w *World) ExpectKind(name string) {
	if !slices.Contains(w.kinds.expected, name) {
		w.kinds.expected = append(w.kinds.expected, name)
	}
}

// ExpectedKinds returns those names.
func (w *World) ExpectedKinds() []string { return w.kinds.expected }

// TypeName returns the name of the type of a message, without package or pointer.
func TypeName(m Message) string {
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
