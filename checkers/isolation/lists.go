package isolation

import (
	"iter"
	"slices"
	"strings"
)

// orderLists finds out in which order elements were appended, and by whom.
func (d *database) orderLists() {
	for i := range d.found {
		d.tick()
		f := &d.found[i]
		o := d.objects[f.object]
		if !o.forked {
			continue
		}
		if !beginsWith(o.longest, d.listOf(f)) {
			d.reportContradiction(f)
			o.broken = true
		}
		d.examineElements(f)
	}
	for i, o := range d.objects {
		if o.broken || o.longest == "" {
			continue
		}
		o.findEnds()
		o.appends = make([]int32, len(o.ends))
		for position := range int32(len(o.ends)) {
			d.tick()
			o.appends[position] = d.findAppend(int32(i), position)
		}
	}
}

// examineElements finds the elements of a list that no level allows. Where lists contradict each other, it is not
// enough to look at the longest one.
func (d *database) examineElements(f *finding) {
	seen := make(map[*write]bool)
	for element := range strings.FieldsSeq(d.listOf(f)) {
		d.tick()
		w := d.writeOf(d.objects[f.object], element)
		switch {
		case w == nil:
			d.reportElementOf(garbageRead, f, element)
		case seen[w] && !w.repeated && !w.alsoFailed:
			d.reportElementOf(duplicateElements, f, element)
		}
		seen[w] = true
	}
}

// noteList compares a list that was read with the longest one so far.
func (o *object) noteList(list string) {
	if len(list) > len(o.longest) {
		o.longest, list = list, o.longest
	}
	if !beginsWith(o.longest, list) {
		o.forked = true
	}
}

// beginsWith reports whether a list begins with the elements of another one.
func beginsWith(list, first string) bool {
	rest, begins := strings.CutPrefix(list, first)
	return begins && (first == "" || rest == "" || rest[0] == ' ')
}

// appender returns the committed transaction that appended an element of the longest list, or none.
func (d *database) appender(o *object, position int32) int32 {
	if o.appends[position] == none {
		return none
	}
	return d.writes.items[o.appends[position]].by
}

// appenders yields the positions of the longest list, each with its appender.
func (d *database) appenders(o *object) iter.Seq2[int32, int32] {
	return func(yield func(position, by int32) bool) {
		for position := range int32(len(o.appends)) {
			if !yield(position, d.appender(o, position)) {
				return
			}
		}
	}
}

// findEnds finds the ends of the elements of the longest list.
func (o *object) findEnds() {
	o.ends = make([]int32, 0, 1+strings.Count(o.longest, " "))
	for i := range len(o.longest) {
		if o.longest[i] == ' ' {
			o.ends = append(o.ends, int32(i))
		}
	}
	o.ends = append(o.ends, int32(len(o.longest)))
}

// length returns the number of elements in the first bytes of the longest list.
func (o *object) length(bytes int32) int32 {
	if bytes == 0 {
		return 0
	}
	last, _ := slices.BinarySearch(o.ends, bytes)
	return int32(last) + 1
}

// element returns an element of the longest list.
func (o *object) element(position int32) string {
	begin := int32(0)
	if position > 0 {
		begin = o.ends[position-1] + 1
	}
	return o.longest[begin:o.ends[position]]
}

// findAppend returns the index of the write of an element of the longest list, whose transaction is then committed.
// If it returns none, an anomaly or d.unclear says why.
func (d *database) findAppend(object, position int32) int32 {
	o := d.objects[object]
	element := o.element(position)
	index := *d.slotOf(o, codeOf(element), element) - 1
	if index == none {
		d.reportElement(garbageRead, object, position)
		return none
	}
	w := &d.writes.items[index]
	switch {
	case w.repeated:
		d.unclear = element + " was appended to " + o.name + " more than once"
		w.position = position + 1 // so none of its appends counts as unread
		return none
	case w.position != 0 && w.alsoFailed:
		d.reportElement(abortedRead, object, position)
		o.broken = true
		return none
	case w.position != 0:
		d.reportElement(duplicateElements, object, position)
		o.broken = true
		return none
	}
	w.position = position + 1
	if d.hasFailed(w.by) {
		d.reportElement(abortedRead, object, position)
		return none
	}
	if w.previous != none && !d.isInList(&d.writes.items[w.previous]) {
		d.reportElement(incompatibleOrders, object, position)
		o.broken = true
	}
	d.transactions[w.by].committed = true
	return index
}
