package runner

import "seedbed.example/sim/choice"

// A position says how far a client has come in one series of operations, which is one call of [Client.Each]. It outlives the
// crashes of the client, so that no operation is begun twice.
type position struct {
	when schedule
	next int  // the index of the first operation that has neither begun nor been left out
	sent bool // some operation has begun

	drawn  int    // how many operations have been drawn
	answer uint64 // for the last of them
}

// nextSeries returns the position in the series that the client's function now comes to.
func (c *Client) nextSeries() *position {
	all := &c.workload.positions[c.Number-1]
	if c.series == len(*all) {
		*all = append(*all, &position{when: c.newSchedule()})
	}
	c.series++
	return (*all)[c.series-1]
}

// draw returns the number below n that decides the i-th operation. A client that follows a list of steps may crash between
// this draw and the beginning of the operation, and must then get the same number again.
func (p *position) draw(stream *choice.Stream, i int, n uint64) uint64 {
	if i >= p.drawn {
		p.drawn, p.answer = i+1, stream.N(n)
	}
	return p.answer
}

// begin notes that the i-th operation begins.
func (p *position) begin(i int) { p.next, p.sent = i+1, true }
