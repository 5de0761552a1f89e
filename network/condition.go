package network

import (
	"time"

	"seedbed.example/sim/choice"
)

// A Condition changes how some links treat messages, or messages of some types.
// If several conditions apply to a message, the highest of their rates and
// delays and the lowest of their bandwidths are used, and the latency of the
// condition that was imposed last.
type Condition struct {
	From, To []int    // links from any of From to any of To; empty means all endpoints
	Kinds    []string // message types, or kinds inside an envelope; empty means all

	Cut       bool          // messages are lost if the link is cut when they are sent or due
	Loss      choice.Rate   // share of messages that are lost
	Duplicate choice.Rate   // share of messages that arrive twice
	Corrupt   choice.Rate   // share of messages with corrupt bytes
	Reorder   choice.Rate   // share of messages that are held back until later ones overtake them
	Delay     choice.Rate   // share of messages that are delayed by up to DelayBy
	DelayBy   time.Duration // maximum delay
	HoldUntil time.Duration // virtual time until which messages are held; they then arrive in order
	Ordered   bool          // the messages of a connection keep their order, as with TCP: see scenarios.Setup.Ordered
	Bandwidth int64         // bytes per second; messages queue behind each other; 0 means unlimited
	Latency   *Latency      // replaces the latency of the link unless nil
}

// A Handle identifies an imposed condition.
type Handle uint64
