package steps

import (
	"time"

	"seedbed.example/internal/plugin/record/traffic"
)

// An Exchange is a request and its answer as they are at the end of a story. A run may go on after its violation.
type Exchange struct {
	*traffic.Exchange
	Asked, Said traffic.Parts // the whole request and answer

	Received  bool // the server has read the request
	Answered  bool // it has begun to write the answer
	Arrived   bool // the client has read that before it gave up
	Abandoned bool // the client has given up
	Broken    bool // the server or the network has ended it
	overdue   bool
}

// Slow is much longer than a message takes in a healthy network.
const Slow = 50 * time.Millisecond

func newExchange(recorded *traffic.Exchange, until time.Duration) *Exchange {
	e := &Exchange{Exchange: recorded}
	if e.Request != nil {
		e.Asked = e.Request.Whole
		e.Received = e.Request.Arrived <= until
		e.overdue = until-e.Request.Sent > time.Second
	}
	if e.Answer != nil && e.Answer.Sent <= until {
		e.Said = e.Answer.Whole
		e.Answered = true
		e.Arrived = e.Answer.Arrived <= until && !e.Late
	}
	e.Abandoned = e.GaveUp <= until
	e.Broken = e.Break.At <= until && !(e.Arrived && e.Answer.Finished <= until)
	return e
}

// IsMereGreeting reports whether a library sends the request on each new connection, and nothing has happened to it. After a
// timeout, a client may take its late answer for that of the next request.
func (e *Exchange) IsMereGreeting() bool {
	isSlow := e.Arrived && e.Request != nil && e.Answer.Arrived-e.Request.Sent > Slow
	return e.Greets && !e.Troubled() && !isSlow
}

// Troubled reports whether the client has got an error, or no answer although it has waited.
func (e *Exchange) Troubled() bool {
	switch {
	case e.Obscure:
		return false
	case e.Arrived:
		return e.Failed || e.Broken
	}
	return e.Abandoned || e.Broken || e.overdue
}
