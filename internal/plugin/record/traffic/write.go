package traffic

import "time"

// A Write is data that a program has written to a connection whose protocol is not decoded. It has no event in the trace.
type Write struct {
	From, To int
	Data     []byte // its beginning
	Bytes    int

	Sent         time.Duration
	After, Cause uint64        // the last event of the trace before it, and the one that its sender was handling
	Arrived      time.Duration // when the receiver has read its end
	ReadAfter    uint64        // the last event before that

	Binary  bool // the data is not meant for people
	Routine bool // it is a heartbeat, such as one between a primary of Redis and its replica
}
