package dynamo

import (
	"cmp"
	"fmt"
	"slices"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/sim"
)

// A Dot identifies a write: the one with this Count among all that Node has
// coordinated.
type Dot struct {
	Node  sim.NodeID
	Count uint64 // from 1
}

// A Clock is a version vector. For each node it has the last write that was seen,
// of those that the node has coordinated. All earlier ones, as far as they are
// about the same key, were seen too. It is sorted by node, and never changed.
type Clock []Dot

func byNode(d Dot, node sim.NodeID) int { return cmp.Compare(d.Node, node) }

// count returns the number of the last write seen that this node has coordinated.
func (c Clock) count(node sim.NodeID) uint64 {
	if i, found := slices.BinarySearchFunc(c, node, byNode); found {
		return c[i].Count
	}
	return 0
}

// has reports whether the write was seen.
func (c Clock) has(d Dot) bool { return d.Count <= c.count(d.Node) }

// covers reports whether c has all writes that other has.
func (c Clock) covers(other Clock) bool {
	return !slices.ContainsFunc(other, func(d Dot) bool { return !c.has(d) })
}

// join returns a clock that has the writes of both.
func (c Clock) join(other Clock) Clock {
	switch {
	case c.covers(other):
		return c
	case other.covers(c):
		return other
	}
	joined := slices.Clone(c)
	for _, d := range other {
		if i, found := slices.BinarySearchFunc(joined, d.Node, byNode); found {
			joined[i].Count = max(joined[i].Count, d.Count)
		} else {
			joined = slices.Insert(joined, i, d)
		}
	}
	return joined
}

// A Context is what someone has seen of a key. A client gets it with each answer, and
// passes it on when it writes: the paper's context.
type Context struct {
	Clock Clock
	Time  uint64 // the greatest timestamp of the writes seen
}

func (c Context) join(other Context) Context {
	return Context{c.Clock.join(other.Clock), max(c.Time, other.Time)}
}

// The String methods are for traces.

// String returns the node and the count: "2:5".
func (d Dot) String() string { return fmt.Sprintf("%v:%d", d.Node, d.Count) }

// String returns a text such as "[1:3 2:5]".
func (c Clock) String() string {
	return "[" + prose.Join(c, " ") + "]"
}

// describe returns a text such as "3 writes of node 1 and 5 of node 2".
func (c Clock) describe() string {
	var texts []string
	for _, d := range c {
		switch {
		case d.Count == 0:
		case len(texts) == 0:
			texts = append(texts, fmt.Sprintf("%s of node %v", prose.Count(d.Count, "write"), d.Node))
		default:
			texts = append(texts, fmt.Sprintf("%d of node %v", d.Count, d.Node))
		}
	}
	if len(texts) == 0 {
		return "no write"
	}
	return sketch.And(texts)
}
