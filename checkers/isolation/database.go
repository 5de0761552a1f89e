package isolation

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/sim/history"
)

// A database is the transactions of a history, and what they say about its objects.
//
// A history may have millions of transactions. So what there is of each is in a few large slices without pointers,
// and values stay in the texts of the history.
type database struct {
	*clock
	verdicts     [len(levels)]checkers.Verdict
	transactions []transaction
	objects      []*object
	named        map[string]int32 // the objects; nothing ranges over it

	writes  groups[write] // of each transaction, in the order of its steps
	changed groups[int32] // the objects that each transaction changes
	found   []finding     // in the order of the transactions and their steps
	reads   groups[read]  // the different versions that each transaction found, except its own

	anomalies []anomaly
	// unclear says why the writer of a value is not known; "" if all are. Otherwise no level is known to hold.
	unclear string
	// hiddenWrites says why there may be a cycle of writes, although none was found.
	hiddenWrites string
}

// A transaction has an effect if it is committed: if it was answered, or if something that it wrote was read.
type transaction struct {
	*history.Operation
	committed bool
	outcome   history.Outcome // that of the operation, which is far away in memory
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
	broken  bool    // what was read of it is contradictory, so nothing follows from it
	written []int32 // a hash table of its writes: see [database.slotOf]
	writers []int32 // transactions that may have changed it, in the order of their calls
	longest string  // the longest list that was read, without its brackets
	ends    []int32 // where its elements end
	appends []int32 // the indexes of their writes; none for those that were not committed
	forked  bool    // a list was read with which the longest one does not begin

	initial    string // its value before all transactions; of a list, without the brackets
	hasInitial bool
	changes    int32 // steps that write or append to it
	latest     int32 // the last of these that has been recorded, or none

	local // what the transaction that is being examined has done with the object
}

// read reads the transactions of one database. Initial is [Options.Initial].
func (d *database) read(operations []history.Operation, initial func(string) (string, bool)) error {
	d.addSteps(operations)
	d.indexWrites()
	if err := d.setInitial(initial); err != nil {
		return err
	}
	d.examineFindings()
	d.orderLists()
	d.findWriters()
	for _, o := range d.objects {
		o.writers = slices.DeleteFunc(o.writers, func(t int32) bool { return !d.transactions[t].committed })
	}
	return nil
}

// addSteps records the transactions, their writes, and the reads of those that were answered.
func (d *database) addSteps(operations []history.Operation) {
	reads, writes := 0, 0 // slices that grow would leave several times their size as garbage
	for i := range operations {
		d.tick()
		r, w := countSteps(operations[i].Input.(history.Input).Value)
		reads += r
		writes += w
	}
	d.transactions = make([]transaction, len(operations))
	d.named = make(map[string]int32)
	d.writes = newGroups[write](len(operations), writes)
	d.found = make([]finding, 0, reads)
	var steps []step
	for i := range operations {
		d.tick()
		t := &d.transactions[i]
		t.Operation = &operations[i]
		t.outcome = t.Outcome
		t.committed = t.outcome == history.OK
		text := t.text()
		steps = appendSteps(steps[:0], text, d.objectNamed)
		for _, s := range steps {
			if s.f != history.Read {
				d.addWrite(int32(i), s, text[s.begin:s.end])
			} else if t.committed {
				d.found = append(d.found, finding{by: int32(i), object: s.object, span: s.span, answered: s.found})
			}
		}
		d.writes.endGroup()
	}
}

// objectNamed returns the object with a name, which may be a new one.
func (d *database) objectNamed(name string) int32 {
	o, known := d.named[name]
	if !known {
		o = int32(len(d.objects))
		d.named[name] = o
		d.objects = append(d.objects, &object{name: name, latest: none, local: local{by: none}})
	}
	return o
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

// writesTo reports whether a transaction changes an object.
func (d *database) writesTo(t, object int32) bool { return slices.Contains(d.changed.of(t), object) }

// isWrittenRegister reports whether an object is a register that a committed transaction writes.
func (o *object) isWrittenRegister() bool { return !o.isList && len(o.writers) > 0 }

// isAnswered reports whether the client of a transaction has learned that it committed.
func (d *database) isAnswered(t int32) bool { return d.transactions[t].outcome == history.OK }

// hasFailed reports whether a transaction is known to have no effect.
func (d *database) hasFailed(t int32) bool { return d.transactions[t].outcome == history.Failed }
