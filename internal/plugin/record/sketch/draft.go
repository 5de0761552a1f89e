package sketch

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
)

// shortValue is the length up to which a value is read at a glance.
const shortValue = 64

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
		d.scalar(v)
	case len(v.items) == 0 && v.unread > 0:
		d.write(prose.Count(v.unread, "item"))
	case d.depth > 0 && depth >= d.depth && v.size > shortValue/4:
		d.write(v.text + opening(v) + "…" + closing(v))
		return
	case v.kind == structKind:
		d.parts(v, d.fieldsOf(v, c, repeated, depth == 0 && d.isMessage), depth)
	default:
		d.parts(v, d.elementsOf(v, repeated), depth)
	}
	if c != nil && !shownBefore {
		d.shown[c] = len(d.text) - start
	}
}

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
	indexes []int // ascending
	more    bool  // a struct has other fields that are not zero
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
			d.write(fmt.Sprintf("(%d more)", i-next))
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

// fieldsOf chooses the fields of a struct. Of one that is repeated, they are those that tell it from all others.
func (d *draft) fieldsOf(v *Value, c *class, repeated, isMessage bool) (e excerpt) {
	if c == nil {
		return whole(v)
	}
	zeros := c.variety.needlessZeros(v)
	e.indexes = slices.DeleteFunc(whole(v).indexes, func(i int) bool { return slices.Contains(zeros, i) })
	d.used.Zeros = d.used.Zeros || len(e.indexes) < len(v.items)
	before := len(e.indexes)
	switch {
	case repeated && !isMessage:
		needed := c.distinguishing(v)
		e.indexes = slices.DeleteFunc(e.indexes, func(i int) bool { return !slices.Contains(needed, i) })
	case v.size > d.repeatLength():
		e.indexes = slices.DeleteFunc(e.indexes, func(i int) bool {
			return c.variety.isLongConstant(v.items[i]) && d.hasShown(c.parts[i])
		})
	}
	e.more = len(e.indexes) < before
	d.used.Repeats = d.used.Repeats || e.more

	if d.fields > 0 && len(e.indexes) > d.fields {
		e.indexes, e.more = e.indexes[:d.fields], true
	}
	return e
}

func whole(v *Value) excerpt {
	indexes := make([]int, len(v.items))
	for i := range indexes {
		indexes[i] = i
	}
	return excerpt{indexes: indexes}
}
