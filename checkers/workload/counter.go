package workload

import (
	"fmt"
	"math/big"
	"strconv"

	"seedbed.example/sim/history"
)

// Counter is the property that each [history.Read] of a counter is between the least and the greatest sum
// that the operations [history.Add] allow: those that returned before its call count, and those that are
// concurrent or of unknown outcome may. Amounts may be negative. A counter starts at 0, and a read that finds
// nothing has read 0.
//
// Kinds: "too low", "too high", and with Eventual "impossible sum".
type Counter struct {
	// Eventual checks only final reads, for counters that converge. Each must be the sum of the acknowledged adds and
	// any of those of unknown outcome. The final reads are those with [history.Input.Final]. If there is none, a read
	// is final if it is the last operation of its client, and was called after all adds were called and the
	// successful ones returned.
	Eventual bool
}

// Checker implements [Property].
func (Counter) Checker() string { return "counter-bounds" }

func (Counter) functions() []history.Function { return []history.Function{history.Add, history.Read} }

func (p Counter) check(c *check, operations []*operation) {
	if p.Eventual {
		checkFinalSums(c, operations)
		return
	}
	reads := 0
	var value big.Int
	eachRead(c, operations, history.Add, func(read *operation, b *bounds) {
		reads++
		c.readCounter(read, &value)
		if !b.has(&value) && c.found(b.side(&value)) {
			c.show(b.side(&value), fmt.Sprintf("client %d read %v, but the adds allow only %v", read.Client, &value, b),
				read, b.latest)
		}
	})
	c.count("reads checked", reads)
	c.tested = c.tested || reads > 0
	if reads == 0 {
		c.leaveOpen("the counter was never read")
	}
}

// readCounter sets value to the answer of a read.
func (c *check) readCounter(read *operation, value *big.Int) {
	out := output(read)
	if !out.Found {
		value.SetInt64(0)
		return
	}
	if err := parseInteger(value, out.Value); err != nil {
		c.refuse(read, err)
	}
}

// The bounds of a sum. It may need more than 64 bits.
type bounds struct {
	low, high big.Int
	latest    *operation // the last of the amounts that certainly count; nil if there is none
}

func (b *bounds) has(n *big.Int) bool { return b.low.Cmp(n) <= 0 && n.Cmp(&b.high) <= 0 }

// side returns the kind of violation for a number outside the bounds.
func (b *bounds) side(n *big.Int) string {
	if n.Cmp(&b.high) > 0 {
		return "too high"
	}
	return "too low"
}

func (b *bounds) String() string {
	if b.low.Cmp(&b.high) == 0 {
		return b.low.String()
	}
	return fmt.Sprintf("%v to %v", &b.low, &b.high)
}

// eachRead calls visit with each answered read, in the order of their returns, and with the bounds of the
// amounts of the operations f that it can have seen.
func eachRead(c *check, operations []*operation, f history.Function, visit func(*operation, *bounds)) {
	// A positive amount raises the upper bound at its call and the lower one at its return. With a negative
	// one it is the other way round. What has returned counts at the call of a read, the rest at its return.
	var called, returned bounds
	var amount big.Int
	add := func(op *operation, positive, negative *big.Int) {
		if amount.SetInt64(input(op).Amount).Sign() > 0 {
			positive.Add(positive, &amount)
		} else {
			negative.Add(negative, &amount)
		}
	}
	open := make(map[*operation]*bounds)
	for _, op := range each(c, byReturn(c, operations)) {
		for ; len(operations) > 0 && operations[0].Invoked < op.Returned; operations = operations[1:] {
			if next := operations[0]; input(next).F == f && next.Outcome != history.Failed {
				add(next, &called.high, &called.low)
			} else if answered(next, history.Read) {
				b := &bounds{latest: returned.latest}
				b.low.Set(&returned.low)
				b.high.Set(&returned.high)
				open[next] = b
			}
		}
		if input(op).F == f {
			add(op, &returned.low, &returned.high)
			returned.latest = op
		} else if b := open[op]; b != nil {
			delete(open, op)
			b.low.Add(&b.low, &called.low)
			b.high.Add(&b.high, &called.high)
			visit(op, b)
		}
	}
}

func parseInteger(n *big.Int, text string) error {
	const digits = 100 // longer numbers take quadratic time
	if small, err := strconv.ParseInt(text, 10, 64); err == nil {
		n.SetInt64(small)
		return nil
	}
	if len(text) <= digits {
		if _, ok := n.SetString(text, 10); ok {
			return nil
		}
	}
	n.SetInt64(0)
	return fmt.Errorf("it read %q: want an integer of at most %d digits", abridge(text), digits)
}
