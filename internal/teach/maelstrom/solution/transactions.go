package main

import (
	"fmt"
	"slices"
	"time"
)

// availableTransactions answers at once, and sends the writes to the others afterwards. Each node keeps the value of
// the transaction with the latest Lamport timestamp.
func availableTransactions(n *node) {
	type register struct {
		value any
		at    int
	}
	registers, clock := map[any]register{}, 0
	apply := func(steps [][3]any, at int) {
		for i, step := range steps {
			if step[0] == "r" {
				steps[i][2] = registers[step[1]].value
			} else if at >= registers[step[1]].at && bug != "forgets" || bug == "interleaves" {
				registers[step[1]] = register{step[2], at}
			}
			if bug == "unlocks" || bug == "interleaves" {
				n.Unlock()
				time.Sleep(time.Millisecond)
				n.Lock()
			}
		}
	}
	n.handle("replicate", func(m *message) fields {
		n.Lock()
		defer n.Unlock()
		clock = max(clock, m.Body.TS/len(n.all))
		apply(m.Body.Txn, m.Body.TS)
		return fields{}
	})
	n.handle("txn", func(m *message) fields {
		n.Lock()
		defer n.Unlock()
		clock++
		at := clock*len(n.all) + slices.Index(n.all, n.id)
		apply(m.Body.Txn, at)
		writes := slices.DeleteFunc(slices.Clone(m.Body.Txn), func(step [3]any) bool { return step[0] == "r" })
		for _, to := range n.others() {
			if len(writes) > 0 {
				go n.call(to, fields{"type": "replicate", "txn": writes, "ts": at})
			}
		}
		return fields{"txn": m.Body.Txn}
	})
}

// serialTransactions keeps all lists under one key of lin-kv.
func serialTransactions(n *node) {
	n.handle("txn", func(m *message) fields {
		update(n, "lin-kv", "lists", func(lists *map[string][]any) {
			if *lists == nil {
				*lists = map[string][]any{}
			}
			for i, step := range m.Body.Txn {
				if key := fmt.Sprint(step[1]); step[0] == "r" {
					m.Body.Txn[i][2] = slices.Clone((*lists)[key])
				} else {
					(*lists)[key] = append((*lists)[key], step[2])
				}
			}
		})
		return fields{"txn": m.Body.Txn}
	})
}
