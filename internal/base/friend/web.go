package friend

import "time"

// An API is a server that stands in for an outside HTTP API.
type API interface {
	// Fail makes the times-th request from now on fail, or all if times is 0. How, handled and delay are as in
	// faults.API. It calls hit for each such request, until the function that it returns is called.
	Fail(how string, handled bool, times int, delay time.Duration, hit func()) (end func())
}

// A Request is the input of an operation of an HTTP client. It is progress only if it succeeds.
type Request struct {
	Text string // such as "GET http://shop/orders/1"

	// Read identifies what a request asks for that changes nothing, and is 0 for any other. Clients poll, so only the
	// first success of each read is progress.
	Read uint64
}

func (r Request) String() string { return r.Text }
