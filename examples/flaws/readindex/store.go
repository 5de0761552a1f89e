package readindex

import (
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

const readRetry = 500 * time.Millisecond

// A Request is an operation of a client, with a unique ID.
type Request struct {
	ID uint64
	history.Input
}

// A batch of reads shares one request for a read index.
type batch struct {
	id      uint64
	clients []sim.NodeID
	index   int // -1 until the leader has answered
}

// store is the register, and the clients that wait for it.
type store struct {
	value   history.Output
	applied int
	written map[uint64]bool       // a request that is in the log twice counts once
	writers map[uint64]sim.NodeID // by the ID of their request
	readers []sim.NodeID          // for the next batch
	batch   *batch
	retry   sim.Timer
}

func (n *Member) startStore() {
	n.store = store{written: map[uint64]bool{}, writers: map[uint64]sim.NodeID{}, retry: n.env.NewTimer(n.requestIndex)}
	n.apply()
}

// deliver sends a message to a member, which may be this one, or drops it if that is unknown.
func (n *Member) deliver(to sim.NodeID, m *Message) {
	if to == n.env.ID() {
		n.step(to, m)
	} else if to != 0 {
		n.env.Send(to, m)
	}
}

func (n *Member) serve(client sim.NodeID, request *Request) {
	if request.F == history.Read {
		n.readers = append(n.readers, client)
		return
	}
	n.writers[request.ID] = client
	n.deliver(n.lead, &Message{Type: MsgProp, Entries: []Entry{{Request: request}}})
}

// requestIndex asks the leader for the index of the batch, again and again until it answers.
func (n *Member) requestIndex() {
	n.retry.Reset(readRetry)
	n.deliver(n.lead, &Message{Type: MsgReadIndex, Context: n.batch.id})
}

func (n *Member) onReadIndex(id uint64, index int) {
	if n.batch != nil && n.batch.id == id && n.batch.index < 0 {
		n.batch.index = index
		n.retry.Stop()
	}
}

// apply carries out the committed writes, answers the batch of reads if it is due, and begins the next one.
func (n *Member) apply() {
	for n.applied < n.Commit {
		n.applied++
		n.write(n.Log[n.applied].Request)
	}
	if n.batch != nil && n.batch.index >= 0 && n.batch.index <= n.applied {
		for _, client := range n.batch.clients {
			n.env.Send(client, n.value)
		}
		n.batch = nil
	}
	if n.batch == nil && len(n.readers) > 0 {
		n.batch = &batch{id: 1 + n.env.Rand("read ID").N(1<<48), clients: n.readers, index: -1}
		n.readers = nil
		n.requestIndex()
	}
}

func (n *Member) write(request *Request) {
	if request == nil || n.written[request.ID] {
		return
	}
	n.written[request.ID] = true
	n.value = history.Output{Value: request.Value, Found: true}
	if client, ok := n.writers[request.ID]; ok {
		delete(n.writers, request.ID)
		n.env.Send(client, history.Output{})
	}
}
