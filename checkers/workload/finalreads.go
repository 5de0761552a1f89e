package workload

import (
	"fmt"
	"math/big"
	"slices"

	"seedbed.example/sim/history"
)

func isFinalRead(op *operation) bool { return input(op).F == history.Read && input(op).Final }

// countUnansweredFinalReads says how many replicas a check of final reads has not seen.
func countUnansweredFinalReads(c *check, operations []*operation) {
	for _, op := range each(c, operations) {
		if isFinalRead(op) && op.Outcome != history.OK {
			c.count("final reads without an answer", 1)
		}
	}
}

// finalReads returns a function that reports whether a read of a counter is final: see [Counter.Eventual].
func finalReads(c *check, operations []*operation) func(*operation) bool {
	if slices.ContainsFunc(operations, isFinalRead) {
		return isFinalRead
	}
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

// checkFinalSums checks a [Counter] that converges.
func checkFinalSums(c *check, operations []*operation) {
	isFinal := finalReads(c, operations)
	possible := newSums(c, operations)
	reads := 0
	var value big.Int
	eachRead(c, operations, history.Add, func(read *operation, b *bounds) {
		if !isFinal(read) {
			return
		}
		reads++
		c.readCounter(read, &value)
		checkFinalSum(c, read, &value, b, possible)
	})
	c.count("reads checked", reads)
	countUnansweredFinalReads(c, operations)
	c.tested = c.tested || reads > 0
	switch {
	case reads > 0:
	case slices.ContainsFunc(operations, isFinalRead):
		c.leaveOpen("no final read of the counter has succeeded")
	default:
		c.leaveOpen("the counter has no final read, which is the last operation of a client and follows all adds")
	}
}

// checkFinalSum checks the value of one final read, which the adds that it can have seen keep within some bounds.
func checkFinalSum(c *check, read *operation, value *big.Int, b *bounds, possible *sums) {
	early := possible.lastAcknowledged != nil && !precedes(possible.lastAcknowledged, read)
	kind := b.side(value)
	if b.has(value) {
		isSum, decided := possible.has(value)
		switch {
		case isSum:
			return
		case early:
			c.leaveOpen("a final read was called before the last add was acknowledged, and is not the sum of all")
			return
		case !decided:
			c.leaveOpen("the adds of unknown outcome have too many sums to tell whether %v is one of them", value)
			return
		}
		kind = "impossible sum"
	}
	if !c.found(kind) {
		return
	}
	reason := fmt.Sprintf("the acknowledged adds amount to %v", &possible.acknowledged)
	if early || possible.lastUnknown != nil && !mayAffect(possible.lastUnknown, read) {
		reason = fmt.Sprintf("the adds by then allow only %v", b)
	} else if possible.lastUnknown != nil {
		reason += ", and no choice of those of unknown outcome makes up the difference"
	}
	c.show(kind, fmt.Sprintf("client %d read %v, but %s", read.Client, value, reason), read, b.latest, possible.lastUnknown)
}
