package backup

import (
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// refused is the answer of a server that is not the primary.
type refused struct{}

// A Client reads and writes the value.
type Client struct {
	Process *sim.Process
	Servers []sim.NodeID
}

// Do sends a request to one server or the other, until it finds one that doesn't refuse it. After an error the request may have been
// carried out, or may still be.
func (c *Client) Do(request history.Input) (history.Output, error) {
	for {
		server := c.Servers[c.Process.Rand("server").N(uint64(len(c.Servers)))]
		answer, err := c.Process.Call(server, request, 100*time.Millisecond)
		if err != nil {
			return history.Output{}, err
		}
		if output, ok := answer.(history.Output); ok {
			return output, nil
		}
		c.Process.Sleep(10 * time.Millisecond)
	}
}
