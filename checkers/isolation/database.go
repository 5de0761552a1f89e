package isolation

import (
	"fmt"
	"sort"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/sim/history"
)

// A database is the transactions of a history, and what they say about its objects.
type database struct {
	*clock
	verdicts     [len(levels)]checkers.Verdict
	transactions []transaction
	objects      []*object
	writes       []write
	found        []finding
	anomalies    []anomaly
	// unclear says why the writer of a value is not known; "" if all are. Otherwise no level is known to hold.
	unclear string
}

// A transaction has an effect if it is committed: if it was answered, or if something that it wrote was read.
type transaction struct {
	*history.Operation
	text      string // of the answer, or of the call if there is none
	steps     []step
	committed bool
	reads     []read  // the versions that it found, except its own
	writes    []int32 // the objects that it changes
}

// A read is a version of an object: the one that a transaction has written last.
type read struct {
	object int32
	writer int32 // a transaction, or none for the version at the beginning
	length int32 // of a list
}

// none is in the place of a transaction that does not exist.
const none = -1

// An object is a register or a list.
type object struct {
	name    string
	isList  bool
	broken  bool             // what was read of it is contradictory, so nothing follows from it
	written map[string]int32 // index of the write, by the value written or the element appended
	writers []int32          // transactions that may have changed it, in the order of their calls
	longest string           // the longest list that was read, without its brackets
	ends    []int32          // where its elements end
	order   []int32          // the transactions that appended them; none for those that were not committed

	initial    string // its value before all transactions; of a list, without the brackets
	hasInitial bool
	changes    int32 // steps that write or append to it
	changedBy  int32 // the latest transaction whose writes were recorded

	local // what the transaction that is being examined has done with the object
}

type local struct {
	by       int32
	hasRead  bool
	read     string // what it has read, without its own appends
	hasWrite bool
	own      string // what it has written, or the elements that it has appended
}

// A write is one write or append of a transaction.
type write struct {
	by, step int32
	last     bool  // the transaction does not change the object again
	repeated bool  // another transaction may have written the same value
	position int32 // in the longest list, from 1; 0 if it was not read
}

// read reads the transactions of one database. Initial is [Options.Initial].
func (d *database) read(operations []history.Operation, initial func(string) (string, bool)) error {
	d.transactions = make([]transaction, len(operations))
	named := make(map[string]int32)
	objectNamed := func(name string) int32 {
		o, known := named[name]
		if !known {
			o = int32(len(d.objects))
			named[name] = o
			d.objects = append(d.objects, &object{name: name, changedBy: none, local: local{by: none}})
		}
		return o
	}
	var (
		steps     []step
		stepPool  pool[step]
		readPool  pool[read]
		writePool pool[int32]
	)
	reads, writes := 0, 0
	for i := range operations {
		t := &d.transactions[i]
		t.Operation = &operations[i]
		d.tick()
		if t.Outcome == history.OK {
			t.text, t.committed = t.Output.(history.Output).Value, true
		} else {
			t.text = t.Input.(history.Input).Value
		}
		steps = appendSteps(steps[:0], t.text, objectNamed)
		changes := 0
		for _, s := range steps {
			if s.f != history.Read {
				changes++
				d.objects[s.object].changes++
			}
		}
		t.steps = append(stepPool.take(len(steps)), steps...)
		t.reads, t.writes = readPool.take(len(steps)-changes), writePool.take(changes)
		reads, writes = reads+len(steps)-changes, writes+changes
	}
	d.writes, d.found = make([]write, 0, writes), make([]finding, 0, reads)
	for i := range d.transactions {
		d.tick()
		d.addWrites(int32(i))
	}
	if err := d.setInitial(initial); err != nil {
		return err
	}
	for i := range d.transactions {
		if d.tick(); d.transactions[i].Outcome == history.OK {
			d.addFindings(int32(i))
		}
	}
	d.orderLists()
	d.findWriters()
	return nil
}

// setInitial gives the objects their initial values.
func (d *database) setInitial(initial func(string) (string, bool)) error {
	if initial == nil {
		return nil
	}
	for _, o := range d.objects {
		value, ok := initial(o.name)
		if !ok || value == history.List() {
			continue
		}
		if o.isList {
			if !strings.HasPrefix(value, "[") || !strings.HasSuffix(value, "]") {
				return fmt.Errorf("the initial value of %s is %q, but transactions append to it: "+
					"want a list such as [1 2]", o.name, value)
			}
			value = strings.Join(strings.Fields(value[1:len(value)-1]), " ")
		}
		o.initial, o.hasInitial = value, value != "" || !o.isList
	}
	return nil
}

// withoutInitial changes a finding to what it would be if the object had no initial value. It reports whether
// the finding is of any use.
func (d *database) withoutInitial(o *object, f *finding) bool {
	switch {
	case o.isList:
		rest, begins := strings.CutPrefix(f.value, o.initial)
		if begins && (rest == "" || rest[0] == ' ') {
			f.value = strings.TrimPrefix(rest, " ")
			return true
		}
	case f.found && f.value == o.initial:
		if at, written := o.written[f.value]; written && d.transactions[d.writes[at].by].Outcome != history.Failed {
			d.unclear = f.value + " is the initial value of " + o.name + ", and was written too"
			return false
		}
		f.found, f.value = false, ""
		return true
	case f.found:
		return true
	}
	d.report(lostInitialValue, f)
	return false
}

// addWrites records what a transaction writes.
func (d *database) addWrites(by int32) {
	t := &d.transactions[by]
	for i := len(t.steps) - 1; i >= 0; i-- {
		s := &t.steps[i]
		if s.f == history.Read {
			continue
		}
		o, value := d.objects[s.object], t.value(s)
		if o.written == nil {
			o.written, o.isList = make(map[string]int32, o.changes), s.f == history.Append
			o.writers = make([]int32, 0, o.changes)
		}
		last := o.changedBy != by
		if o.changedBy = by; last {
			t.writes = append(t.writes, s.object)
			if t.Outcome != history.Failed {
				o.writers = append(o.writers, by)
			}
		}
		if o.isList != (s.f == history.Append) {
			d.unclear = o.name + " is both a register and a list"
			o.broken = true
		}
		w := write{by: by, step: int32(i), last: last}
		if at, twice := o.written[value]; twice {
			switch other := &d.writes[at]; {
			case other.by == by && !o.isList, t.Outcome == history.Failed:
				continue
			case d.transactions[other.by].Outcome != history.Failed:
				w.repeated = true
			}
		}
		o.written[value] = int32(len(d.writes))
		d.writes = append(d.writes, w)
	}
}

// A finding is a value that a transaction read, except its own.
type finding struct {
	by, step, object int32
	found            bool
	known            bool // it had found the same before
	value            string
	list             string // the elements that it read; value is without those that it had appended itself
}

// addFindings records what a transaction has read, and whether it contradicts itself.
func (d *database) addFindings(by int32) {
	t := &d.transactions[by]
	for i := range t.steps {
		s, o := &t.steps[i], d.objects[t.steps[i].object]
		if o.by != by {
			o.local = local{by: by}
		}
		switch {
		case o.broken:
		case s.f == history.Read:
			d.addFinding(o, finding{by: by, step: int32(i), object: s.object, found: s.found, value: t.value(s)})
		case o.isList && o.own != "":
			o.own += " " + t.value(s)
		default:
			o.own = t.value(s)
		}
		o.hasWrite = o.hasWrite || s.f != history.Read
	}
}

func (d *database) addFinding(o *object, f finding) {
	consistent := true
	if f.value == history.List() && !o.isList { // it has no value, unless this one was written
		if _, written := o.written[f.value]; written {
			d.unclear = o.name + " had the value []"
			return
		}
		f.found, f.value = false, ""
	}
	if o.isList {
		elements, begins := strings.CutPrefix(f.value, "[")
		elements, ends := strings.CutSuffix(elements, "]")
		if f.found && !(begins && ends) { // it is no list
			d.report(garbageRead, &f)
			return
		}
		if f.value = elements; o.hasInitial && !d.withoutInitial(o, &f) {
			return
		}
		f.list = f.value
		if len(f.list) > len(o.longest) {
			o.longest = f.list
		}
		if o.hasWrite {
			before, ended := strings.CutSuffix(f.list, o.own)
			if consistent = ended && (before == "" || strings.HasSuffix(before, " ")); consistent {
				f.value = strings.TrimSuffix(before, " ")
			}
		}
		f.found = f.value != ""
	} else if o.hasWrite {
		if f.found && f.value == o.own {
			return
		}
		consistent = false
	}
	if !o.isList && o.hasInitial && !d.withoutInitial(o, &f) {
		return
	}
	version := f.value
	if !f.found {
		version = "\x00" // no value differs from an empty one
	}
	if !consistent || o.hasRead && o.read != version {
		d.report(internalInconsistency, &f)
	}
	f.known = o.hasRead && o.read == version
	if !f.known || f.list != f.value {
		d.found = append(d.found, f)
	}
	o.hasRead, o.read = true, version
}

// orderLists finds out in which order elements were appended, and by whom.
func (d *database) orderLists() {
	for _, o := range d.objects {
		if !o.isList || o.longest == "" {
			continue
		}
		o.ends = make([]int32, 0, 1+strings.Count(o.longest, " "))
		for i := range len(o.longest) {
			if o.longest[i] == ' ' {
				o.ends = append(o.ends, int32(i))
			}
		}
		o.ends = append(o.ends, int32(len(o.longest)))
	}
	for i := range d.found {
		d.tick()
		f := &d.found[i]
		o := d.objects[f.object]
		if _, ok := o.length(f.list); o.isList && !ok {
			d.reportContradiction(f)
			o.broken = true
		}
	}
	for i, o := range d.objects {
		if !o.broken {
			o.order = make([]int32, len(o.ends))
			for position := range o.ends {
				d.tick()
				o.order[position] = d.appender(int32(i), position)
			}
		}
	}
}

// length returns the number of elements of a list that was read; ok is false if the longest list does not begin with it.
func (o *object) length(list string) (n int, ok bool) {
	if list == "" {
		return 0, true
	}
	last := sort.Search(len(o.ends), func(i int) bool { return int(o.ends[i]) >= len(list) })
	return last + 1, last < len(o.ends) && int(o.ends[last]) == len(list) && o.longest[:len(list)] == list
}

// element returns an element of the longest list.
func (o *object) element(position int) string {
	begin := int32(0)
	if position > 0 {
		begin = o.ends[position-1] + 1
	}
	return o.longest[begin:o.ends[position]]
}

// appender returns the committed transaction that appended an element of the longest list, or none.
func (d *database) appender(object int32, position int) int32 {
	o := d.objects[object]
	at, known := o.written[o.element(position)]
	if !known {
		d.reportElement(garbageRead, object, position)
		return none
	}
	w := &d.writes[at]
	t := &d.transactions[w.by]
	switch {
	case w.repeated:
		d.unclear = o.element(position) + " was appended to " + o.name + " more than once"
		return none
	case w.position != 0:
		d.reportElement(duplicateElements, object, position)
		o.broken = true
		return none
	case t.Outcome == history.Failed:
		d.reportElement(abortedRead, object, position)
		return none
	}
	w.position = int32(position) + 1
	for i := w.step - 1; i >= 0; i-- { // the element that the transaction had appended before must be there
		if t.steps[i].object == object && t.steps[i].f == history.Append {
			if d.writes[o.written[t.value(&t.steps[i])]].position == 0 {
				d.reportElement(incompatibleOrders, object, position)
				o.broken = true
			}
			break
		}
	}
	t.committed = true
	return w.by
}

// findWriters finds out who wrote what was read.
func (d *database) findWriters() {
	for i := range d.found {
		d.tick()
		f := &d.found[i]
		o, r := d.objects[f.object], read{object: f.object, writer: none}
		value := f.value
		if o.broken || f.known {
			continue
		}
		if n, _ := o.length(value); o.isList && n > 0 {
			r.length, value = int32(n), o.element(n-1)
			if o.order[n-1] == none {
				continue // reported, or unclear
			}
		}
		if f.found {
			at, known := o.written[value]
			if !known {
				d.report(garbageRead, f)
				continue
			}
			w := &d.writes[at]
			writer := &d.transactions[w.by]
			switch {
			case w.repeated:
				d.unclear = value + " was written to " + o.name + " more than once"
				continue
			case w.by == f.by && w.step > f.step:
				d.report(garbageRead, f)
				continue
			case writer.Outcome == history.Failed:
				d.report(abortedRead, f)
				continue
			case !w.last:
				d.report(intermediateRead, f)
			}
			if w.by == f.by { // it contradicts itself, which was reported
				continue
			}
			writer.committed, r.writer = true, w.by
		}
		d.transactions[f.by].reads = append(d.transactions[f.by].reads, r)
	}
}

// isUnread reports whether the last element that a transaction appended to a list was not read.
func (d *database) isUnread(by, object int32) bool {
	t := &d.transactions[by]
	for i := len(t.steps) - 1; ; i-- {
		if t.steps[i].object == object && t.steps[i].f == history.Append {
			return d.writes[d.objects[object].written[t.value(&t.steps[i])]].position == 0
		}
	}
}
