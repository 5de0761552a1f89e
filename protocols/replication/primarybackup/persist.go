package primarybackup

import (
	"fmt"

	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/internal/stable"
	"seedbed.example/protocols/replog"
	"seedbed.example/sim"
)

// viewName is the view service's file. It has the view, and whether it was
// acknowledged.
const viewName = "view"

// recover reads the view from disk.
func (s *ViewService) recover() {
	s.view = s.options.firstView()
	stable.Load(s.env, viewName, func(r *encoding.Reader) { s.acknowledged, s.view = r.Bool(), readView(r) })
}

// save stores the view, before any replica learns it.
func (s *ViewService) save() {
	b := appendView(encoding.AppendUvarint(nil, encoding.Bool(s.acknowledged)), s.view)
	stable.Save(s.env, viewName, b)
}

// A replica stores its log, the saved state before the log, and metadata: the
// latest view that it has entered and its high watermark, the last index that
// it knew to be committed.

// recover reads the state of the replica from disk.
func (n *Replica) recover() (err error) {
	if n.log, err = replog.Open(n.env.Disk(), encodeMetadata(n.options.firstView(), 0)); err != nil {
		return err
	}
	view, highWatermark, err := decodeMetadata(n.log.Metadata())
	if err != nil {
		return fmt.Errorf("view: %w", err)
	}
	n.view = view
	if err := n.restoreState(); err != nil {
		return err
	}
	n.log.Truncate(n.rules.LogEndAfterRestart(max(highWatermark, n.commit), n.log.LastIndex()))
	n.synced = n.log.LastIndex()
	n.apply(min(highWatermark, n.synced))
	if torn := n.log.Torn(); torn > 0 {
		n.env.Sometimes("a torn write was discarded", true)
		n.env.Log("discards %d bytes of a torn write", torn)
	}
	return nil
}

// restoreState resets the machine to the saved state.
func (n *Replica) restoreState() (err error) {
	n.machine, n.commit = newMachine(), 0
	if s := n.log.Snapshot(); s != nil {
		n.commit = s.Index
		n.machine, err = decodeMachine(s.Data)
	}
	return err
}

// state returns a snapshot of the machine.
func (n *Replica) state() *replog.Snapshot { return n.log.SnapshotAt(n.commit, n.machine.encode()) }

// saveStateIfDue saves the state after every SaveEvery applied entries.
func (n *Replica) saveStateIfDue() {
	applied := n.commit - n.log.Base().Index
	if applied == 0 || applied < uint64(n.options.SaveEvery) && !n.env.Buggify(earlyState) {
		return
	}
	state := n.state()
	n.env.Log("saves the state up to entry %v", state.Position)
	n.saveState(state)
}

// saveState stores a state on disk, and removes the entries before it from the
// log.
func (n *Replica) saveState(state *replog.Snapshot) {
	n.must(n.log.Save(state))
	n.env.Point(stateSaved)
	n.must(n.log.Compact())
	n.synced = n.log.LastIndex()
}

// recordProgress adds the view and the commit index to the next write.
func (n *Replica) recordProgress() { n.log.SetMetadata(encodeMetadata(n.view, n.commit)) }

// persist writes and syncs everything that is pending. It is called before a
// message that depends on it is sent. A disk error stops the replica.
func (n *Replica) persist() {
	if !n.log.Pending() {
		return
	}
	err := n.log.Write()
	if err == nil {
		n.env.Point(recordsWritten)
		err = n.log.Sync()
	}
	n.must(err)
	for ; n.synced < n.log.LastIndex(); n.synced++ {
		e := n.log.At(n.synced + 1)
		if n.invariants != nil {
			n.invariants.onStored(n.id, e.Position(), e.Digest())
		}
	}
	n.env.Point(recordsSynced)
}

// must stops the replica if err is not nil.
func (n *Replica) must(err error) {
	if err != nil {
		n.env.Halt(err)
	}
}

func encodeMetadata(v View, highWatermark uint64) []byte {
	return appendView(encoding.AppendUvarint(nil, highWatermark), v)
}

func decodeMetadata(metadata []byte) (v View, highWatermark uint64, err error) {
	r := encoding.Reader{Data: metadata}
	highWatermark, v = r.Uvarint(), readView(&r)
	return v, highWatermark, r.End()
}

func appendView(b []byte, v View) []byte {
	b = encoding.AppendUvarint(b, v.Number, uint64(v.Primary))
	return encoding.AppendList(encoding.AppendList(b, v.Backups), v.Joined)
}

func readView(r *encoding.Reader) View {
	list := encoding.ReadList[sim.NodeID]
	return View{Number: r.Uvarint(), Primary: sim.NodeID(r.Uvarint()), Backups: list(r), Joined: list(r)}
}
