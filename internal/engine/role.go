package engine

import (
	"fmt"
	"time"
)

// A Role is a role that a node had for some time, such as leader or primary,
// as it reported with [Env.Role]. It lasts until the node takes another role,
// gives it up, or goes down.
type Role struct {
	Node  NodeID
	Name  string // "leader of term 5"
	Event uint64 // the ID of the event in which the node took it
	Began time.Duration
	Ended time.Duration // 0 if the node still had it at the end of the trace
}

// Holds reports whether the node had the role at virtual time at.
func (r *Role) Holds(at time.Duration) bool {
	return r.Began <= at && (r.Ended == 0 || at < r.Ended)
}

// Roles returns the roles that nodes had, in the order in which they began.
func Roles(t *Trace) []Role {
	if t == nil {
		return nil
	}
	var roles []Role
	current := make(map[NodeID]int) // index in roles of each node's current role
	for i := range t.Events {
		e := &t.Events[i]
		if e.Kind != RoleEvent && e.Kind != CrashEvent && e.Kind != HaltEvent {
			continue
		}
		if i, ok := current[e.Node]; ok {
			roles[i].Ended = e.At
			delete(current, e.Node)
		}
		if e.Kind == RoleEvent && e.Name != "" {
			current[e.Node] = len(roles)
			roles = append(roles, Role{Node: e.Node, Name: e.Name, Event: e.ID, Began: e.At})
		}
	}
	return roles
}

// Role records that the process takes a role, such as "orchestrator". An empty role records that it gives up the current
// one.
func (a *Actor) Role(format string, args ...any) {
	a.Enter()
	w := a.world
	if w.trace == nil {
		return
	}
	name := fmt.Sprintf(format, args...)
	detail := "became " + name
	if name == "" {
		if a.role == "" {
			return
		}
		detail = "steps down as " + a.role
	}
	a.role = name
	event := w.Record(a.LocalNow(), RoleEvent, w.current.cause, a.id, 0, name, detail)
	w.Tell(Event{Kind: Logged, Actor: a, ID: event, Name: "became " + format, Value: args})
}
