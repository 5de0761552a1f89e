package maelstrom

import (
	"strconv"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/history"
)

// registers is the workload lin-kv. All clients use one key, until its history would be hard to check.
type registers struct {
	cluster           *cluster
	key               int
	operations, doubt int // on that key: all, and the writes of unknown outcome
	linearizable      func() (checkers.Verdict, []checkers.Violation)
}

func newRegisters(c *cluster) workload {
	return &registers{cluster: c, linearizable: runner.Linearizable(c.world, "kv")}
}

func (g *registers) operate(c *client) {
	const values, mostOperations, mostDoubt = 5, 100, 8
	if g.operations++; g.operations > mostOperations || g.doubt >= mostDoubt {
		g.key, g.operations, g.doubt = g.key+1, 1, 0
	}
	c.timeout = max(10*g.cluster.values.Duration("latency"), time.Second)
	in, body := history.Input{Key: strconv.Itoa(g.key)}, fields{"key": g.key}
	var want []field
	switch kind, value, old := c.draw(6), c.draw(values), c.draw(values); kind {
	case 0:
		in.F, in.Value, body["value"] = history.Write, strconv.Itoa(value), value
	case 1, 2:
		in.F, in.Old, in.Value, body["from"], body["to"] = history.CAS, strconv.Itoa(old), strconv.Itoa(value), old, value
	default:
		in.F, want = history.Read, []field{anyField("value")}
	}
	r := c.do(in.F.String(), in, func() (reply, history.Output) {
		r := c.call(in.F.String(), body, want...)
		switch {
		case r.code == keyDoesNotExist && in.F != history.Write, r.code == preconditionFailed && in.F == history.CAS:
			return reply{outcome: history.OK}, history.Output{} // these say something about the value
		case in.F == history.Read && !isNull(r.object["value"]):
			return r, found(r.object["value"])
		}
		return r, history.Output{Applied: in.F == history.CAS}
	})
	if r.outcome == history.Unknown && in.F != history.Read {
		g.doubt++
	}
}

func (g *registers) check() (checkers.Verdict, []checkers.Violation) { return g.linearizable() }
