package rpc

import (
	"errors"
	"slices"
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// ErrUnknown is the error of a request that was not answered before its deadline.
// It may have taken effect, or may still do so.
var ErrUnknown = errors.New("no answer in time: the outcome is unknown")

// A ReplyKind says what a client does after a reply.
type ReplyKind uint8

// The kinds of reply.
const (
	Answered    ReplyKind = iota // return the reply
	WrongServer                  // try another server
	Busy                         // try the same server again, after a pause
)

// Timeouts configures how a client tries servers.
type Timeouts struct {
	Try       time.Duration // how long to wait for the first server. Default 100 ms
	Deadline  time.Duration // of an operation. Default 1 s
	AnyServer bool          // start operations at a random server, not at the last one that answered
}

// A Client sends the requests of a process to servers. Replies are of type R.
type Client[R sim.Message] struct {
	Timeouts

	process    *sim.Process
	servers    []sim.NodeID
	classify   func(R) (ReplyKind, sim.NodeID)
	next       int           // index of the next server to try
	turn       int           // index of the last server tried without a redirect
	redirected bool          // next is the target of a redirect
	patience   time.Duration // how long to wait for the first server after an operation without an answer
	pauses     *choice.Stream
	start      *choice.Stream
}

// NewClient returns a client. Different processes start with different servers.
//
// The function classify returns the kind of a reply; with [WrongServer], also the
// server that can answer the request, or 0 if it is unknown. If classify is nil,
// all replies are answers.
func NewClient[R sim.Message](p *sim.Process, servers []sim.NodeID, classify func(R) (ReplyKind, sim.NodeID)) *Client[R] {
	if classify == nil {
		classify = func(R) (ReplyKind, sim.NodeID) { return Answered, 0 }
	}
	first := int(p.ID()) % len(servers)
	return &Client[R]{
		Timeouts: Timeouts{Try: 100 * time.Millisecond, Deadline: time.Second},
		process:  p, servers: servers, classify: classify, next: first, turn: first,
		pauses: p.Rand("client pause"), start: p.Rand("client start"),
	}
}

// Begin starts an operation, which can consist of several requests, and returns its
// deadline by the process's monotonic clock.
func (c *Client[R]) Begin() (deadline time.Duration) {
	if c.AnyServer {
		start := int(c.start.N(uint64(len(c.servers))))
		if c.patience > 0 { // the last operation had no answer: with benign choices this one tries the other servers
			start = (start + c.turn) % len(c.servers)
		}
		c.next, c.turn, c.redirected = start, start, false
	}
	return c.process.Elapsed() + c.Deadline
}

// Prefer makes the client try this server next, for example because it is near.
func (c *Client[R]) Prefer(server sim.NodeID) {
	if i := slices.Index(c.servers, server); i >= 0 {
		c.next, c.turn, c.redirected = i, i, false
	}
}

// Ask tries one server after the other until one answers. It returns [ErrUnknown]
// if none has answered before the deadline.
//
// It waits longer for each server, up to a quarter of Deadline. If it always retried
// sooner than a slow cluster can answer, it would never get an answer.
func (c *Client[R]) Ask(m sim.Message, deadline time.Duration) (R, error) {
	try := max(c.Try, c.patience)
	for c.process.Elapsed() < deadline {
		answer, err := c.process.Call(c.servers[c.next], m, try)
		if err != nil {
			c.tryNext()
			try = max(try, min(2*try, c.Deadline/4))
			continue
		}
		reply := answer.(R)
		switch kind, server := c.classify(reply); kind {
		case WrongServer:
			if !c.redirect(server) {
				c.tryNext()
				c.process.Sleep(c.pauses.Between(time.Millisecond, 20*time.Millisecond))
			}
		case Busy:
			c.process.Sleep(c.pauses.Between(time.Millisecond, 10*time.Millisecond))
		default:
			c.redirected, c.patience = false, 0
			return reply, nil
		}
	}
	// The servers may be so slow that the answer always comes after the next try, which makes
	// them slower still. But there must be time to try all of them.
	c.patience = min(2*try, c.Deadline/time.Duration(len(c.servers)))
	var none R
	return none, ErrUnknown
}

// tryNext makes the server after the last one the next to try.
func (c *Client[R]) tryNext() {
	c.turn = (c.turn + 1) % len(c.servers)
	c.next, c.redirected = c.turn, false
}

// redirect makes a server the next one to try, and reports whether it did. It does
// not follow two redirects in a row, because two servers with outdated information
// could redirect a client to each other forever.
func (c *Client[R]) redirect(server sim.NodeID) bool {
	i := slices.Index(c.servers, server)
	if i < 0 || i == c.next || c.redirected {
		return false
	}
	c.next, c.redirected = i, true
	return true
}
