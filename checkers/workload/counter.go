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
// Kinds: "too low" and "too high".
type Counter struct {
	// Eventual checks only final reads, for counters that converge. A read is final if it is the last
	// operation of its client, and was called after all adds were called and the successful ones returned.
	Eventual bool
}

// Checker implements [Property].
func (Counter) Checker() string { return "counter-bounds" }

func (Counter) functions() []history.Function { return []history.Function{history.Add, history.Read} }

func (p Counter) check(c *check, operations []*operation) {
	checked := func(*operation) bool { return true }
	if p.Eventual {
		checked = finalReads(c, operations)
	}
	reads := 0
	var value big.Int
	eachRead(c, operations, history.Add, func(read *operation, b *bounds) {
		if !checked(read) {
			return
		}
		reads++
		if out := output(read); !out.Found {
			value.SetInt64(0)
		} else if err := parseInteger(&value, out.Value); err != nil {
			c.refuse(read, err)
		}
		kind := "too low"
		if value.Cmp(&b.high) > 0 {
			kind = "too high"
		}
		if !b.has(&value) && c.found(kind) {
			c.show(kind, fmt.Sprintf("client %d read %v, but the adds allow only %v", read.Client, &value, b),
				read, b.latest)
		}
	})
	c.count("reads checked", reads)
	c.tested = c.tested || reads > 0
	if reads == 0 && p.Eventual {
		c.leaveOpen("the counter has no final read, which is the last operation of a client and follows all adds")
	} else if reads == 0 {
		c.leaveOpen("the counter was never read")
	}
}

// finalReads returns a function that reports whether a read is final: see [Counter.Eventual].
func finalReads(c *check, operations []*operation) func(*operation) bool {
	last := make(map[int]*operation)
	var quiet uint64
	for _, op := range each(c, operations) {
		last[op.Client] = op
		if answered(op, history.Add) {
			quiet = max(quiet, op.Returned)
		} else if input(op).F == history.Add {
			quiet = max(quiet, op.Invoked)
		}
	}
	return func(read *operation) bool { return read.Invoked > quiet && last[read.Client] == read }
}

// The bounds of a sum. It may need more than 64 bits.
type bounds struct {
	low, high big.Int
	latest    *operation // the last of the amounts that certainly count; nil if there is none
}

func (b *bounds) has(n *big.Int) bool { return b.low.Cmp(n) <= 0 && n.Cmp(&b.high) <= 0 }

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
