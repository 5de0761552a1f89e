package host

import (
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/plugin/record/traffic"
	"seedbed.example/internal/realcode/tcp"
)

// Wait implements [engine.Guest].
func (a *actor) Wait(d time.Duration) bool {
	w := a.host
	if w.Trace() == nil || !a.program.busy() {
		return a.program.sleep(d)
	}
	wait := &simdisk.Wait{Node: int(a.ID()), After: w.LastEvent(), Cause: w.Cause()}
	w.recorder.DiskWaits = append(w.recorder.DiskWaits, wait)
	a.program.sleep(d)
	wait.Until, wait.Resumed = w.LastEvent(), w.Cause()
	return true
}

// A datagram is a linux.Datagram, whose type exists only on Linux.
type datagram interface {
	engine.KernelPacket
	Contents() (data []byte, refused bool)
}

// notePacket adds a message between kernels to the traffic of a recorded run.
func (w *Host) notePacket(e engine.Event) {
	var carried *traffic.Message
	if w.requests != nil {
		carried = w.requests.Sent()
	}
	switch m := e.Value.(type) {
	case *tcp.Segment:
		packet := &traffic.Packet{
			From: m.From, To: m.To, Seq: m.Seq, Bytes: len(m.Data), SYN: m.SYN, ACK: m.Ack != 0, RST: m.RST, Carried: carried,
		}
		w.recorder.Traffic.AddPacket(e.ID, packet)
		w.tapDatabases(e.Packet, packet, m.Data)
	case datagram:
		from, to := m.PacketEnds()
		data, refused := m.Contents()
		packet := &traffic.Packet{From: from, To: to, Bytes: len(data), RST: refused, Datagram: w.recorder.Facts.Keep(data)}
		w.recorder.Traffic.AddPacket(e.ID, packet)
	}
}

// finishTraffic completes the traffic of a recorded run, after its machines have ended.
func (w *Host) finishTraffic() {
	if w.requests != nil {
		w.requests.Finish(&w.recorder.Traffic)
	}
	decodeStatements(w.tapped)
	w.tapped = nil
}
