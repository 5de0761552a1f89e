package sim

import (
	"bytes"
	"cmp"
	"time"

	"seedbed.example/internal/simdisk"
	"seedbed.example/internal/tcp"
	"seedbed.example/sim/choice"
)

// eventFacts are what reports need to know of the events of a trace, which has only sentences about them.
type eventFacts struct {
	byEvent map[uint64]any
	kept    int // bytes of data
	waits   []*simdisk.Wait
	missing []missingFile
	renamed map[fileOfNode]string // the current names of files
	offers  map[choice.Key]uint64 // the number of choices about each fault that a machine offers; Index is 0 in the keys
}

type fileOfNode struct {
	node NodeID
	name string
}

// A missingFile is one that a program has looked for in vain, which is no event.
type missingFile struct {
	Node         NodeID
	Path         string
	At           time.Duration
	After, Cause uint64 // the last event before it, and the one that the node was handling
}

// A newVersion is the fact of the event in which a program gets one.
type newVersion int

// add adds the fact of an event. In a run without a trace, each event is 0.
func (f *eventFacts) add(event uint64, fact any) {
	if event == 0 {
		return
	}
	if f.byEvent == nil {
		f.byEvent = make(map[uint64]any)
	}
	f.byEvent[event] = fact
}

// keep returns a copy of data for a fact. Once a run has kept much, that has only its beginning.
func (f *eventFacts) keep(data []byte) []byte {
	const much, beginning = 8 << 20, 128
	if f.kept > much {
		data = data[:min(len(data), beginning)]
	}
	f.kept += len(data)
	return bytes.Clone(data)
}

// followRenames gives an operation of a node the current name of its file. The disk reports the one by which it was opened.
func (f *eventFacts) followRenames(node NodeID, o *simdisk.Operation) {
	file := fileOfNode{node, o.File}
	switch {
	case o.Op == "write" || o.Op == "read" || o.Op == "sync" || o.Op == "truncate":
		o.File = cmp.Or(f.renamed[file], o.File)
	case o.Err != nil:
	case o.Op == "rename":
		if f.renamed == nil {
			f.renamed = make(map[fileOfNode]string)
		}
		f.renamed[file] = o.To
	case o.Op == "create" || o.Op == "open":
		delete(f.renamed, file)
	}
}

// awaitDisk lets the current goroutine of a program wait for its disk, and reports whether there is one.
func (a *actor) awaitDisk(d time.Duration) bool {
	w := a.world
	if w.trace == nil || !a.program.busy() {
		return a.program.sleep(d)
	}
	wait := &simdisk.Wait{Node: int(a.id), After: uint64(len(w.trace.Events)), Cause: w.cause}
	w.facts.waits = append(w.facts.waits, wait)
	a.program.sleep(d)
	wait.Until, wait.Resumed = uint64(len(w.trace.Events)), w.cause
	return true
}

// DiskWaits returns those of the programs of a recorded run.
func (w friendWorld) DiskWaits() []*simdisk.Wait { return w.facts.waits }

// MissingFiles returns those of the programs of a recorded run.
func (w friendWorld) MissingFiles() []missingFile { return w.facts.missing }

// notePacket adds the fact of a message between kernels.
func (w *World) notePacket(sent uint64, from, to NodeID, m Message) {
	switch m := m.(type) {
	case *tcp.Segment:
		packet := &tcp.Packet{From: m.From, To: m.To, Seq: m.Seq, Bytes: len(m.Data), SYN: m.SYN, ACK: m.Ack != 0, RST: m.RST}
		if len(m.Data) > 0 && (w.actor(from).database != nil || w.actor(to).database != nil) {
			packet.Data = w.facts.keep(m.Data)
		}
		w.facts.add(sent, packet)
	case interface{ Packet() tcp.Packet }: // a datagram, whose type exists only on Linux
		packet := m.Packet()
		packet.Datagram = w.facts.keep(packet.Datagram)
		w.facts.add(sent, &packet)
	}
}

// DiskOperation returns what has happened in a disk event, or nil for another event.
func (w friendWorld) DiskOperation(event uint64) *simdisk.Operation {
	o, _ := w.facts.byEvent[event].(*simdisk.Operation)
	return o
}

// Packet returns the segment or datagram of a send event, or nil if its message is none.
func (w friendWorld) Packet(event uint64) *tcp.Packet {
	p, _ := w.facts.byEvent[event].(*tcp.Packet)
	return p
}

// NewVersion returns the version that a program has got in an event, if it has.
func (w friendWorld) NewVersion(event uint64) (version int, ok bool) {
	v, ok := w.facts.byEvent[event].(newVersion)
	return int(v), ok
}
