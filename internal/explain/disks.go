package explain

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/sim"
)

// maxChanges is how many changes of a disk a line lists.
const maxChanges = 6

// damage returns the details of the disk events with one of these names in a crash of nodes.
func (x *explainer) damage(crash *Episode, down []sim.NodeID, names ...string) (details []string) {
	for i := range x.events {
		e := &x.events[i]
		if e.Kind == sim.DiskEvent && e.At == crash.Began && slices.Contains(names, e.Name) && slices.Contains(down, e.Node) {
			details = append(details, e.Detail)
		}
	}
	return details
}

// lostWrites says which files lost writes when nodes crashed.
func (x *explainer) lostWrites(crash *Episode, down []sim.NodeID) string {
	var files []string
	for _, detail := range x.damage(crash, down, "lose", "tear") {
		if file, _, _ := strings.Cut(detail, ","); !slices.Contains(files, file) {
			files = append(files, file)
		}
	}
	if len(files) == 0 {
		return ""
	}
	return ", losing unsynced writes to " + enumerate(files)
}

// undone returns a further line for each node on which a crash has undone changes of directories.
func (x *explainer) undone(crash *Episode, down []sim.NodeID) (text string) {
	for _, node := range down {
		changes, where := x.damage(crash, []sim.NodeID{node}, "undo"), ""
		if more := len(changes) - maxChanges; more > 0 {
			changes = append(changes[:maxChanges], fmt.Sprintf("%d more", more))
		}
		if len(down) > 1 {
			where = " on " + x.name(node)
		}
		if len(changes) > 0 {
			text += fmt.Sprintf("\nundone%s, because the directory was not synced: %s", where, strings.Join(changes, "; "))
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
	var changes []string
	for i := int(crash.event) - 1; i >= 0 && len(changes) < maxChanges; i-- {
		e := &x.events[i]
		if e.Node != crash.Node {
			continue
		}
		if e.Kind == sim.BootEvent {
			break
		}
		if e.Kind == sim.DiskEvent && slices.Contains([]string{"create", "write", "truncate", "sync", "rename", "remove"}, e.Name) {
			changes = append(changes, e.Name+" "+e.Detail)
		}
	}
	if len(changes) == 0 {
		return ""
	}
	slices.Reverse(changes)
	return "\nits last disk operations: " + strings.Join(changes, "; ")
}
