package engine

import "strconv"

// A NodeID is the address of a server or client. It consists of a number, counted
// from 1 in the order of creation, and a port. Port 0 is the node itself.
// [Process.Call] sends each request from a new port, so that the reply reaches
// the call it belongs to.
type NodeID uint64

const nodeBits = 16

// Node returns the address without its port.
func (id NodeID) Node() NodeID { return id & (1<<nodeBits - 1) }

// Port returns the port.
func (id NodeID) Port() uint64 { return uint64(id >> nodeBits) }

// String returns the node's number, followed by a colon and the port if that is
// not 0.
func (id NodeID) String() string {
	if id.Port() == 0 {
		return strconv.FormatUint(uint64(id), 10)
	}
	return strconv.FormatUint(uint64(id.Node()), 10) + ":" + strconv.FormatUint(id.Port(), 10)
}

// WithPort returns the same node's address with a port.
func (id NodeID) WithPort(port uint64) NodeID { return id.Node() | NodeID(port<<nodeBits) }

// GoString returns the ID as Go code, in which it is a decimal number. Package rapid prints what it draws in this way.
func (id NodeID) GoString() string { return "sim.NodeID(" + strconv.FormatUint(uint64(id), 10) + ")" }
