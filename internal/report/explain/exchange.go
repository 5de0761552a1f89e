package explain

import (
	"fmt"
	"time"

	"seedbed.example/internal/guest/requests"
	"seedbed.example/sim"
)

// An exchange is a request and its answer as they are at the end of a story. A run may go on after its violation.
type exchange struct {
	*requests.Exchange
	until  time.Duration
	first  *requests.Message // the request, or what the server has sent by itself
	demand string            // the same for all attempts of one request, whichever client makes them

	received bool // the server has read the request
	answered bool // it has begun to write the answer
	arrived  bool // the client has read that before it gave up
	gaveUp   bool
	broken   bool // the server or the network has ended it
}

func newExchange(recorded *requests.Exchange, until time.Duration) *exchange {
	e := &exchange{Exchange: recorded, until: until, first: recorded.Messages()[0]}
	e.demand = fmt.Sprint(e.Server, " ", e.first.Text())
	e.received = e.Request != nil && e.Request.Arrived <= until
	e.answered = e.Answer != nil && e.Answer.Sent <= until
	e.arrived = e.answered && e.Answer.Arrived <= until && !e.Late
	e.gaveUp = e.GaveUp <= until
	e.broken = e.Break.At <= until && !(e.arrived && e.Answer.Finished <= until)
	return e
}

func (e *exchange) client() sim.NodeID { return sim.NodeID(e.Client) }
func (e *exchange) server() sim.NodeID { return sim.NodeID(e.Server) }

// writes reports whether the request may change something.
func (e *exchange) writes() bool { return e.Request != nil && !e.Safe }

// troubled reports whether the client has got an error, or no answer although it has waited.
func (e *exchange) troubled() bool {
	const patience = time.Second
	switch {
	case e.Obscure:
		return false
	case e.arrived:
		return e.Failed || e.broken
	}
	return e.gaveUp || e.broken || e.until-e.first.Sent > patience
}

// shape returns a text that similar requests with a similar fate share, also in another run.
func (e *exchange) shape() string {
	status := ""
	if e.arrived && e.Failed {
		status = e.Answer.Title
	}
	title := numbers.ReplaceAllString(e.first.Title, "")
	return fmt.Sprint("request ", e.Client, e.Server, title, e.received, e.arrived, e.broken, status)
}
