package playground

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steer"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A menu has the requests that can be sent in a world.
type menu struct {
	Clients    []sim.NodeID `json:"clients"` // from client 1 on
	Servers    []sim.NodeID `json:"servers"` // that a request can try first
	Operations []operation  `json:"operations"`
}

// An operation is an entry of a menu. Addresses store its name.
type operation struct {
	Name   string `json:"name"`
	Writes bool   `json:"writes"` // a request needs a value that no other one has

	input func(value string) history.Input // for a store
	draws map[string][]uint64              // for other clients: see [steer.Request]
}

// drawn returns an operation of a client that draws its operations from the stream for a purpose.
func drawn(name, purpose string, answers ...uint64) operation {
	return operation{Name: name, draws: map[string][]uint64{purpose: answers}}
}

// newMenu returns the menu of a world to which the clients of the workload have not been added yet.
func newMenu(s *start, w *engine.World, values runner.Values, l *runner.Workload) menu {
	setting := func(name string, field int) int {
		if values[name] != "" {
			return values.Int(name)
		}
		return field
	}
	m := menu{Operations: s.operations}
	for _, id := range w.Servers() {
		if strings.HasPrefix(w.Name(id), s.servers) {
			m.Servers = append(m.Servers, id)
		}
	}
	const most = 50
	for i := range min(cmp.Or(setting("clients", l.Clients), 3), most) {
		m.Clients = append(m.Clients, sim.NodeID(len(w.Servers())+len(w.Clients())+i+1))
	}
	switch {
	case l.Client == nil && l.Store == nil:
		return menu{}
	case l.Client == nil && l.Keys == 0:
		m.Operations = storeOperations(l.Functions, []string{""})
	case l.Client == nil:
		m.Operations = storeOperations(l.Functions, []string{"x", "y", "z"}[:max(1, min(3, setting("keys", l.Keys)))])
	case m.Operations == nil:
		m.Operations = []operation{{Name: "next operation"}} // which the seed draws
	}
	return m
}

// storeOperations returns an operation for each function and key.
func storeOperations(functions []history.Function, keys []string) (all []operation) {
	if len(functions) == 0 {
		functions = []history.Function{history.Read, history.Write}
	}
	for _, f := range slices.Compact(slices.Sorted(slices.Values(functions))) {
		if f == history.Txn {
			all = append(all, transactions(keys)...)
			continue
		}
		writes := slices.Contains([]history.Function{history.Write, history.Append, history.CAS, history.Propose}, f)
		for _, key := range keys {
			input := func(value string) history.Input {
				in := history.Input{F: f, Key: key}
				if writes {
					in.Value = value
				} else if f == history.Add {
					in.Amount = 1
				}
				return in
			}
			all = append(all, operation{Name: strings.TrimSpace(f.String() + " " + key), Writes: writes, input: input})
		}
	}
	return all
}

// transactions returns those of two steps that show the anomalies of isolation.
func transactions(keys []string) (all []operation) {
	x, y := cmp.Or(keys[0], "x"), cmp.Or(keys[min(1, len(keys)-1)], "x")
	read := func(key string) history.Step { return history.Step{F: history.Read, Key: key} }
	add := func(key string) history.Step { return history.Step{F: history.Append, Key: key} }
	pairs := [][2]history.Step{{read(x), read(y)}, {add(x), add(y)}, {read(x), add(y)}, {read(y), add(x)}}
	if x == y {
		pairs = pairs[:2]
	}
	for _, pair := range append(pairs, [2]history.Step{read(x), add(x)}) {
		all = append(all, operation{
			Name:   fmt.Sprintf("%v %s, %v %s", pair[0].F, pair[0].Key, pair[1].F, pair[1].Key),
			Writes: pair[1].F == history.Append,
			input: func(value string) history.Input {
				steps := pair
				for i := range steps {
					if steps[i].F == history.Append {
						steps[i].Value = fmt.Sprint(value, i+1)
					}
				}
				return history.Transaction(steps[:]...)
			},
		})
	}
	return all
}

var validValue = regexp.MustCompile(`^[A-Za-z]{1,8}$`)

// request returns the request of an action.
func (m *menu) request(a Action) (*steer.Request, error) {
	i := slices.IndexFunc(m.Operations, func(o operation) bool { return o.Name == a.Operation })
	switch {
	case len(m.Operations) == 0:
		return nil, fmt.Errorf("operation: %q: the scenario has no workload that takes requests", a.Operation)
	case i < 0:
		names := each(m.Operations, func(o operation) string { return fmt.Sprintf("%q", o.Name) })
		return nil, fmt.Errorf("operation: %q: want one of %s", a.Operation, strings.Join(names, ", "))
	case a.Client > len(m.Clients):
		return nil, fmt.Errorf("client %d sends it, but the parameter clients is %d: want at least %[1]d", a.Client, len(m.Clients))
	case a.Client < 1:
		return nil, fmt.Errorf("client: %d: want 1 to %d", a.Client, len(m.Clients))
	case a.Node != 0 && !slices.Contains(m.Servers, a.Node):
		return nil, fmt.Errorf("node: %v: want one of the servers %v", a.Node, m.Servers)
	case m.Operations[i].Writes && !validValue.MatchString(a.Value):
		return nil, fmt.Errorf("value: %q: want 1 to 8 letters", a.Value)
	}
	r := &steer.Request{At: time.Duration(a.At), Client: a.Client, Server: int(a.Node), Draws: m.Operations[i].draws}
	if input := m.Operations[i].input; input != nil {
		r.Input = input(a.Value)
	}
	return r, nil
}

func each[T, U any](all []T, f func(T) U) []U {
	results := make([]U, 0, len(all))
	for _, one := range all {
		results = append(results, f(one))
	}
	return results
}
