package workload

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/sim/history"
)

// LongFork is the property that all transactions see the writes in one order. Each key is written at most once,
// so a [history.Txn] that finds one key and not another one shows which was written first. The writes need not be
// in the history. The verdict is unknown if a key is written twice, or is read with different values.
//
// Kinds: "long fork", and "aborted read" for a value whose writes have all failed.
type LongFork struct{}

// Checker implements [Property].
func (LongFork) Checker() string { return "long-fork" }

func (LongFork) functions() []history.Function { return []history.Function{history.Txn} }

func (LongFork) check(c *check, operations []*operation) {
	n := len(operations)
	f := forks{c: c, keys: make(map[string]*writtenKey, n/2), txns: make([]*operation, 0, n)}
	for _, op := range each(c, operations) {
		if op.Outcome != history.Failed {
			f.addWrites(op)
		}
	}
	f.findAbortedReads(operations)
	reads := 0
	for _, op := range each(c, operations) {
		if op.Outcome == history.OK && f.addSnapshot(op) {
			reads++
		}
	}
	c.count("reads checked", reads)
	if cycle := f.graph.cycle(c); cycle != nil && c.found("long fork") {
		f.show(cycle)
	}
}

// forks has a node for each write and each snapshot. An edge leads from a write to the snapshots that have it,
// and from a snapshot to the writes that it lacks. One order explains them all unless there is a cycle.
type forks struct {
	c     *check
	keys  map[string]*writtenKey
	graph graph
	txns  []*operation // by node; nil for a write that is not in the history
}

type writtenKey struct {
	node      int
	value     string
	hasValue  bool
	rewritten bool       // whether it has several writes, so that finding it does not say which one was seen
	own       *operation // the last transaction given to addSnapshot that has written it
}

func (f *forks) newNode(op *operation) int {
	f.txns = append(f.txns, op)
	return f.graph.add()
}

func (f *forks) steps(op *operation, text string) []history.Step {
	steps, err := history.ParseSteps(text)
	if err != nil {
		f.c.refuse(op, err)
	}
	return steps
}

func (f *forks) addWrites(op *operation) {
	node := -1
	for _, s := range f.steps(op, input(op).Value) {
		switch k := f.keys[s.Key]; {
		case s.F == history.Append:
			f.c.refuse(op, fmt.Errorf("it appends to %s: want only reads and writes", s.Key))
		case s.F == history.Write && k != nil:
			k.rewritten = true
			f.c.leaveOpen("%s is written twice: want each key to be written once", s.Key)
		case s.F == history.Write:
			if node < 0 {
				node = f.newNode(op)
			}
			f.keys[s.Key] = &writtenKey{node: node, value: s.Value, hasValue: true}
		}
	}
}

// findAbortedReads reports the reads of values that only failed transactions have written.
func (f *forks) findAbortedReads(operations []*operation) {
	type write struct{ key, value string }
	aborted := make(map[write]*operation)
	for _, op := range each(f.c, operations) {
		if op.Outcome != history.Failed {
			continue
		}
		for _, s := range f.steps(op, input(op).Value) {
			if s.F == history.Write {
				aborted[write{s.Key, s.Value}] = op
			}
		}
	}
	if len(aborted) == 0 {
		return
	}
	for _, op := range each(f.c, operations) {
		for _, s := range f.steps(op, input(op).Value) {
			if s.F == history.Write && op.Outcome != history.Failed {
				delete(aborted, write{s.Key, s.Value})
			}
		}
	}
	for _, op := range each(f.c, operations) {
		if op.Outcome != history.OK {
			continue
		}
		for _, s := range f.steps(op, output(op).Value) {
			if failed := aborted[write{s.Key, s.Value}]; s.Found && failed != nil && f.c.found("aborted read") {
				f.c.show("aborted read", fmt.Sprintf("client %d read %s in %s, although its write failed", op.Client,
					abridge(s.Value), s.Key), op, failed)
			}
		}
	}
}

// addSnapshot adds what a transaction has read, and reports whether that is anything.
func (f *forks) addSnapshot(op *operation) bool {
	node, reads, found := -1, 0, false
	for _, s := range f.steps(op, output(op).Value) {
		k := f.keys[s.Key]
		if k == nil {
			k = &writtenKey{node: f.newNode(nil)}
			f.keys[s.Key] = k
		}
		if s.F != history.Read {
			k.own = op
		}
		if k.own == op || k.rewritten {
			continue
		}
		if s.Found && k.hasValue && s.Value != k.value {
			f.c.leaveOpen("%s has the values %s and %s: want each key to be written once", s.Key, abridge(k.value),
				abridge(s.Value))
			continue
		}
		if reads++; node < 0 {
			node = f.newNode(op)
		}
		if s.Found {
			k.value, k.hasValue = s.Value, true
			found = true
			f.graph.link(k.node, node)
		} else {
			f.graph.link(node, k.node)
		}
	}
	f.c.tested = f.c.tested || reads > 1 && found // an empty snapshot fits every order
	return reads > 0
}

// show reports a cycle, in which writes and snapshots alternate.
func (f *forks) show(cycle []int) {
	var clauses []string
	var snapshots []*operation
	for i, node := range cycle {
		op := f.txns[node]
		if op == nil || op.Outcome != history.OK {
			continue
		}
		steps := output(op).Steps()
		keyOf := func(write int, found bool) int {
			return slices.IndexFunc(steps, func(s history.Step) bool {
				return s.F == history.Read && s.Found == found && f.keys[s.Key].node == write
			})
		}
		has, lacks := keyOf(cycle[(i+len(cycle)-1)%len(cycle)], true), keyOf(cycle[(i+1)%len(cycle)], false)
		if has >= 0 && lacks >= 0 { // otherwise the node is a write
			clauses = append(clauses, fmt.Sprintf("client %d read %s but not %s", op.Client, steps[has].Key,
				steps[lacks].Key))
			snapshots = append(snapshots, op)
		}
	}
	if len(snapshots) == 1 { // it has a part of the writes of one transaction
		snapshots = append(snapshots, f.txns[cycle[0]], f.txns[cycle[1]])
	}
	const shown = 6
	if len(clauses) > shown {
		clauses = append(clauses[:shown], fmt.Sprintf("and %d more reads", len(clauses)-shown))
	}
	f.c.show("long fork", "no order of the writes explains that "+strings.Join(clauses, ", "), snapshots...)
}
