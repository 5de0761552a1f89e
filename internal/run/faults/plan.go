package faults

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/sim"
)

// A Plan is a schedule of faults.
type Plan []Entry

// An Entry is one fault of a plan.
type Entry struct {
	At    time.Duration // virtual time at which the fault begins
	For   time.Duration // how long it lasts; 0 means until [Injector.Heal], and forever outside the core
	Fault Fault
}

// A Fault is what happens: one of the types of this package, such as [Crash]
// or [Partition].
//
//seedbed:simulated
type Fault interface {
	// String describes the fault as an instruction: "crash node 2".
	String() string
	// inject makes the fault happen and returns a function that ends it.
	inject(in *Injector) (heal func())
	// row describes its kind, whatever its fields are.
	row() row
}

// String returns the entry as a line of a schedule, such as
// "at 1s, for 500ms: crash node 2" or "from 1s on: crash node 2".
func (e Entry) String() string {
	if e.For == 0 {
		return fmt.Sprintf("from %v on: %v", e.At, e.Fault)
	}
	return fmt.Sprintf("at %v, for %v: %v", e.At, e.For, e.Fault)
}

// String returns the plan with one entry per line.
func (p Plan) String() string {
	return prose.Join(p, "\n")
}

// Check returns an error if an entry of the plan is impossible in a cluster of
// that shape. Only [Shape.Nodes] is required; what else is zero is not checked.
func (p Plan) Check(s Shape) error {
	for i, e := range p {
		if e.Fault == nil {
			return fmt.Errorf("plan entry %d: no fault", i+1)
		}
		if err := e.check(s); err != nil {
			return fmt.Errorf("plan entry %d (%s): %w", i+1, KindOf(e.Fault), err)
		}
	}
	for i, e := range p {
		if err := p.checkLimits(e, s); err != nil {
			return fmt.Errorf("plan entry %d (%s): %w", i+1, KindOf(e.Fault), err)
		}
	}
	return nil
}

func (e Entry) check(s Shape) error {
	kind, ok := FindKind(KindOf(e.Fault))
	_, offset := e.Fault.(ClockOffset)
	switch {
	case !ok:
		return errors.New("not a fault of package faults")
	case e.At < 0 || e.At > sim.MaxTime:
		return fmt.Errorf("at: %v: want 0s to %s", e.At, short(sim.MaxTime))
	case e.For < 0 || e.For > sim.MaxTime:
		return fmt.Errorf("for: %v: want 0s to %s", e.For, short(sim.MaxTime))
	case s.Span > 0 && e.At >= s.Span:
		return fmt.Errorf("at: %v: want less than %v, when the faults end", e.At, s.Span)
	case kind.needsEnd && e.For == 0:
		return fmt.Errorf("for: missing or 0s: want more than 0s, at most %s", short(sim.MaxTime))
	case offset && e.At > 0:
		return fmt.Errorf("at: %v: want 0s, when the node boots; use clockjump for later times", e.At)
	}
	return kind.check(e.Fault, s)
}

// Sort sorts the plan by time. Entries with the same time keep their order.
func (p Plan) Sort() {
	sorted.StableFunc(p, func(a, b Entry) int { return cmp.Compare(a.At, b.At) })
}

// WithAllNodes returns the same plan with every node named in each
// [Partition]: nodes in no group, which are isolated, get a group of their own.
func WithAllNodes(p Plan, nodes int) Plan {
	all := slices.Clone(p)
	for i, e := range all {
		if partition, ok := e.Fault.(Partition); ok {
			all[i].Fault = partition.withAllNodes(nodes)
		}
	}
	return all
}
