package steps

import (
	"errors"
	"slices"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/sim"
	"seedbed.example/storage"
)

// Damage is what a crash has done to a disk.
type Damage struct {
	Files  []DamagedFile
	Undone []*simdisk.Operation // changes of directories, in the order in which they were made
}

// A DamagedFile has had unsynced writes that a crash has not kept whole.
type DamagedFile struct {
	Name       string
	Lost, Torn []*simdisk.Operation // writes, and truncations that are lost
	Size       int                  // after the crash
}

// DamageOf returns what the crash or halt in an event of a recorded run has done to the disk of its node.
func DamageOf(w *engine.World, crash uint64) Damage {
	var damage Damage
	var file DamagedFile
	events := w.Trace().Events
	// Only the messages that the node had not handled yet come between a crash and its damage.
	for i := int(crash); i < len(events) && (events[i].Kind == sim.DropEvent || events[i].Cause == crash); i++ {
		o := record.Of(w).DiskOperation(events[i].ID)
		if o == nil {
			continue
		}
		switch o.Op {
		case opkind.Undo:
			damage.Undone = append(damage.Undone, o)
		case opkind.Lose:
			file.Lost = append(file.Lost, o)
		case opkind.Tear:
			file.Torn = append(file.Torn, o)
		case opkind.Left:
			file.Name, file.Size = o.File, o.Bytes
			damage.Files = append(damage.Files, file)
			file = DamagedFile{}
		}
	}
	return damage
}

// IsDamage reports whether an operation is a part of the [Damage] of a crash.
func IsDamage(o *simdisk.Operation) bool {
	return o.Op == opkind.Undo || o.Op == opkind.Lose || o.Op == opkind.Tear || o.Op == opkind.Left
}

// ChangesDisk reports whether an operation is a call that changes a disk, or makes it durable.
func ChangesDisk(o *simdisk.Operation) bool {
	return slices.Contains([]opkind.ID{opkind.Create, opkind.Write, opkind.Truncate, opkind.Sync, opkind.Rename, opkind.Remove},
		o.Op)
}

// IsDiskFault reports whether a fault has made a call fail, or has damaged what it reads or syncs.
func IsDiskFault(o *simdisk.Operation) bool {
	return errors.Is(o.Err, storage.ErrIO) || errors.Is(o.Err, storage.ErrFull) ||
		slices.Contains([]opkind.ID{opkind.Ignore, opkind.Rot, opkind.Misdirect, opkind.Evict}, o.Op)
}
