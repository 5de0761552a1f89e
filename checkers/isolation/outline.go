package isolation

import "slices"

// An outline is a graph without the reasons for its edges, in a third of the memory. That is enough to see that there
// is no cycle, as in most histories.
type outline struct {
	last  []int32 // for each node, 1 more than the index of the last arrow that leaves it, or 0
	waits []int32 // for each node, how many arrows reach it
	// The arrows are in blocks, since their number is not known in advance.
	blocks [][]arrow
	arrows int32
}

type arrow struct {
	to       int32
	previous int32 // of those that leave the same node, like outline.last
}

const arrowsInBlock = 1 << 9

func newOutline(transactions int) *outline {
	nodes := transactions + transactions/2 // with the moments of real time, in most histories
	return &outline{last: make([]int32, transactions, nodes), waits: make([]int32, transactions, nodes)}
}

func (o *outline) addNode() {
	o.last = append(o.last, 0)
	o.waits = append(o.waits, 0)
}

func (o *outline) add(from, to int32) {
	if o.arrows%arrowsInBlock == 0 {
		o.blocks = append(o.blocks, make([]arrow, arrowsInBlock))
	}
	*o.arrow(o.arrows) = arrow{to: to, previous: o.last[from]}
	o.arrows++
	o.last[from] = o.arrows
	o.waits[to]++
}

func (o *outline) arrow(index int32) *arrow {
	return &o.blocks[index/arrowsInBlock][index%arrowsInBlock]
}

// unsortable removes the nodes that no arrow reaches until there is none, and returns those that are left.
func (o *outline) unsortable(c *clock) (left []int32) {
	var ready []int32
	for node, n := range o.waits {
		if n == 0 {
			ready = append(ready, int32(node))
		}
	}
	for len(ready) > 0 {
		c.tick()
		node := ready[len(ready)-1]
		ready = ready[:len(ready)-1]
		for at := o.last[node]; at != 0; {
			a := o.arrow(at - 1)
			o.waits[a.to]--
			if o.waits[a.to] == 0 {
				ready = append(ready, a.to)
			}
			at = a.previous
		}
	}
	for node, n := range o.waits {
		if n > 0 {
			left = append(left, int32(node))
		}
	}
	return left
}

// isPlainlySerial reports whether the outline of the graph shows that the transactions are strict serializable.
// That needs the order of all versions, which lists show.
func (d *database) isPlainlySerial() bool {
	if len(d.anomalies) > 0 || d.unclear != "" || slices.ContainsFunc(d.objects, (*object).isWrittenRegister) {
		return false
	}
	g := &graph{database: d, nodes: int32(len(d.transactions)), outline: newOutline(len(d.transactions))}
	g.addDependencies()
	g.addOrders()
	return len(d.anomalies) == 0 && len(g.outline.unsortable(d.clock)) == 0
}
