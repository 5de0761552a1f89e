package explain

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/sim"
	"seedbed.example/storage"
)

// diskChanges are the names of the events in which a node changes its disk.
var diskChanges = []string{"create", "write", "truncate", "sync", "rename", "remove"}

// rootDirectory is the file of the event in which a node syncs its directory.
const rootDirectory = "directory"

func changesDisk(e *sim.TraceEvent) bool {
	return e.Kind == sim.DiskEvent && slices.Contains(diskChanges, e.Name)
}

func isCrash(e *sim.TraceEvent) bool { return e.Kind == sim.CrashEvent }

// diskFault reports whether a fault has made a call of the disk fail, or has damaged what it reads or syncs.
func diskFault(e *sim.TraceEvent) bool {
	if e.Kind != sim.DiskEvent {
		return false
	}
	return strings.HasSuffix(e.Detail, storage.ErrIO.Error()) || strings.HasSuffix(e.Detail, storage.ErrFull.Error()) ||
		slices.Contains([]string{"ignore", "rot", "misdirect"}, e.Name)
}

// fileOf returns the file of a disk event as the trace names it, and its error or "".
func fileOf(e *sim.TraceEvent) (file, failure string) {
	file, failure, _ = strings.Cut(e.Detail, ": ")
	file, _, _ = strings.Cut(file, ", ")
	return file, failure
}

// A file is one of a node.
type file struct {
	node sim.NodeID
	name string
}

// nameOfFile returns the name that the file of a disk event has at that time. In the trace, a file that is open keeps
// its name when it is renamed.
func (x *explainer) nameOfFile(e *sim.TraceEvent) string {
	if x.renamed == nil {
		x.renamed = renamedFiles(x.events)
	}
	if name, ok := x.renamed[e.ID]; ok {
		return name
	}
	name, _ := fileOf(e)
	return name
}

// renamedFiles returns the current names of the files in the events that have an old one.
func renamedFiles(events []sim.TraceEvent) map[uint64]string {
	names := make(map[uint64]string)
	current := make(map[file]string)
	for i := range events {
		e := &events[i]
		if e.Kind != sim.DiskEvent {
			continue
		}
		name, failure := fileOf(e)
		switch e.Name {
		case "rename":
			from, to, _ := strings.Cut(name, " to ")
			if failure == "" {
				current[file{e.Node, from}] = to
			}
		case "create", "open":
			delete(current, file{e.Node, name})
		default:
			if now, ok := current[file{e.Node, name}]; ok {
				names[e.ID] = now
			}
		}
	}
	return names
}

// diskCalls describes the first events of a step's rest, which are calls of the disk.
func (x *explainer) diskCalls(rest []*sim.TraceEvent, calls int) string {
	// What else the code would have done after a crash is not known, so no sync is missing then.
	interrupted := slices.ContainsFunc(rest, isCrash)
	lastSync := make(map[string]int) // by file: a handle has its name in the trace, and another one after a rename
	for i, e := range rest {
		if e.Kind == sim.DiskEvent && e.Name == "sync" {
			opened, _ := fileOf(e)
			lastSync[opened], lastSync[x.nameOfFile(e)] = i, i
		}
	}
	var parts []string
	for i, e := range rest[:calls] {
		text := x.diskCall(e)
		if text == "writes "+x.nameOfFile(e) && lastSync[x.nameOfFile(e)] <= i && !interrupted {
			text += " without a sync"
		}
		if text != "" {
			parts = append(parts, text)
		}
	}
	return strings.Join(slices.Compact(withIdioms(slices.Compact(parts))), ", ")
}

// diskCall describes one call, or returns "" if it says little, such as a read that succeeds.
func (x *explainer) diskCall(e *sim.TraceEvent) string {
	_, failure := fileOf(e)
	name := x.nameOfFile(e)
	if name == rootDirectory {
		name = "the directory"
	}
	switch {
	case e.Name == "open" && failure != "":
		return "finds no file " + name
	case failure != "" && failure != "EOF":
		return fmt.Sprintf("fails to %s %s (%s)", e.Name, name, failure)
	case e.Name == "ignore":
		return "the disk ignores a sync of " + name
	case e.Name == "rot":
		return "reads a flipped bit in " + name
	case e.Name == "misdirect":
		return "the disk misplaces a write to " + name
	case e.Name == "create": // its writes follow
	case changesDisk(e):
		return e.Name + "s " + name
	}
	return ""
}

// withIdioms shortens the usual sequences of calls that leave nothing unsynced. Any other one stays as it is, since it may
// be the bug.
func withIdioms(calls []string) (shorter []string) {
	for len(calls) > 0 {
		written, writes := strings.CutPrefix(calls[0], "writes ")
		if !writes || len(calls) < 2 || calls[1] != "syncs "+written {
			shorter, calls = append(shorter, calls[0]), calls[1:]
			continue
		}
		if len(calls) >= 4 && calls[3] == "syncs the directory" {
			replaced, renames := strings.CutPrefix(calls[2], "renames "+written+" to ")
			if renames {
				shorter, calls = append(shorter, "durably replaces "+replaced), calls[4:]
				continue
			}
		}
		shorter, calls = append(shorter, "writes and syncs "+written), calls[2:]
	}
	return shorter
}
