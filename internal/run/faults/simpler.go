package faults

import (
	"reflect"
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Simpler returns variants of e that are slightly simpler, for shrinking: with
// one node less, a rate of 100%, a shorter duration or a rounder time.
// Replacing an entry by one of its simpler variants, repeatedly, always ends.
func Simpler(e Entry) []Entry {
	var simpler []Entry
	if turns := e.turns(); len(turns) == 1 { // the version may not matter
		simpler = append(simpler, Entry{e.At, max(turns[0].For, time.Millisecond), turns[0].Fault})
	}
	for _, f := range simplerFaults(e.Fault) {
		simpler = append(simpler, Entry{e.At, e.For, f})
	}
	for _, at := range rounder(e.At) {
		simpler = append(simpler, Entry{at, e.For, e.Fault})
	}
	if _, once := e.Fault.(DBCommit); once && e.For > 0 { // without an end it still hits a commit that a fix delays
		simpler = append(simpler, Entry{e.At, 0, e.Fault})
	} else if e.For > 0 {
		for _, length := range append([]time.Duration{round(e.For/2, time.Millisecond)}, rounder(e.For)...) {
			if length > 0 && length < e.For {
				simpler = append(simpler, Entry{e.At, length, e.Fault})
			}
		}
	}
	return slices.DeleteFunc(simpler, func(e Entry) bool { return e.check(Shape{Nodes: 1 << 16}) != nil })
}

// rounder returns the values other than d that d has when it is rounded down to
// seconds, tenths, hundredths and thousandths of a second.
func rounder(d time.Duration) []time.Duration {
	var all []time.Duration
	for _, unit := range []time.Duration{time.Second, 100 * time.Millisecond, 10 * time.Millisecond, time.Millisecond} {
		if r := round(d, unit); r != d && !slices.Contains(all, r) {
			all = append(all, r)
		}
	}
	return all
}

func round(d, unit time.Duration) time.Duration { return d / unit * unit }

// simplerFaults returns variants of a fault with one field simplified: a list
// with one element less, but not empty; a rate of 0% or 100%; a lower number; a
// rounder duration.
func simplerFaults(f Fault) []Fault {
	if own, ok := f.(simplifier); ok {
		return own.simpler()
	}
	var all []Fault
	prompt, waits := withoutWait(f)
	if waits > 0 {
		all = append(all, prompt)
	}
	if api, ok := f.(API); ok && api.Times == 0 { // one request is enough, mostly
		api.Times = 1
		all = append(all, api)
	}
	if upgrade, ok := f.(Upgrade); ok && upgrade.Down > 0 {
		upgrade.Down = 0
		all = append(all, upgrade)
	}
	if limit, ok := f.(DiskLimit); ok && limit.Free > 0 {
		limit.Free = 0
		all = append(all, limit)
	}
	if place, ok := f.(Place); ok && time.Duration(place.By) >= 2*time.Millisecond {
		place.By = Duration(round(time.Duration(place.By)/2, time.Millisecond))
		all = append(all, place)
	}
	fields := reflect.ValueOf(f)
	for i := range fields.NumField() {
		if _, back := f.(Rollback); back && fields.Type().Field(i).Name == "Version" {
			continue // a longer way back is not simpler
		}
		for _, simpler := range simplerValues(fields.Field(i)) {
			changed := reflect.New(fields.Type()).Elem()
			changed.Set(fields)
			changed.Field(i).Set(simpler)
			all = append(all, changed.Interface().(Fault))
		}
	}
	return all
}

func simplerValues(field reflect.Value) []reflect.Value {
	var all []reflect.Value
	switch value := field.Interface().(type) {
	case choice.Rate:
		// Neither rate needs a choice, so the repro file needs no override.
		for _, rate := range []choice.Rate{choice.Never, choice.Always} {
			if value == rate {
				break
			}
			all = append(all, reflect.ValueOf(rate))
		}
	case bool:
		if value {
			all = append(all, reflect.ValueOf(false))
		}
	case int:
		for _, n := range lower(int64(value)) {
			all = append(all, reflect.ValueOf(int(n)))
		}
	case int64:
		for _, n := range lower(value) {
			all = append(all, reflect.ValueOf(n))
		}
	case Duration:
		for _, d := range rounder(time.Duration(value)) {
			all = append(all, reflect.ValueOf(Duration(d)))
		}
	default:
		if field.Kind() == reflect.Slice {
			all = shorter(field)
		}
	}
	return all
}

// lower returns some positive numbers below n.
func lower(n int64) []int64 {
	candidates := slices.Compact([]int64{1, n / 2, n - 1 - n/8})
	return slices.DeleteFunc(candidates, func(c int64) bool { return c <= 0 || c >= n })
}

// shorter returns the list without one of its elements, if others are left.
func shorter(list reflect.Value) []reflect.Value {
	var all []reflect.Value
	for i := range list.Len() {
		if without := reflect.AppendSlice(copyOf(list.Slice(0, i)), list.Slice(i+1, list.Len())); without.Len() > 0 {
			all = append(all, without)
		}
	}
	return all
}

func copyOf(list reflect.Value) reflect.Value {
	return reflect.AppendSlice(reflect.MakeSlice(list.Type(), 0, list.Len()), list)
}

// WithCrashAtPoint returns the plan with one entry less, if entry i pauses nodes at a point of the code and they crash
// in another entry, probably during the pause: they crash at the point instead. Otherwise it returns nil.
func WithCrashAtPoint(p Plan, i int) Plan {
	point, ok := p[i].Fault.(Point)
	if !ok || point.then() != faultkind.Pause {
		return nil
	}
	other := slices.IndexFunc(p, func(e Entry) bool {
		crash, ok := e.Fault.(Crash)
		return ok && slices.Equal(crash.Nodes, point.Nodes)
	})
	if other < 0 {
		return nil
	}
	merged := slices.Clone(p)
	point.Then = string(faultkind.Crash)
	merged[i].Fault = point
	return slices.Delete(merged, other, other+1)
}

// ForNodes returns the plan for a smaller cluster, of nodes 1 to nodes. Other
// nodes are removed from lists, and entries that are impossible without them
// are dropped.
func ForNodes(p Plan, nodes int) Plan {
	left := Plan{}
	for _, e := range p {
		fault := reflect.New(reflect.TypeOf(e.Fault)).Elem()
		fault.Set(reflect.ValueOf(e.Fault))
		for i := range fault.NumField() {
			if list := fault.Field(i); list.Kind() == reflect.Slice {
				list.Set(amongNodes(list, nodes))
			}
		}
		e.Fault = fault.Interface().(Fault)
		if e.check(Shape{Nodes: nodes}) == nil && !connects(e.Fault, nodes) {
			left = append(left, e)
		}
	}
	return left
}

// connects reports whether a fault is a partition of one group with all nodes.
func connects(f Fault, nodes int) bool {
	p, ok := f.(Partition)
	return ok && len(p.Groups) == 1 && len(p.Groups[0]) == nodes
}

// amongNodes returns a list without the nodes above the given one, and without
// groups that are empty then.
func amongNodes(list reflect.Value, nodes int) reflect.Value {
	switch l := list.Interface().(type) {
	case []sim.NodeID:
		return reflect.ValueOf(slices.DeleteFunc(slices.Clone(l), func(id sim.NodeID) bool { return id > sim.NodeID(nodes) }))
	case [][]sim.NodeID:
		var groups [][]sim.NodeID
		for _, group := range l {
			if some := amongNodes(reflect.ValueOf(group), nodes).Interface().([]sim.NodeID); len(some) > 0 {
				groups = append(groups, some)
			}
		}
		return reflect.ValueOf(groups)
	default:
		return list
	}
}
