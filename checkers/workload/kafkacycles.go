package workload

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// dependencies is a graph of operations on logs. Its other nodes are moments.
type dependencies struct {
	graph
	operations []*operation // by node, up to the first moment
	nodes      map[*operation]int
}

func (d *dependencies) node(op *operation) int {
	node, known := d.nodes[op]
	if !known {
		node = d.add()
		d.nodes[op], d.operations = node, append(d.operations, op)
	}
	return node
}

func (d *dependencies) depend(earlier, later *operation) {
	if earlier != nil && later != nil && earlier != later {
		d.link(d.node(earlier), d.node(later))
	}
}

// sender returns the operation that has put a value at an offset; nil if that is not known.
func sender(s *slot, v *logValue) *operation {
	if v.sends == 1 {
		return v.attempt
	} else if s.value == v {
		return s.sent
	}
	return nil
}

// polledFrom returns the sender of a record that was polled, unless that is a violation of another kind.
func (s *step) polledFrom() *operation {
	if s.polled && s.slot != nil {
		if op := sender(s.slot, s.value); mayAffect(op, s.op) {
			return op
		}
	}
	return nil
}

// findCycles searches for a cycle of polls and real time.
func (b *broker) findCycles() {
	if !b.transactions {
		return
	}
	d := &dependencies{nodes: make(map[*operation]int)}
	for _, s := range each(b.c, b.steps) {
		d.depend(s.polledFrom(), s.op)
	}
	d.addRealTime(b.c)
	if cycle := d.cycle(b.c); cycle != nil && b.c.found("G1c") {
		b.showCycle(d, cycle)
	}
}

// addRealTime puts each operation after those that had returned before its call, over a chain of moments.
func (d *dependencies) addRealTime(c *check) {
	returned := byReturn(c, d.operations)
	first := len(d.operations)
	for i, op := range each(c, returned) {
		if d.link(d.nodes[op], d.add()); i > 0 {
			d.link(first+i-1, first+i)
		}
	}
	for node, op := range each(c, d.operations) {
		before, _ := slices.BinarySearchFunc(returned, op.Invoked, func(op *operation, at uint64) int {
			return cmp.Compare(op.Returned, at)
		})
		if before > 0 {
			d.link(first+before-1, node)
		}
	}
}

func (b *broker) showCycle(d *dependencies, cycle []int) {
	var all []*operation
	next := make(map[*operation]*operation)
	for _, node := range cycle {
		if node < len(d.operations) {
			all = append(all, d.operations[node])
		}
	}
	for i, op := range all {
		next[op] = all[(i+1)%len(all)]
	}
	reads := make(map[*operation]step) // by their senders
	for _, s := range b.steps {
		if from := s.polledFrom(); from != nil && next[from] == s.op {
			reads[from] = s
		}
	}
	var reasons []string
	for _, op := range all {
		if s, read := reads[op]; read {
			reasons = append(reasons, fmt.Sprintf("client %d polled %q from the log %s, which client %d sent",
				s.op.Client, abridge(s.value.text), abridge(s.log.key), op.Client))
		} else {
			reasons = append(reasons, fmt.Sprintf("client %d called after client %d had returned",
				next[op].Client, op.Client))
		}
	}
	// Real time alone has no cycle, so some operation has polled from the one before it. Its answer is the wrong one.
	reader := slices.IndexFunc(all, func(op *operation) bool {
		_, isRead := reads[op]
		return isRead
	}) + 1
	b.c.show("G1c", strings.Join(reasons, "; "), slices.Concat(all[reader:], all[:reader])...)
}
