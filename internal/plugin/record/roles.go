package record

import (
	"time"

	"seedbed.example/internal/core/engine"
)

// A Role is a role that a node had for some time, such as leader or primary,
// as it reported with [engine.Actor.Role]. It lasts until the node takes another role,
// gives it up, or goes down.
type Role struct {
	Node  engine.NodeID
	Name  string // "leader of term 5"
	Event uint64 // the ID of the event in which the node took it
	Last  uint64 // likewise, in which it ended; 0 if it did not
	Began time.Duration
	Ended time.Duration // 0 if the node still had it at the end of the trace
}

// Roles returns the roles that nodes had, in the order in which they began.
func Roles(t *engine.Trace) []Role {
	if t == nil {
		return nil
	}
	var roles []Role
	current := make(map[engine.NodeID]int) // index in roles of each node's current role
	for i := range t.Events {
		e := &t.Events[i]
		if e.Kind != engine.RoleEvent && e.Kind != engine.CrashEvent && e.Kind != engine.HaltEvent {
			continue
		}
		if i, ok := current[e.Node]; ok {
			roles[i].Ended, roles[i].Last = e.At, e.ID
			delete(current, e.Node)
		}
		if e.Kind == engine.RoleEvent && e.Name != "" {
			current[e.Node] = len(roles)
			roles = append(roles, Role{Node: e.Node, Name: e.Name, Event: e.ID, Began: e.At})
		}
	}
	return roles
}
