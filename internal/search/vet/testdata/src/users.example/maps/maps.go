package maps

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"sort"

	"seedbed.example/sim"
)

type node struct {
	peers map[sim.NodeID]int
	order []sim.NodeID
}

func (n *node) Start(env sim.Env) {
	for id := range n.peers { // want `range over map n.peers: iteration order is random; range over slices.Sorted\(maps.Keys\(n.peers\)\)`
		env.Send(id, "hello")
	}
	for id := range n.peers { // want `range over map`
		n.order = append(n.order, id)
	}
	env.Log("%v", n.order)
	for id := range n.peers { // want `range over map`
		n.order = append(n.order, id)
		env.Send(id, "hello")
	}
	slices.Sort(n.order)
	for id := range n.peers { // want `range over map`
		n.order = append(n.order, id)
	}
	slices.Reverse(n.order)
	var draws []int
	for range n.peers { // want `range over map`
		draws = append(draws, env.Rand("draw").N(10))
	}
	slices.Sort(draws)
}

func (n *node) Receive(from sim.NodeID, m sim.Message) {
	n.order = nil
	for id := range n.peers {
		n.order = append(n.order, id)
	}
	slices.Sort(n.order)
	var values []int
	for _, v := range n.peers {
		values = append(values, v)
	}
	sort.Ints(values)
}

func (n *node) first() sim.NodeID {
	for id := range n.peers { // nobody calls this method
		return id
	}
	return 0
}

func iterators(env sim.Env, m map[string]int) []string {
	for k := range maps.Keys(m) { // want `maps.Keys: iteration order is random; sort the result, for example with slices.Sorted`
		env.Log("%s", k)
	}
	for k, v := range maps.All(m) { // want `maps.All: iteration order`
		env.Log("%s %d", k, v)
	}
	for _, k := range reflect.ValueOf(m).MapKeys() { // want `reflect.Value.MapKeys: iteration order`
		env.Log("%s", k)
	}
	for i := reflect.ValueOf(m).MapRange(); i.Next(); { // want `reflect.Value.MapRange: iteration order`
		env.Log("%s", i.Key())
	}
	values := slices.Collect(maps.Values(m)) // want `maps.Values: iteration order`
	env.Log("%v", values)
	return slices.Collect(maps.Keys(m)) // want `maps.Keys: iteration order`
}

func sorted(env sim.Env, m map[string]int) {
	for _, k := range slices.Sorted(maps.Keys(m)) {
		env.Log("%s", k)
	}
	for _, k := range slices.SortedFunc(maps.Keys(m), cmp.Compare[string]) {
		env.Log("%s", k)
	}
	values := slices.Collect(maps.Values(m))
	slices.Sort(values)
	keys := reflect.ValueOf(m).MapKeys()
	slices.SortFunc(keys, func(a, b reflect.Value) int { return cmp.Compare(a.String(), b.String()) })
	maps.Copy(m, maps.Collect(maps.All(m)))
}

func generic[M ~map[K]int, K comparable](env sim.Env, m M) {
	for k := range m { // want `range over map m`
		env.Log("%v", k)
	}
}
