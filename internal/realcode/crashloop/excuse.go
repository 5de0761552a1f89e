package crashloop

import "seedbed.example/internal/core/faultkind"

// A Disk is what may have gone wrong with the disk of a program.
type Disk struct {
	Failed  bool // it has returned an error
	Corrupt bool // it may have returned wrong data
}

// Bad reports whether the program may be right to give up.
func (d Disk) Bad() bool { return d.Failed || d.Corrupt }

// Faults returns the kinds of fault that can do such things to a disk. Without them, nothing is excused in this way.
func (d Disk) Faults() []string {
	var kinds []faultkind.ID
	if d.Failed {
		kinds = append(kinds, faultkind.DiskFull, faultkind.DiskLimit, faultkind.ReadError,
			faultkind.SyncFailure, faultkind.Unreadable, faultkind.WriteError)
	}
	if d.Corrupt {
		kinds = append(kinds, faultkind.BitRot, faultkind.Misdirect, faultkind.SyncIgnored)
	}
	return faultkind.Names(kinds...)
}
