package isolation

import (
	"strings"

	"seedbed.example/sim/history"
)

// A finding is a value that a transaction read, except its own.
type finding struct {
	by, object int32
	span
	// A list has three parts: its initial value, what others appended, and what the transaction appended itself.
	// These are the lengths in bytes of the last two together, and of the second.
	list, others int32

	answered bool // the answer has a value
	found    bool // another transaction wrote that value, or a part of it
	known    bool // it had found the same the last time
}

// step returns the step of a finding.
func (f *finding) step() step {
	return step{object: f.object, span: f.span, f: history.Read, found: f.answered}
}

// A local is what one transaction has done with an object so far.
type local struct {
	by       int32
	hasRead  bool
	read     string // what it has read, without its own appends
	hasWrite bool
	own      string // what it has written, or the elements that it has appended
}

// localOf returns an object, with what a transaction has done with it so far.
func (d *database) localOf(by, object int32) *object {
	o := d.objects[object]
	if o.by != by {
		o.local = local{by: by}
	}
	return o
}

// examineFindings compares each read with the earlier steps of its transaction. It drops those that say nothing about
// other transactions.
func (d *database) examineFindings() {
	kept := d.found[:0]
	by := int32(none)
	var later []write // of that transaction
	for _, f := range d.found {
		d.tick()
		if f.by != by {
			by, later = f.by, d.writes.of(f.by)
		}
		for ; len(later) > 0 && later[0].begin < f.begin; later = later[1:] {
			d.noteOwn(&later[0])
		}
		o := d.localOf(f.by, f.object)
		if !o.broken && d.examine(o, &f) {
			kept = append(kept, f)
		}
	}
	d.found = kept
}

// noteOwn notes a write of the transaction that is being examined.
func (d *database) noteOwn(w *write) {
	o := d.localOf(w.by, w.object)
	value := d.valueAt(w.by, w.span)
	if o.isList && o.hasWrite {
		value = o.own + " " + value
	}
	o.hasWrite, o.own = true, value
}

// examine completes a finding, and reports whether it is of any use.
func (d *database) examine(o *object, f *finding) bool {
	var version string
	var consistent, useful bool
	if o.isList {
		version, consistent, useful = d.examineList(o, f)
	} else {
		version, useful = d.examineRegister(o, f)
		consistent = !o.hasWrite
	}
	if !useful {
		return false
	}
	if !f.found {
		version = "\x00" // no value differs from an empty one
	}
	f.known = o.hasRead && o.read == version
	if !consistent || o.hasRead && !f.known {
		d.report(internalInconsistency, f)
	}
	o.hasRead, o.read = true, version
	return true
}

// examineRegister returns the value of another transaction that a read has found.
func (d *database) examineRegister(o *object, f *finding) (value string, useful bool) {
	value, f.found = d.valueAt(f.by, f.span), f.answered
	if value == history.List() { // it has no value, unless this one was written
		if d.writeOf(o, value) != nil {
			d.unclear = o.name + " had the value []"
			return "", false
		}
		f.found = false
	}
	switch {
	case f.found && o.hasWrite && value == o.own:
		return "", false
	case o.hasInitial && !f.found:
		d.report(lostInitialValue, f)
		return "", false
	case o.hasInitial && value == o.initial:
		w := d.writeOf(o, value)
		if w != nil && !d.hasFailed(w.by) {
			d.unclear = value + " is the initial value of " + o.name + ", and was written too"
			return "", false
		}
		f.found = false
	}
	return value, true
}

// examineList returns the elements of other transactions that a read has found. It is consistent if the
// transaction's own follow them.
func (d *database) examineList(o *object, f *finding) (others string, consistent, useful bool) {
	list, begins := strings.CutPrefix(d.valueAt(f.by, f.span), "[")
	list, ends := strings.CutSuffix(list, "]")
	if f.answered && !(begins && ends) { // it is no list
		d.report(garbageRead, f)
		return "", false, false
	}
	if o.hasInitial {
		rest, begins := strings.CutPrefix(list, o.initial)
		if !begins || rest != "" && rest[0] != ' ' {
			d.report(lostInitialValue, f)
			return "", false, false
		}
		list = strings.TrimPrefix(rest, " ")
	}
	o.noteList(list)
	others, consistent = list, true
	if o.hasWrite {
		before, ended := strings.CutSuffix(list, o.own)
		consistent = ended && (before == "" || strings.HasSuffix(before, " "))
		if consistent {
			others = strings.TrimSuffix(before, " ")
		}
	}
	f.list, f.others, f.found = int32(len(list)), int32(len(others)), others != ""
	return others, consistent, true
}

// listOf returns the elements that a transaction read, without the initial ones.
func (d *database) listOf(f *finding) string {
	if f.list == 0 {
		return ""
	}
	end := f.end - int32(len("]"))
	return d.valueAt(f.by, span{end - f.list, end})
}

// findWriters finds out who wrote what was read.
func (d *database) findWriters() {
	d.reads = newGroups[read](len(d.transactions), len(d.found))
	found := d.found
	for t := range int32(len(d.transactions)) {
		d.tick()
		for ; len(found) > 0 && found[0].by == t; found = found[1:] {
			if found[0].known {
				continue
			}
			r, ok := d.versionOf(&found[0])
			if ok {
				d.reads.add(r)
			}
		}
		d.reads.endGroup()
	}
}

// versionOf returns the version of a finding, whose writer is then committed. If ok is false, an anomaly or
// d.unclear says why there is none.
func (d *database) versionOf(f *finding) (r read, ok bool) {
	o := d.objects[f.object]
	r = read{object: f.object, writer: none}
	if o.broken || !f.found {
		return r, !o.broken
	}
	w := d.latestWrite(f)
	switch {
	case w == nil && o.isList:
		return r, false
	case w == nil:
		d.report(garbageRead, f)
		return r, false
	case w.repeated:
		d.unclear = d.valueAt(f.by, f.span) + " was written to " + o.name + " more than once"
		return r, false
	case w.by == f.by && w.begin > f.begin:
		d.report(garbageRead, f)
		return r, false
	case d.hasFailed(w.by):
		d.report(abortedRead, f)
		return r, false
	case !w.last:
		d.report(intermediateRead, f)
	}
	d.transactions[w.by].committed = true
	r.writer, r.length = w.by, w.position
	return r, w.by != f.by // otherwise it contradicts itself, which was reported
}

// latestWrite returns the write of the value that a transaction found in a register, or the append of the last element
// of others in a list. It is nil if there is none, and for an element that has no place in the order of its list.
func (d *database) latestWrite(f *finding) *write {
	o := d.objects[f.object]
	if !o.isList {
		return d.writeOf(o, d.valueAt(f.by, f.span))
	}
	index := o.appends[o.length(f.others)-1]
	if index == none {
		return nil
	}
	return &d.writes.items[index]
}
