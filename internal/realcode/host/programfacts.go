package host

import (
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/realcode/tcp"
	"seedbed.example/sim/choice"
)

// recorded is what a recorded run keeps of its programs, besides the facts of events.
type recorded struct {
	waits   []*simdisk.Wait
	missing []MissingFile
	offers  map[choice.Key]uint64 // the number of choices about each fault that a machine offers; Index is 0 in the keys
}

func (w *Host) facts() *record.Facts { return &record.Of(w.World).Facts }

// A MissingFile is one that a program has looked for in vain, which is no event.
type MissingFile struct {
	Node         engine.NodeID
	Path         string
	At           time.Duration
	After, Cause uint64 // the last event before it, and the one that the node was handling
}

// Wait implements [engine.Guest].
func (a *actor) Wait(d time.Duration) bool {
	w := a.host
	if w.Trace() == nil || !a.program.busy() {
		return a.program.sleep(d)
	}
	wait := &simdisk.Wait{Node: int(a.ID()), After: w.LastEvent(), Cause: w.Cause()}
	w.recorded.waits = append(w.recorded.waits, wait)
	a.program.sleep(d)
	wait.Until, wait.Resumed = w.LastEvent(), w.Cause()
	return true
}

// DiskWaits returns those of the programs of a recorded run.
func (w *Host) DiskWaits() []*simdisk.Wait { return w.recorded.waits }

// MissingFiles returns those of the programs of a recorded run.
func (w *Host) MissingFiles() []MissingFile { return w.recorded.missing }

// notePacket adds the fact of a message between kernels.
func (w *Host) notePacket(e engine.Event) {
	sent, from, to := e.ID, e.Packet.From, e.Packet.To
	if w.requests != nil {
		w.requests.Sent(sent)
	}
	switch m := e.Value.(type) {
	case *tcp.Segment:
		packet := &tcp.Packet{From: m.From, To: m.To, Seq: m.Seq, Bytes: len(m.Data), SYN: m.SYN, ACK: m.Ack != 0, RST: m.RST}
		if len(m.Data) > 0 && (w.actor(from).database != nil || w.actor(to).database != nil) {
			packet.Data = w.facts().Keep(m.Data)
		}
		w.facts().Add(sent, packet)
	case interface{ Packet() tcp.Packet }: // a datagram, whose type exists only on Linux
		packet := m.Packet()
		packet.Datagram = w.facts().Keep(packet.Datagram)
		w.facts().Add(sent, &packet)
	}
}

// PacketOf returns the segment or datagram of a send event, or nil if its message is none.
func (w *Host) PacketOf(event uint64) *tcp.Packet {
	p, _ := w.facts().ByEvent[event].(*tcp.Packet)
	return p
}
