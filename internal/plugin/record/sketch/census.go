package sketch

import (
	"cmp"
	"encoding/binary"
	"slices"
	"unsafe"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/envelope"
)

// A census knows the values of a report: which of them are equal, and how the structs of each type use their fields.
type census struct {
	alone     bool // it has only one value, so it can't tell an ID from others
	classes   map[*Value]*class
	byContent map[content]*class
	varieties map[varietyKey]*variety
	kinds     map[*typeInfo]int // how many varieties each type has
	sharing   map[member]int    // how many different large collections have an element
	json      map[string]*Value // nil for a string that is no JSON
	long      []string          // the different strings and words that may be abridged
	spellings map[string]int    // how many different times or labels have each text
	paths     map[string]bool   // without their indexes
	checksums map[stringID]uint32
}

// A class has the values that are equal.
type class struct {
	number  uint32
	parts   []*class
	variety *variety // nil unless they are structs
	needed  []int    // see distinguishing
}

// content identifies a class.
type content struct {
	kind    kind
	variety *variety
	text    string // of a scalar, or the names and numbers of the parts
	unread  int
}

// A stringID identifies a string without reading it.
type stringID struct {
	data   *byte
	length int
}

type member struct {
	key   string
	value *class
}

// A variety has the structs of one type. In an envelope each kind is a variety, since it has fields of its own.
type variety struct {
	census  *census
	typ     *typeInfo
	classes []*class
	fields  map[string]*usage
}

type varietyKey struct {
	typ  *typeInfo
	kind string
}

// A usage says what the structs of a variety have in a field.
type usage struct {
	first   *class
	varies  bool
	nonZero bool
}

func newCensus() *census {
	return &census{
		classes: make(map[*Value]*class), byContent: make(map[content]*class), varieties: make(map[varietyKey]*variety),
		kinds: make(map[*typeInfo]int), sharing: make(map[member]int), json: make(map[string]*Value),
		paths: make(map[string]bool), spellings: make(map[string]int), checksums: make(map[stringID]uint32),
	}
}

// classOf returns the class of a value, and counts it if it is new. A nil census has no classes.
func (cs *census) classOf(v *Value) *class {
	if cs == nil {
		return nil
	}
	c := cs.classes[v]
	if c != nil {
		return c
	}
	decoded := cs.decoded(v)
	if decoded != nil {
		c = cs.classOf(decoded)
	} else {
		c = cs.classify(v)
	}
	cs.classes[v] = c
	return c
}

func (cs *census) classify(v *Value) *class {
	fresh := new(class)
	key := content{kind: v.kind, unread: v.unread}
	var text []byte
	for _, item := range v.items {
		part := cs.classOf(item.Value)
		fresh.parts = append(fresh.parts, part)
		text = binary.AppendUvarint(append(append(text, item.Name...), 0), uint64(part.number))
	}
	switch {
	case v.isScalar() && len(v.text) > hugeText:
		key.text, key.unread = string(binary.AppendUvarint(nil, uint64(cs.checksum(v.text)))), len(v.text)
	case v.isScalar():
		key.text = cmp.Or(v.raw, v.text)
	case v.kind == structKind:
		fresh.variety = cs.varietyOf(v)
		key.text, key.variety = string(text), fresh.variety
	default:
		key.text = string(text)
	}

	known := cs.byContent[key]
	if known != nil {
		return known
	}
	fresh.number = uint32(len(cs.byContent))
	cs.byContent[key] = fresh
	cs.count(v, fresh)
	return fresh
}

// count adds the first value of a class to the statistics.
func (cs *census) count(v *Value, c *class) {
	switch {
	case v.raw != "":
		cs.spellings[v.text]++
		cs.noteLong(v.text)
	case v.isScalar():
		cs.noteLong(v.text)
	case v.kind == structKind:
		c.variety.add(v, c)
	}
	for i, item := range v.items {
		if v.kind != structKind && (len(v.items) > manyElements || v.size > maxText) {
			cs.sharing[member{item.Name, c.parts[i]}]++
		}
		if v.kind == mapKind {
			cs.noteLong(item.Name)
		}
	}
}

func (cs *census) varietyOf(v *Value) *variety {
	key := varietyKey{typ: v.typ}
	if v.typ == nil || v.text != v.typ.title && v.text != "" { // it is an envelope that was opened
		key.kind = v.text
	}
	for _, item := range v.items {
		if item.Value.isScalar() && len(item.Value.text) <= shortValue && envelope.IsTag(item.Name) {
			key.kind += " " + item.Value.text
		}
		if v.typ == nil { // JSON has no types
			key.kind += " " + item.Name
		}
	}
	found := cs.varieties[key]
	if found == nil {
		found = &variety{census: cs, typ: v.typ, fields: make(map[string]*usage)}
		cs.varieties[key] = found
		cs.kinds[v.typ]++
	}
	return found
}

func (vy *variety) add(v *Value, c *class) {
	vy.classes = append(vy.classes, c)
	for i, item := range v.items {
		u := vy.fields[item.Name]
		if u == nil {
			u = &usage{first: c.parts[i]}
			vy.fields[item.Name] = u
		}
		u.varies = u.varies || u.first != c.parts[i]
		u.nonZero = u.nonZero || !item.Value.zero
	}
}

// isLongConstant reports whether all structs of the variety have the same long value in a field.
func (vy *variety) isLongConstant(field Item) bool {
	const fewestStructs, shortest = 3, 14
	isLong := field.Value.size >= shortestID || !field.Value.isScalar() && len(field.Name)+field.Value.size >= shortest
	return len(vy.classes) >= fewestStructs && !vy.fields[field.Name].varies && isLong && !field.Value.zero && !envelope.IsTag(field.Name)
}

// needlessZeros returns the fields of a struct that can be left out, because they are zero in all structs of the variety.
// Any other zero is news: it may be a refusal, or an empty vote.
func (vy *variety) needlessZeros(v *Value) (unused []int) {
	const fewZeros = 3
	for i, item := range v.items {
		isKind := envelope.IsTag(item.Name) && item.Value.kind == numberKind
		if !vy.fields[item.Name].nonZero && !isKind {
			unused = append(unused, i)
		}
	}
	isEnvelope := vy.typ != nil && (vy.census.kinds[vy.typ] > 1 || v.text != "" && v.text != vy.typ.title)
	if isEnvelope && len(unused) > 1 || len(unused) >= fewZeros && v.size > shortValue {
		return unused
	}
	return nil
}

// distinguishing returns the first field of a struct that is not zero, and further ones until no other struct of its type has
// the same.
func (c *class) distinguishing(v *Value) []int {
	if c.needed != nil {
		return c.needed
	}
	rivals := slices.DeleteFunc(slices.Clone(c.variety.classes), func(other *class) bool { return other == c })
	differsIn := func(field int) func(*class) bool {
		return func(other *class) bool { return field >= len(other.parts) || other.parts[field] != c.parts[field] }
	}
	first := slices.IndexFunc(v.items, func(field Item) bool { return !field.Value.zero })
	for i, field := range v.items {
		if i == max(first, 0) || envelope.IsTag(field.Name) && !field.Value.zero {
			c.needed, rivals = append(c.needed, i), slices.DeleteFunc(rivals, differsIn(i))
		}
	}
	// The field that sets it apart from most others is the likeliest to be its ID or its number.
	for len(rivals) > 0 {
		best, fewest := -1, rivals
		for i := range v.items {
			left := slices.DeleteFunc(slices.Clone(rivals), differsIn(i))
			if len(left) < len(fewest) {
				best, fewest = i, left
			}
		}
		if best < 0 { // they only have more fields
			break
		}
		c.needed, rivals = append(c.needed, best), fewest
	}
	return c.needed
}

// checksum returns that of a string. A huge one that is sent again and again is read only once.
func (cs *census) checksum(text string) uint32 {
	id := stringID{unsafe.StringData(text), len(text)}
	sum, known := cs.checksums[id]
	if !known {
		sum = prose.Checksum(text)
		cs.checksums[id] = sum
	}
	return sum
}
