package sketch

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/base/sorted"
)

// A state is read whole, so that a change anywhere in it is seen. If it grows with the run, that would take quadratic
// time. So a run has a budget of values, after which each reading has a much lower limit.
const (
	runBudget     = 2_000_000
	generousLimit = 50_000
	frugalLimit   = 400
	listEnd       = 8 // how many elements are read of a list that is beyond the limit
	maxDepth      = 16
)

// A reader copies the values of one run by reflection.
type reader struct {
	names  Names
	types  map[reflect.Type]*typeInfo
	nodes  map[pointer]uint64      // the structs of nodes, which are no part of each other's state
	latest map[reflect.Type]*Value // of each type of what is no state
	spent  int                     // values read in the run

	lastList longListReading
	lastType reflect.Type // that typeInfo was asked for
	lastInfo *typeInfo

	objectsOf  map[uint64]objects // by node: those of its latest state
	lastObject uint32
	ended      bool // the run has, so that there are only a few more readings

	// These are about one reading.
	node uint64 // whose state it is
	left int    // values that may still be read
	graph
	items   []Item // a stack with the items of the unfinished values
	named   bool   // it has met the address of a node
	partial bool   // it has left something unread
}

type pointer struct {
	to      reflect.Type
	address any // an unsafe.Pointer, which keeps the memory from being used again
}

func pointerOf(v reflect.Value) pointer {
	return pointer{v.Type(), v.UnsafePointer()} //seedbed:allow it is only compared
}

// A place says where a value is.
type place struct {
	depth   int
	secret  bool   // below a name such as "password"
	key     bool   // in the key of a map
	message bool   // in a message, whose parts may describe themselves
	dynamic bool   // directly in an interface, so that its type is news
	object  uint32 // see [Value.object]
	state   bool   // in the state of a node, which has tables for its linked objects
}

func (p place) below(secret bool) place {
	p.depth++
	p.secret = p.secret || secret
	p.dynamic, p.object = false, 0
	return p
}

// state returns the fields of a node, or nil if it has none. Old is its previous state.
func (r *reader) state(id uint64, node any, old *Value) *Value {
	v := reflect.ValueOf(node)
	if v.Kind() == reflect.Pointer && !v.IsNil() {
		r.nodes[pointerOf(v)] = id
	}
	r.begin(r.objectsOf[id])
	r.node = id
	v = reflect.Indirect(v)
	var state *Value
	if v.Kind() == reflect.Struct {
		state = r.read(v, place{state: true}, old)
	} else if v.IsValid() {
		state = asField(r.read(v, place{state: true}, old.at(0)), old)
	}
	state = r.withTables(state, old)
	r.objectsOf[id] = r.objects
	return state
}

// asField returns the state of a node that is no struct.
func asField(whole, old *Value) *Value {
	if whole == nil {
		return nil
	}
	return composite(structKind, "", []Item{{"state", whole}}, 0, old)
}

// value reads what is no state.
func (r *reader) value(v reflect.Value, at place) *Value {
	r.begin(nil)
	if !v.IsValid() {
		return r.read(v, at, nil)
	}
	// Large messages mostly repeat the last one of their type, or a part of it.
	value := r.read(v, at, r.latest[v.Type()])
	r.latest[v.Type()] = value
	return value
}

// begin begins a reading. Former has the objects of the previous reading of the same node.
func (r *reader) begin(former objects) {
	r.left, r.named, r.partial = generousLimit, false, false
	if r.spent > runBudget && !r.ended {
		r.left = frugalLimit
	}
	r.graph = graph{former: former}
}

// read returns a copy of v, which shares with old what is the same.
func (r *reader) read(v reflect.Value, at place, old *Value) *Value {
	if !v.IsValid() {
		return wordOr(true, "nil", old)
	}
	r.spend(1)
	info := r.typeInfo(v.Type())
	switch {
	case info.ignored:
		return nil
	case info.isNodeID:
		return wordOr(v.IsZero(), r.nodeName(v.Uint(), at), old)
	case info.isTime:
		return timeValue(v.Interface(), old)
	case info.convert != nil:
		return r.read(reflect.ValueOf(info.convert(addressable(v).Addr())), at.below(false), old)
	case info.describesItself, at.message && info.hasString && at.depth > 0:
		text := fmt.Sprint(v.Interface()) // which recovers if the method panics
		if info.describesItself || len(text) <= maxText/2 {
			// The first value of an enumeration has a name that says something.
			return wordOr(v.IsZero() && !v.CanInt() && !v.CanUint(), text, old)
		}
	case info.isLabel && at.depth > 0:
		return r.readLabel(v, info, at, old)
	}
	switch {
	case v.CanInt() && old != nil && old.kind == numberKind && v.Int() >= 0 && old.bits == uint64(v.Int()):
		return old
	case v.CanInt():
		return scalar(numberKind, strconv.FormatInt(v.Int(), 10), uint64(v.Int()), old)
	case v.CanUint():
		return scalar(numberKind, strconv.FormatUint(v.Uint(), 10), v.Uint(), old)
	}
	switch v.Kind() {
	case reflect.Bool:
		return wordOr(!v.Bool(), strconv.FormatBool(v.Bool()), old)
	case reflect.String:
		return stringValue(v.String(), at, old)
	case reflect.Interface:
		if v.IsNil() && info.isBehavior {
			return nil
		}
		at.dynamic = true
		return r.read(v.Elem(), at, old)
	case reflect.Struct:
		return r.readStruct(addressable(v), info, at, old)
	case reflect.Pointer, reflect.Map, reflect.Slice, reflect.Array:
		return r.follow(v, at, old)
	}
	return wordOr(v.IsZero(), fmt.Sprint(v), old)
}

// skip notes that something is left unread.
func (r *reader) skip() {
	r.partial = true
	r.skipped++
}

func (r *reader) spend(values int) {
	r.left -= values
	r.spent = min(r.spent+values, runBudget+1)
}

// follow reads a value that can be of any size, or contain itself.
func (r *reader) follow(v reflect.Value, at place, old *Value) *Value {
	switch {
	case (v.Kind() == reflect.Pointer || v.Kind() == reflect.Map) && v.IsNil(): // unlike an empty map, a nil one can panic
		return wordOr(true, "nil", old)
	case at.depth > maxDepth || r.left <= 0:
		r.skip()
		return word(notRead, old)
	case v.Kind() != reflect.Pointer && v.Kind() != reflect.Map:
		return r.readList(v, at, old)
	}
	if node, ok := r.nodes[pointerOf(v)]; ok {
		if at.state && at.dynamic && node == r.node { // the adapter is the library's clock or transport
			return nil
		}
		return word(r.names(node), old)
	}
	return r.readObject(v, at, old)
}

// notRead is the text of a value that is beyond the limits.
const notRead = "…"

// finish takes the items from start on off the stack, and returns the value that has them.
func (r *reader) finish(start int, v Value, old *Value) *Value {
	v.items = r.items[start:]
	finished := reuse(v, old)
	r.items = r.items[:start]
	return finished
}

func (r *reader) readStruct(v reflect.Value, info *typeInfo, at place, old *Value) *Value {
	start := len(r.items)
	for _, f := range info.fields {
		field, err := v.FieldByIndexErr(f.index)
		if err != nil { // an embedded pointer is nil
			continue
		}
		value := r.read(exported(field), at.below(f.secret), old.at(len(r.items)-start))
		if value != nil {
			r.items = append(r.items, Item{f.name, value})
		}
	}
	value := Value{kind: structKind, typ: info, object: at.object}
	if at.dynamic {
		value.text = info.title
	}
	return r.finish(start, value, old)
}

// exported returns a field so that it can be used even if it is not exported: its memory can be read like any other.
func exported(field reflect.Value) reflect.Value {
	if field.CanInterface() {
		return field
	}
	//seedbed:allow the address is only followed
	return reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem()
}

func (r *reader) readList(v reflect.Value, at place, old *Value) *Value {
	if v.Type().Elem() == reflect.TypeFor[byte]() {
		return r.readBytes(addressable(v).Bytes(), at, old)
	}
	unread := 0
	if !r.affords(v) {
		unread = v.Len() - listEnd
	} else if at.message && v.Kind() == reflect.Slice && v.Len() > longList && isFlatType(v.Type().Elem()) {
		return r.readLongList(v, at, old)
	}
	return r.readElements(v, unread, at, old)
}

// readElements reads a list, except for a number of its first elements.
func (r *reader) readElements(v reflect.Value, unread int, at place, old *Value) *Value {
	start := len(r.items)
	for i := unread; i < v.Len(); i++ {
		element := r.read(v.Index(i), at.below(false), old.at(i))
		r.items = append(r.items, Item{Value: cmp.Or(element, opaque)})
	}
	return r.finish(start, Value{kind: listKind, unread: unread}, old)
}

// opaque stands for an element that is not state, such as a callback. That it is there still says something.
var opaque = word("_", nil)

// affords reports whether a collection can be read whole, with as much left for what follows it.
func (r *reader) affords(v reflect.Value) bool {
	each := 1 + len(r.typeInfo(v.Type().Elem()).fields)
	affordable := v.Len() <= max(listEnd, r.left/2/each)
	if !affordable {
		r.skip()
	}
	return affordable
}

// readMap sorts the entries by their keys. It only counts them if any choice would depend on the order of the map.
func (r *reader) readMap(v reflect.Value, o *object, at place, old *Value) *Value {
	start := len(r.items)
	if !r.affords(v) {
		return r.finish(start, Value{kind: mapKind, unread: v.Len()}, old)
	}
	entries := o.sameEntries(v)
	if entries == nil {
		entries = r.sortedEntries(v, o, at)
	} else {
		r.spent = min(r.spent+len(entries), runBudget+1) // as if the keys had been read
	}
	if len(entries) < v.Len() {
		return r.finish(start, Value{kind: mapKind, unread: v.Len()}, old)
	}
	for i, e := range entries {
		element := r.read(e.element, at.below(e.secret), old.entryNear(i, e.text))
		r.items = append(r.items, Item{e.text, cmp.Or(element, opaque)})
	}
	return r.finish(start, Value{kind: mapKind, object: at.object}, old)
}

// A mapEntry is one of a map that is being read.
type mapEntry struct {
	key, element reflect.Value
	text         string // of the key
	secret       bool
}

// sortedEntries returns one entry for each text of a key.
func (r *reader) sortedEntries(v reflect.Value, o *object, at place) []mapEntry {
	entries := make([]mapEntry, 0, v.Len())
	keyType, left := v.Type().Key(), r.left
	for key, element := range v.Seq2() {
		r.left = listEnd // the same for each key, in whatever order they come
		text := r.keyText(key, at)
		entries = append(entries, mapEntry{key, element, text, keyType.Kind() == reflect.String && redact.IsSecret(text)})
	}
	r.left = left
	if r.typeInfo(keyType).isLabel {
		r.tellLabelsApart(entries, at)
	}
	sorted.Func(entries, func(a, b mapEntry) int { return compareKeys(a.text, b.text) })
	entries = slices.CompactFunc(entries, func(a, b mapEntry) bool { return a.text == b.text })
	if isBasic(keyType) && !r.typeInfo(keyType).hasString { // the text of such a key never changes
		o.entries = entries
	}
	return entries
}

// sameEntries returns the entries of a map that still has the keys of its last reading, and otherwise nil. Most handlers
// add no key, and sorting them costs most of a reading.
func (o *object) sameEntries(v reflect.Value) []mapEntry {
	if len(o.entries) != v.Len() {
		return nil
	}
	for i := range o.entries {
		e := &o.entries[i]
		e.element = v.MapIndex(e.key)
		if !e.element.IsValid() {
			return nil
		}
	}
	return o.entries
}

// compareKeys puts the shorter key first, which of two numbers is the smaller.
func compareKeys(a, b string) int { return cmp.Or(len(a)-len(b), strings.Compare(a, b)) }

// entry returns the value of a key in a map, or nil.
func (v *Value) entry(key string) *Value {
	i, found := slices.BinarySearchFunc(v.Fields(), key, func(item Item, key string) int { return compareKeys(item.Name, key) })
	if !found {
		return nil
	}
	return v.items[i].Value
}

// entryNear is entry for a key that is likely to have an index.
func (v *Value) entryNear(index int, key string) *Value {
	if index < len(v.Fields()) && v.items[index].Name == key {
		return v.items[index].Value
	}
	return v.entry(key)
}

// keyText returns the key of a map, without quotes if it is a word.
func (r *reader) keyText(v reflect.Value, at place) string {
	key := r.read(v, place{depth: at.depth + 1, key: true}, nil)
	switch {
	case key == nil:
		return opaque.text
	case key.kind == numberKind:
		return key.text
	case key.kind == stringKind && key.text != "" && !strings.ContainsFunc(key.text, needsQuotes):
		if len(key.text) > hugeText {
			return prose.WithoutEnd(key.text, prose.Checksum(key.text))
		}
		return key.text
	}
	return key.String()
}

func needsQuotes(c rune) bool { return !unicode.IsPrint(c) || strings.ContainsRune(` :"[]{}`, c) }

// addressable returns v or a copy of it.
func addressable(v reflect.Value) reflect.Value {
	if v.CanAddr() {
		return v
	}
	own := reflect.New(v.Type()).Elem()
	own.Set(v)
	return own
}
