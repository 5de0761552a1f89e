package sim

import (
	"strings"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/simdisk"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// A watchedDisk is the disk of a node or process in a world with [friendWorld.AtPasses].
type watchedDisk struct {
	storage.Disk
	a *actor
}

// A watchedFile is one of its files.
type watchedFile struct {
	storage.File
	a *actor
}

// onDisk makes an operation on the disk as a [friend.Pass]. A crash after it waits until the next operation, or
// the end of the handler. No other node can tell the difference, and the code may be about to tell the test what it
// has written.
func (a *actor) onDisk(operation string, reach reach, do func()) {
	a.enter()
	a.crashIfDue()
	a.world.passing.reach = reach
	p := a.announce(a, friend.Pass{
		Operation: operation, Tearable: reach != oneSector, CrossesBlock: reach == severalBlocks, Where: a.world.passing.byStack,
	})
	do()
	if p != nil {
		a.finish(p)
	}
}

// Settled lets package wal skip a sync, as on a disk that is not watched.
func (d watchedDisk) Settled() bool { return d.a.disk.Settled() }

func (d watchedDisk) watch(f storage.File, err error) (storage.File, error) {
	if err != nil {
		return nil, err
	}
	return watchedFile{f, d.a}, nil
}

func (d watchedDisk) Open(name string) (storage.File, error) { return d.watch(d.Disk.Open(name)) }

func (d watchedDisk) Create(name string) (f storage.File, err error) {
	d.a.onDisk("create", oneSector, func() { f, err = d.Disk.Create(name) })
	return d.watch(f, err)
}

func (d watchedDisk) Rename(from, to string) (err error) {
	d.a.onDisk("rename", oneSector, func() { err = d.Disk.Rename(from, to) })
	return err
}

func (d watchedDisk) Remove(name string) (err error) {
	d.a.onDisk("remove", oneSector, func() { err = d.Disk.Remove(name) })
	return err
}

func (d watchedDisk) SyncDir() (err error) {
	d.a.onDisk("sync", oneSector, func() { err = d.Disk.SyncDir() })
	return err
}

func (f watchedFile) Write(p []byte) (n int, err error) {
	end, _ := f.File.Size() // if that fails, so does the write
	f.a.onDisk("write", reachOf(end, int64(len(p))), func() { n, err = f.File.Write(p) })
	return n, err
}

func (f watchedFile) WriteAt(p []byte, offset int64) (n int, err error) {
	f.a.onDisk("write", reachOf(offset, int64(len(p))), func() { n, err = f.File.WriteAt(p, offset) })
	return n, err
}

func (f watchedFile) ReadAt(p []byte, offset int64) (n int, err error) {
	f.a.onDisk("read", oneSector, func() { n, err = f.File.ReadAt(p, offset) })
	return n, err
}

func (f watchedFile) Truncate(size int64) (err error) {
	f.a.onDisk("truncate", oneSector, func() { err = f.File.Truncate(size) })
	return err
}

func (f watchedFile) Sync() (err error) {
	f.a.onDisk("sync", oneSector, func() { err = f.File.Sync() })
	return err
}

// RedrawCrashes gives other keys to the choices of what crashes leave on the disk of a node, so that runs with one
// seed can differ in nothing else. Outcome 0 has the usual keys.
func (w friendWorld) RedrawCrashes(node, outcome int) {
	w.actor(NodeID(node)).outcome = uint64(outcome)
}

// diskChoices is the source of an actor's disk.
type diskChoices struct{ a *actor }

// Choose implements [choice.Source].
func (s diskChoices) Choose(topic *choice.Topic, index, n uint64) uint64 {
	if s.a.outcome > 0 &&
		(strings.HasPrefix(topic.Domain, "disk crash") || strings.HasPrefix(topic.Domain, "disk torn")) {
		const apart = 1_000_000 // more than a crash asks
		index += s.a.outcome * apart
	}
	return s.a.world.options.Choices.Choose(topic, index, n)
}

// The reach of a write says which faults can leave a part of it.
type reach uint8

const (
	oneSector      reach = iota
	severalSectors       // it can be torn
	severalBlocks        // it can also be short, when the disk fills up
)

func reachOf(offset, length int64) reach {
	switch {
	case offset%simdisk.BlockSize+length > simdisk.BlockSize:
		return severalBlocks
	case offset%storage.SectorSize+length > storage.SectorSize:
		return severalSectors
	}
	return oneSector
}
