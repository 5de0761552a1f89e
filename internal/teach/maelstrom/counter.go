package maelstrom

import (
	"fmt"
	"math/big"
	"strconv"

	"seedbed.example/checkers"
	"seedbed.example/sim/history"
)

// counter is the workloads g-counter and pn-counter.
type counter struct {
	cluster *cluster
	deltas  []int64
	finals  finalReads
}

func (k *counter) operate(c *client) {
	if c.draw(2) == 1 {
		k.read(c)
		return
	}
	delta := k.deltas[c.draw(len(k.deltas))]
	c.do("add", history.Input{F: history.Add, Amount: delta}, func() (reply, history.Output) {
		return c.call("add", fields{"delta": delta}), history.Output{}
	})
}

func (k *counter) read(c *client) reply {
	return c.do("read", history.Input{F: history.Read}, func() (reply, history.Output) {
		r := c.call("read", nil, integerField("value"))
		return r, found(r.object["value"])
	})
}

func (k *counter) finish(c *client) { k.finals.record(c, k.read) }

// check requires each final read to be the sum of the acknowledged adds and any of those of unknown outcome.
func (k *counter) check() (checkers.Verdict, []checkers.Violation) {
	const shown = 10
	operations := k.cluster.world.History().Operations()
	var certain, least, most int64
	var adds []*history.Operation
	possible := big.NewInt(1) // bit i says that the adds of unknown outcome can amount to least+i
	for i := range operations {
		op := &operations[i]
		delta := op.Input.(history.Input).Amount
		if delta == 0 || op.Outcome == history.Failed {
			continue
		}
		if adds = append(adds, op); op.Outcome == history.OK {
			certain += delta
			continue
		}
		least, most = least+min(delta, 0), most+max(delta, 0)
		possible.Or(possible, new(big.Int).Lsh(possible, uint(max(delta, -delta))))
	}
	for _, id := range k.finals.answered {
		read := &operations[id]
		value, _ := strconv.ParseInt(read.Output.(history.Output).Value, 10, 64) // the reply was checked
		kind := "impossible sum"
		switch {
		case value < certain+least:
			kind = "too low"
		case value > certain+most:
			kind = "too high"
		case possible.Bit(int(value-certain-least)) == 1:
			continue
		}
		reason := fmt.Sprintf("%s reads %d after %v without faults, but the acknowledged adds amount to %d",
			k.cluster.nodeOf(read.Client), value, recovery, certain)
		if least < most {
			reason += ", and no choice of those of unknown outcome makes up the difference"
		}
		evidence := append([]*history.Operation{read}, adds[max(len(adds)-shown, 0):]...)
		return checkers.Violated, []checkers.Violation{violation("counter", kind, reason, evidence...)}
	}
	k.cluster.world.Examined("final reads were compared with the sum of the adds", len(k.finals.answered))
	return k.finals.verdict(k.cluster, len(adds) > 0)
}
