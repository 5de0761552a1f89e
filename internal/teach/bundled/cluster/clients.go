package cluster

import (
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/protocols/rpc"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// KeyValueFunctions are the operations of the clients of a key-value store.
var KeyValueFunctions = []history.Function{
	history.Read, history.Read, history.Read, history.Read,
	history.Write, history.Write, history.Write,
	history.Append, history.Append,
	history.CAS,
}

// StoreParameters returns the parameters of every scenario of a store.
func StoreParameters(nodes runner.Parameter) []runner.Parameter {
	keys := runner.Size("keys", "keys that the clients share", 3, 1, 1000)
	return slices.Insert(ClientParameters(nodes, 5, 200), 3, keys)
}

// ClientParameters returns the parameters of every scenario, with the default
// numbers of clients and operations.
func ClientParameters(nodes runner.Parameter, clients, operations int) []runner.Parameter {
	return []runner.Parameter{
		nodes,
		runner.Size("clients", "clients that send operations at the same time", clients, 1, 50),
		runner.Size("operations", "operations of all clients together", operations, 1, 100_000),
		runner.Duration("span", "length of the phase in which faults are injected", 5*time.Second, 10*time.Millisecond, time.Hour),
		runner.Duration("bound", "how long clients may wait for an answer after it", 30*time.Second, 10*time.Second, time.Hour),
		runner.Faults("swarm"),
	}
}

// ClientTimeouts draws the timeouts of this run's clients, and how often they retry.
// With tuning=fixed they are the defaults.
func ClientTimeouts(w *sim.World, values runner.Values) (timeouts rpc.Timeouts, retries int) {
	draw := Tuning(w, values, "clients")
	timeouts = rpc.Timeouts{
		Try:       []time.Duration{100, 20, 5}[draw.N(3)] * time.Millisecond,
		AnyServer: draw.N(2) == 1,
		Deadline:  []time.Duration{1000, 500}[draw.N(2)] * time.Millisecond,
	}
	return timeouts, int(draw.N(4) / 3)
}

// CheckStore returns a check that the history is linearizable by a model, and that
// acknowledged writes are durable.
func CheckStore(w *sim.World, model string) func() (checkers.Verdict, []checkers.Violation) {
	linearizable := runner.Linearizable(w, model)
	return func() (checkers.Verdict, []checkers.Violation) {
		verdict, found := linearizable()
		if verdict != checkers.Holds {
			found = append(found, checkers.Durable(w.History())...)
		}
		return verdict, found
	}
}
