package explain

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/sim"
)

// maxChanges is how many changes of a disk a line lists.
const maxChanges = 6

// damage returns the details of the disk events with this name in a crash of nodes.
func (x *explainer) damage(crash *Episode, down []sim.NodeID, name string) (details []string) {
	for i := range x.events {
		e := &x.events[i]
		if e.Kind == sim.DiskEvent && e.At == crash.Began && e.Name == name && slices.Contains(down, e.Node) {
			details = append(details, e.Detail)
		}
	}
	return details
}

// damagedFiles returns the files of the disk events with this name in a crash of nodes.
func (x *explainer) damagedFiles(crash *Episode, down []sim.NodeID, name string) (files []string) {
	for _, detail := range x.damage(crash, down, name) {
		if file, _, _ := strings.Cut(detail, ","); !slices.Contains(files, file) {
			files = append(files, file)
		}
	}
	return files
}

// lostWrites says which files lost writes when nodes crashed, and which have torn ones.
func (x *explainer) lostWrites(crash *Episode, down []sim.NodeID) (text string) {
	if files := x.damagedFiles(crash, down, "tear"); files != nil {
		text += ", tearing unsynced writes to " + enumerate(files)
	}
	if files := x.damagedFiles(crash, down, "lose"); files != nil {
		text += ", losing unsynced writes to " + enumerate(files)
	}
	return text
}

// sizes returns a further line with the sizes of the files of a single machine whose writes a crash has lost or torn.
func (x *explainer) sizes(crash *Episode, down []sim.NodeID) string {
	files := x.damage(crash, down, "left")
	if len(down) > 1 || !x.result.World.HasMachines() || files == nil {
		return ""
	}
	for i, file := range files {
		if !strings.HasSuffix(file, " bytes") {
			files[i] += ", empty"
		}
	}
	return "\nleft on its disk: " + someOf(files)
}

// someOf lists the first changes or files, and says how many more there are.
func someOf(list []string) string {
	if more := len(list) - maxChanges; more > 0 {
		list = append(list[:maxChanges], fmt.Sprintf("%d more", more))
	}
	return strings.Join(list, "; ")
}

// undone returns a further line for each node on which a crash has undone changes of directories.
func (x *explainer) undone(crash *Episode, down []sim.NodeID) (text string) {
	for _, node := range down {
		changes, where := x.damage(crash, []sim.NodeID{node}, "undo"), ""
		if len(down) > 1 {
			where = " on " + x.name(node)
		}
		if len(changes) > 0 {
			text += fmt.Sprintf("\nundone%s, because the directory was not synced: %s", where, someOf(changes))
		}
	}
	return text
}

// lastChanges returns a further line with what a single machine did with its disk before it crashed. Unlike a
// server that was written for a simulation, its program logs nothing about that.
func (x *explainer) lastChanges(crash *Episode, down []sim.NodeID) string {
	if len(down) > 1 || !x.result.World.HasMachines() {
		return ""
	}
	var all []*sim.TraceEvent // the latest first
	for i := int(crash.event) - 1; i >= 0; i-- {
		e := &x.events[i]
		if e.Node == crash.Node && e.Kind == sim.BootEvent {
			break
		}
		if e.Node == crash.Node && changesDisk(e) {
			all = append(all, e)
		}
	}
	if len(all) == 0 {
		return ""
	}
	text := "\nits last disk operations: " + changesText(all)

	// A busy program has done much else since it wrote what the crash has lost.
	lost := slices.Concat(x.damagedFiles(crash, down, "lose"), x.damagedFiles(crash, down, "tear"))
	lost = slices.DeleteFunc(lost, func(file string) bool { return strings.Contains(text, file) })
	theirs := slices.DeleteFunc(all, func(e *sim.TraceEvent) bool {
		return !slices.ContainsFunc(lost, func(file string) bool { return strings.Contains(e.Detail, file) })
	})
	if len(theirs) > 0 {
		text += "\nearlier, on what is lost: " + changesText(theirs)
	}
	return text
}

// leavesFileEmpty reports whether the last change that a node has made to its disk before it went down is to create or
// truncate a file.
func (x *explainer) leavesFileEmpty(down *Episode) bool {
	for i := int(down.event) - 1; i >= 0; i-- {
		e := &x.events[i]
		if e.Node == down.Node && (changesDisk(e) || e.Kind == sim.BootEvent) {
			return e.Name == "create" || e.Name == "truncate"
		}
	}
	return false
}

// changesText lists the last changes of a disk in their order. It gets the latest first.
func changesText(events []*sim.TraceEvent) string {
	var changes []string
	for i, e := range events {
		file, _ := fileOf(e)
		if i > 0 && writesTo(e, file) && writesTo(events[i-1], file) {
			changes[len(changes)-1] = "several writes to " + file
			continue
		}
		if len(changes) == maxChanges {
			break
		}
		changes = append(changes, e.Name+" "+e.Detail)
	}
	slices.Reverse(changes)
	return strings.Join(changes, "; ")
}

// writesTo reports whether an event is a write to a file that has succeeded.
func writesTo(e *sim.TraceEvent, file string) bool {
	written, failure := fileOf(e)
	return e.Name == "write" && written == file && failure == ""
}

// maxDiskErrors is how many lines there are about failed calls, and as many about evicted pages.
const maxDiskErrors = 3

// addDiskErrors adds the first calls of programs that a fault makes fail, and the evictions of pages whose sync has failed.
// The failed calls of a node are in the lines of its steps.
func (x *explainer) addDiskErrors() {
	var failures, evictions []line
	for i := range x.events {
		e := &x.events[i]
		if e.Kind != sim.DiskEvent || e.At < x.faultsFrom || e.At > x.to {
			continue
		}
		file, failure := fileOf(e)
		switch {
		case e.Name == "evict":
			text := fmt.Sprintf("%s evicts pages of %s whose sync has failed, and has their old data again",
				x.name(e.Node), file)
			evictions = append(evictions, line{Line{At: e.At, Text: text}, e.ID})
		case failure != "" && diskFault(e) && x.hasPrograms() && len(failures) < maxDiskErrors:
			text := fmt.Sprintf("%s fails to %s %s", x.name(e.Node), e.Name, e.Detail)
			failures = append(failures, line{Line{At: e.At, Text: text}, e.ID})
		}
	}
	x.addLatest(failures, maxDiskErrors)
	x.addLatest(evictions, maxDiskErrors)
}
