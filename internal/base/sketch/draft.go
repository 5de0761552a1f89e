package sketch

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
)

// shortValue is the length up to which a value is read at a glance.
const shortValue = 64

// manyFields is from how many fields on a struct lacks all those that are constant, after its first time.
const manyFields = 16

// A draft is one attempt to print a value within a limit. It stops as soon as it is too long, and then leaves no trace.
type draft struct {
	*Printer
	limit
	room      int
	isMessage bool

	text  []byte
	shown map[*class]int // besides those of the printer
	used  Notations
}

func (d *draft) isTooLong() bool { return len(d.text) > d.room*(1+d.slack) }

func (d *draft) write(text string) { d.text = append(d.text, text...) }

// isRepeat reports whether the reader has seen a long text for a class, which may be nil.
func (d *draft) isRepeat(c *class) bool {
	return max(d.shown[c], d.Printer.shown[c]) > d.repeatLength()
}

func (d *draft) hasShown(c *class) bool { return max(d.shown[c], d.Printer.shown[c]) > 0 }

func (d *draft) value(v *Value, depth int) {
	c := d.census.classOf(v)
	start, repeated := len(d.text), d.isRepeat(c)
	shownBefore := d.hasShown(c)
	decoded := d.census.decoded(v)
	switch {
	case decoded != nil:
		d.value(decoded, depth)
		return
	case v.isScalar():
		d.scalar(v, repeated)
	case len(v.items) == 0 && v.unread > 0:
		d.write(prose.Count(v.unread, "item"))
	case depth > 0 && v.kind == structKind && v.zero && v.size > shortValue/2 && !all(v.items, isFlat):
		d.write(v.text + "{}")
		d.used.Zeros = true
	case d.depth > 0 && depth >= d.depth && v.size > shortValue/4:
		d.write(v.text + opening(v) + "…" + closing(v))
		return
	case v.kind == structKind:
		d.parts(v, d.fieldsOf(v, c, repeated, depth == 0 && d.isMessage), depth)
	default:
		elements := d.elementsOf(v, repeated)
		d.parts(v, elements, depth)
		if d.terse && v.kind == listKind {
			d.noteSuccessions(c, elements)
		}
	}
	if c == nil || shownBefore {
		return
	}
	d.shown[c] = len(d.text) - start
	if c.variety != nil && len(v.items) > manyFields {
		d.shown[c.variety.any] = 1
	}
}

func isFlat(field Item) bool { return len(field.Value.items) == 0 }

func opening(v *Value) string {
	if v.kind == listKind {
		return "["
	}
	return "{"
}

func closing(v *Value) string {
	if v.kind == listKind {
		return "]"
	}
	return "}"
}

// An excerpt says which items of a value are printed.
type excerpt struct {
	indexes []int    // ascending
	lacks   []string // keys that a map does not have, although a similar one does
	more    bool     // a struct has other fields that are not zero
}

// parts writes a composite value with some of its items. A collection counts those that it leaves out.
func (d *draft) parts(v *Value, e excerpt, depth int) {
	// Spaces alone would not separate names such as "node 1".
	separator := " "
	for _, i := range e.indexes {
		item := v.items[i]
		if strings.Contains(item.Name, " ") || item.Value.kind == wordKind && strings.Contains(item.Value.text, " ") {
			separator = ", "
		}
	}
	d.write(v.text + opening(v))
	empty := len(d.text)
	separate := func() {
		if len(d.text) > empty {
			d.write(separator)
		}
	}
	next := -v.unread
	skipTo := func(i int) {
		if i > next && v.kind != structKind {
			separate()
			d.write(gap(v, next, i, e.lacks))
		}
		next = i + 1
	}

	isSet := v.isSet()
	for _, i := range e.indexes {
		if d.isTooLong() {
			return
		}
		item := v.items[i]
		// The place of an element of a list matters, but the rest of a map is counted once.
		if v.kind == listKind {
			skipTo(i)
		}
		separate()
		if v.kind != listKind {
			d.write(d.key(item.Name))
		}
		if isSet {
			continue
		}
		if v.kind != listKind {
			d.write(":")
		}
		d.value(item.Value, depth+1)
	}
	if v.kind == mapKind {
		next = len(e.indexes) - v.unread
	}
	skipTo(len(v.items))
	if e.more {
		separate()
		d.write("…")
	}
	d.write(closing(v))
}

// gap counts the elements between two indexes, which are left out.
func gap(v *Value, from, to int, lacks []string) string {
	switch {
	case lacks != nil:
		return fmt.Sprintf("(%d more, but not %s)", to-from, strings.Join(lacks, ", "))
	case v.kind == listKind && from >= 0 && all(v.items[from:to], func(item Item) bool { return item.Value.zero }):
		return fmt.Sprintf("(%d zero)", to-from)
	}
	return fmt.Sprintf("(%d more)", to-from)
}

// fieldsOf chooses the fields of a struct. Of one that is repeated, they are those that tell it from all others.
func (d *draft) fieldsOf(v *Value, c *class, repeated, isMessage bool) (e excerpt) {
	if c == nil {
		return whole(v)
	}
	e.indexes = slices.DeleteFunc(whole(v).indexes, c.variety.needlessZeros(v))
	if d.terse && v.size > shortValue && !isMessage {
		e.indexes = slices.DeleteFunc(e.indexes, func(i int) bool { return v.items[i].Value.isAbsent() })
	}
	d.used.Zeros = d.used.Zeros || len(e.indexes) < len(v.items)
	before := len(e.indexes)
	switch {
	case repeated && !isMessage && !isNearlyAll(c.distinguishing(v), v):
		e.indexes = slices.DeleteFunc(e.indexes, func(i int) bool { return !slices.Contains(c.needed, i) })
	case len(v.items) > manyFields && d.hasShown(c.variety.any):
		e.indexes = slices.DeleteFunc(e.indexes, func(i int) bool { return i > 0 && !c.variety.varies(v.items[i].Name) })
	case v.size > d.repeatLength():
		e.indexes = slices.DeleteFunc(e.indexes, func(i int) bool {
			return c.variety.isLongConstant(v.items[i]) && d.hasShown(c.parts[i])
		})
	}
	e.more = len(e.indexes) < before
	d.used.Repeats = d.used.Repeats || e.more

	if d.fields > 0 && len(e.indexes) > d.fields {
		varying := func(i int) bool { return c.variety.varies(v.items[i].Name) }
		sorted.StableFunc(e.indexes, func(a, b int) int { return compareBools(varying(b), varying(a)) })
		e.indexes, e.more = e.indexes[:d.fields], true
		slices.Sort(e.indexes)
	}
	return e
}

// isNearlyAll reports whether some fields are all of a struct but one, which is short or an ID. That is not worth leaving out.
func isNearlyAll(fields []int, v *Value) bool {
	isShort := func(field Item) bool { return field.Value.size < shortestID || isID(field.Value.text) }
	return len(fields) == len(v.items)-1 && all(v.items, isShort)
}

func whole(v *Value) excerpt {
	indexes := make([]int, len(v.items))
	for i := range indexes {
		indexes[i] = i
	}
	return excerpt{indexes: indexes}
}

// compareBools puts false before true.
func compareBools(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	}
	return -1
}
