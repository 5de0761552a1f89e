// Package traffic has what the machines and databases of a recorded run have said to each other, as plain data.
//
// The trace of such a run has segments of TCP, which mean little to a reader. So real code decodes the protocols, and writes
// the result into a [Log]: package host adds the packets, package requests the exchanges and writes, and package postgres
// the transactions. Reports read the log, and need to know neither the simulated Linux nor any protocol.
//
// Events are the IDs that they have in the trace, and nodes are their numbers.
package traffic

// A Log is the traffic of one run. It is complete only when the world is closed. A run of nodes has the zero value.
type Log struct {
	Packets      map[uint64]*Packet // by the event in which each was sent
	Exchanges    []*Exchange        // in the order in which they began
	Writes       []*Write           // likewise
	Transactions []*Transaction     // likewise, of all databases
}

// AddPacket adds the packet that is sent in an event.
func (l *Log) AddPacket(sent uint64, p *Packet) {
	if l.Packets == nil {
		l.Packets = make(map[uint64]*Packet)
	}
	l.Packets[sent] = p
}
