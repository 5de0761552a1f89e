package engine

import (
	"fmt"
	"strings"
	"time"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// Disk returns the local disk. Synced data survives crashes; other writes may be
// lost.
func (a *Actor) Disk() storage.Disk {
	a.Enter()
	if a.world.disksWatched {
		a.watchedDisk = watchedDisk{a.SimulatedDisk(), a}
		return &a.watchedDisk
	}
	return a.SimulatedDisk()
}

// UsedDisk returns the disk of the actor, or nil if nothing has asked for it yet.
func (a *Actor) UsedDisk() *simdisk.Disk { return a.disk }

// SimulatedDisk returns the disk of the actor, for callers that are not its code.
func (a *Actor) SimulatedDisk() *simdisk.Disk {
	if a.disk == nil {
		a.disk = simdisk.New(diskChoices{a}, a.Name, diskHost{a})
		a.disk.SetConditions(a.world.options.Disk)
		a.disk.SetClock(a.LocalNow)
		if a.world.trace != nil {
			a.disk.ObserveOperations(a.traceDisk)
		}
	}
	return a.disk
}

// A diskHost lets a disk take virtual time of the actor that uses it.
type diskHost struct{ a *Actor }

// Spend makes the running handler take d of virtual time, for a disk operation
// that blocks. If a crash is planned within that time, it happens here.
func (h diskHost) Spend(d time.Duration) {
	a := h.a
	a.Enter()
	hasKernel := a.HasKernel()
	if !hasKernel { // as on a disk that is watched
		a.CrashIfDue()
	}
	d = a.world.UntilDelaysEnd(a.LocalNow(), d, slowest(&a.world.options.Disk))
	switch {
	case d <= 0:
	case a.world.current.actor != a: // a test uses the disk, not a handler
	case hasKernel && a.Guest.Wait(d):
	case a.Process != nil:
		cause, now := a.world.current.cause, a.world.now
		a.waitsForDisk = true
		a.Process.Sleep(a.Clock.Monotonic(now+d) - a.Clock.Monotonic(now)) // disks don't depend on clocks
		a.world.current.cause = cause                                      // the disk does not cause what comes next
		a.waitsForDisk = false
	default:
		a.spent = min(a.spent+min(d, MaxTime), MaxTime)
		if a.world.Wants(DiskWaits) {
			a.world.Tell(Event{Kind: DiskWaits, Actor: a})
		}
		if a.LocalNow() >= a.crashAt {
			a.leave(crashed)
		}
	}
}

// CountWrite brings a handler that writes without end to callLimit before it has taken all memory.
func (h diskHost) CountWrite(bytes int) {
	if !h.a.HasKernel() {
		h.a.calls += (bytes + bytesPerCall - 1) / bytesPerCall
	}
}

// traceDisk records a disk operation.
func (a *Actor) traceDisk(o simdisk.Operation) {
	detail := o.Subject()
	if o.Bytes > 0 {
		detail = fmt.Sprintf("%s, %d bytes", detail, o.Bytes)
	}
	if o.Err != nil {
		detail += ": " + o.Err.Error()
	}
	w := a.world
	event := w.Record(a.LocalNow(), DiskEvent, w.current.cause, a.id, 0, string(o.Op), detail)
	w.Tell(Event{Kind: DiskUsed, Actor: a, ID: event, Value: &o})
}

// WatchDisks makes the operations on disks, and system calls, events of the kind [Operating]. It must precede the run,
// and does not change it.
func (w *World) WatchDisks() { w.disksWatched = true }

// WatchesDisks reports whether WatchDisks has been called.
func (w *World) WatchesDisks() bool { return w.disksWatched }

// A watchedDisk is the disk of a node or process in a world with [World.WatchDisks].
type watchedDisk struct {
	storage.Disk
	a *Actor
}

// A watchedFile is one of its files.
type watchedFile struct {
	storage.File
	a *Actor
}

// onDisk makes an operation on the disk as a [Operation]. A crash after it waits until the next operation, or
// the end of the handler. No other node can tell the difference, and the code may be about to tell the test what it
// has written.
func (a *Actor) onDisk(operation opkind.ID, reach Reach, do func()) {
	a.Enter()
	a.CrashIfDue()
	a.world.current.operation.reach = reach
	p := a.Announce(a, Operation{
		Op: operation, Tearable: reach != oneSector, CrossesBlock: reach == severalBlocks, Where: a.world.current.operation.byStack,
	})
	do()
	if p != nil {
		a.finish(p)
	}
}

func (d watchedDisk) watch(f storage.File, err error) (storage.File, error) {
	if err != nil {
		return nil, err
	}
	return watchedFile{f, d.a}, nil
}

func (d watchedDisk) Open(name string) (storage.File, error) { return d.watch(d.Disk.Open(name)) }

func (d watchedDisk) Create(name string) (f storage.File, err error) {
	d.a.onDisk(opkind.Create, oneSector, func() { f, err = d.Disk.Create(name) })
	return d.watch(f, err)
}

func (d watchedDisk) Rename(from, to string) (err error) {
	d.a.onDisk(opkind.Rename, oneSector, func() { err = d.Disk.Rename(from, to) })
	return err
}

func (d watchedDisk) Remove(name string) (err error) {
	d.a.onDisk(opkind.Remove, oneSector, func() { err = d.Disk.Remove(name) })
	return err
}

func (d watchedDisk) SyncDir() (err error) {
	d.a.onDisk(opkind.Sync, oneSector, func() { err = d.Disk.SyncDir() })
	return err
}

func (f watchedFile) Write(p []byte) (n int, err error) {
	end, _ := f.File.Size() // if that fails, so does the write
	f.a.onDisk(opkind.Write, ReachOf(end, int64(len(p))), func() { n, err = f.File.Write(p) })
	return n, err
}

func (f watchedFile) WriteAt(p []byte, offset int64) (n int, err error) {
	f.a.onDisk(opkind.Write, ReachOf(offset, int64(len(p))), func() { n, err = f.File.WriteAt(p, offset) })
	return n, err
}

func (f watchedFile) ReadAt(p []byte, offset int64) (n int, err error) {
	f.a.onDisk(opkind.Read, oneSector, func() { n, err = f.File.ReadAt(p, offset) })
	return n, err
}

func (f watchedFile) Truncate(size int64) (err error) {
	f.a.onDisk(opkind.Truncate, oneSector, func() { err = f.File.Truncate(size) })
	return err
}

func (f watchedFile) Sync() (err error) {
	f.a.onDisk(opkind.Sync, oneSector, func() { err = f.File.Sync() })
	return err
}

// RedrawCrashes gives other keys to the choices of what crashes leave on the disk of a node, so that runs with one
// seed can differ in nothing else. Outcome 0 has the usual keys.
func (w *World) RedrawCrashes(node, outcome int) {
	w.Actor(NodeID(node)).outcome = uint64(outcome)
}

// diskChoices is the source of an actor's disk.
type diskChoices struct{ a *Actor }

// Choose implements [choice.Source].
func (s diskChoices) Choose(topic *choice.Topic, index, n uint64) uint64 {
	if s.a.outcome > 0 &&
		(strings.HasPrefix(topic.Domain, "disk crash") || strings.HasPrefix(topic.Domain, "disk torn")) {
		const apart = 1_000_000 // more than a crash asks
		index += s.a.outcome * apart
	}
	return s.a.world.options.Choices.Choose(topic, index, n)
}

// The Reach of a write says which faults can leave a part of it.
type Reach uint8

const (
	oneSector      Reach = iota
	severalSectors       // it can be torn
	severalBlocks        // it can also be short, when the disk fills up
)

// ReachOf returns that of a write.
func ReachOf(offset, length int64) Reach {
	switch {
	case offset%simdisk.BlockSize+length > simdisk.BlockSize:
		return severalBlocks
	case offset%storage.SectorSize+length > storage.SectorSize:
		return severalSectors
	}
	return oneSector
}

// slowest returns the longest time that an operation takes.
func slowest(c *storage.Conditions) time.Duration {
	read, write, sync := c.ReadLatency, c.WriteLatency, c.SyncLatency
	return max(read.Min+read.Extra, write.Min+write.Extra, sync.Min+sync.Extra)
}
