package strategy

import (
	"slices"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A mutant is a run that is derived from a parent by mutations.
type mutant struct {
	parent        // the current state; its plan is a copy
	other  parent // a second parent, for splice
	nodes  uint64 // number of nodes that can have faults
	draw   *choice.Stream
}

// mutations lists the mutations. Each leaves the run unchanged if it does not
// apply.
var mutations = []func(m *mutant){
	(*mutant).reseed, (*mutant).move, (*mutant).nudge, (*mutant).resize, (*mutant).swapNodes, (*mutant).drop, (*mutant).repeat, (*mutant).splice,
}

// mutate applies one to three mutations. A mutation is undone if it makes the
// plan invalid.
func (m *mutant) mutate() {
	for range 1 + m.draw.N(3) {
		before := m.plan
		m.plan = append(faults.Plan{}, before...)
		mutations[m.draw.N(uint64(len(mutations)))](m)
		if m.nodes > 0 && m.plan.Check(faults.Shape{Nodes: int(m.nodes)}) != nil {
			m.plan = append(faults.Plan{}, before...)
		}
	}
	m.damageOneDisk()
	m.plan.Sort()
}

// reseed changes everything but the plan.
func (m *mutant) reseed() { m.seed = m.draw.N(1 << 63) }

// move moves an entry to another time.
func (m *mutant) move() {
	if e := m.entry(); e != nil {
		e.At = m.time()
	}
}

// nudge moves an entry by up to 100 ms, but not behind the last entry: the fault
// phase may be over by then.
func (m *mutant) nudge() {
	if e := m.entry(); e != nil {
		e.At = min(max(0, e.At+m.draw.Between(0, 200*time.Millisecond)-100*time.Millisecond), m.latest())
	}
}

// resize changes the duration of an entry to at most twice its value.
func (m *mutant) resize() {
	if e := m.entry(); e != nil && e.For > 0 {
		e.For = m.draw.Between(1, 2*e.For)
	}
}

// swapNodes exchanges two nodes in an entry.
func (m *mutant) swapNodes() {
	if e := m.entry(); e != nil && m.nodes > 1 {
		node := func() sim.NodeID { return sim.NodeID(1 + m.draw.N(m.nodes)) }
		e.Fault = runspec.SwapNodes(e.Fault, node(), node())
	}
}

// drop removes an entry.
func (m *mutant) drop() {
	if len(m.plan) > 0 {
		i := int(m.draw.N(uint64(len(m.plan))))
		m.plan = slices.Delete(m.plan, i, i+1)
	}
}

// repeat copies an entry to another time.
func (m *mutant) repeat() {
	if e := m.entry(); e != nil {
		again := *e
		again.At = m.time()
		m.plan = append(m.plan, again)
	}
}

// splice replaces the entries from a random time on by those of the other
// parent.
func (m *mutant) splice() {
	at := m.time()
	before := func(e faults.Entry) bool { return e.At < at }
	m.plan = slices.DeleteFunc(m.plan, func(e faults.Entry) bool { return !before(e) })
	m.plan = append(m.plan, slices.DeleteFunc(slices.Clone(m.other.plan), before)...)
}

// entry returns a random entry of the plan, nil if it is empty.
func (m *mutant) entry() *faults.Entry {
	if len(m.plan) == 0 {
		return nil
	}
	return &m.plan[m.draw.N(uint64(len(m.plan)))]
}

// time returns a random time up to the latest entry of either parent.
func (m *mutant) time() time.Duration {
	return time.Millisecond * time.Duration(m.draw.N(uint64(m.latest()/time.Millisecond)+1))
}

// latest returns the time of the latest entry of either parent.
func (m *mutant) latest() time.Duration {
	last := time.Duration(0)
	for _, plan := range []faults.Plan{m.plan, m.other.plan} {
		for _, e := range plan {
			last = max(last, e.At)
		}
	}
	return last
}

// damageOneDisk moves all damage to stored data to a single disk. No protocol
// survives the loss of acknowledged writes on a majority of disks.
func (m *mutant) damageOneDisk() {
	damaged := sim.NodeID(0)
	for i, e := range m.plan {
		node := faults.DamagedDisk(e.Fault)
		if node == 0 {
			continue
		}
		if damaged == 0 {
			damaged = node
		}
		m.plan[i].Fault = runspec.SwapNodes(e.Fault, node, damaged)
	}
}
