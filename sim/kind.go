package sim

import (
	"reflect"
	"unsafe"
)

// Kinded is implemented by messages whose type does not say what they are, such as those of a library that
// has one type for all. Faults, traces and choices then use what MessageKind returns.
type Kinded interface{ MessageKind() string }

// kinds numbers the kinds of messages in the order of their first use. The kind of a message is the name of
// its type, without package or pointer, unless it is [Kinded]. Faults, traces and choices use it. Types with
// the same name are the same kind.
type kinds struct {
	table []kindSlot // a hash table by type, with open addressing; its length is a power of two
	used  int
	all   []kind
	names map[string]int // the numbers of kinds that messages have returned
}

type kind struct {
	name    string
	hash    uint64 // of the name
	network int    // the network's number for it
}

type kindSlot struct {
	typeWord uintptr // 0 for a free slot
	kind     int     // or ownKind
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
	return slot.kind, slot.typeWord == word && slot.kind != ownKind
}

// of returns the number of m's kind. It calls register for each new kind.
func (k *kinds) of(m Message, register func(name string) int) int {
	if len(k.table) > 0 {
		if slot := k.find(typeWord(m)); slot.typeWord != 0 && slot.kind != ownKind {
			return slot.kind
		} else if slot.typeWord != 0 {
			return k.own(m, register)
		}
	}
	number := ownKind
	if _, own := m.(Kinded); !own {
		number = k.named(kindName(m), register)
	}
	if 2*k.used >= len(k.table) {
		k.grow()
	}
	*k.find(typeWord(m)) = kindSlot{typeWord(m), number}
	k.used++
	if number == ownKind {
		return k.own(m, register)
	}
	return number
}

// own returns the number of the kind that a message has returned.
func (k *kinds) own(m Message, register func(name string) int) int {
	name := m.(Kinded).MessageKind()
	number, known := k.names[name]
	if !known {
		number = k.named(name, register)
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

func (k *kinds) named(name string, register func(name string) int) int {
	for i := range k.all {
		if k.all[i].name == name {
			return i
		}
	}
	k.all = append(k.all, kind{name: name, hash: hashText(name), network: register(name)})
	return len(k.all) - 1
}

// HasSent reports whether a message of the given type has been sent in this run.
func (w *World) HasSent(messageType string) bool {
	for i := range w.kinds.all {
		if w.kinds.all[i].name == messageType {
			return true
		}
	}
	return false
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
