package runner

import (
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/run/faults"
)

// ValueLength returns the length that [faults.LongValues] gives to what the client writes now, or 0.
func (c *Client) ValueLength() int { return c.workload.run.injector.ValueLength() }

// LongestValue implements [surroundings.Driver].
func (c *checkResults) LongestValue() int { return 0 }

// LongestValue implements [surroundings.Driver].
func (r *run) LongestValue() int { return r.planning.longestValue }

func longestValue(plan faults.Plan) (length int) {
	for _, e := range plan {
		if long, ok := e.Fault.(faults.LongValues); ok {
			length += long.Bytes
		}
	}
	return length
}

// padded returns a value of a store, which stays unique and consists of digits and dots.
func (c *storeClient) padded(value string) string {
	length := c.Client.ValueLength()
	if length <= len(value)+1 {
		return value
	}
	return prose.Pad(value+".", length, "0123456789")
}
