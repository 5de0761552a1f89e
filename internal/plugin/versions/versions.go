// Package versions knows which version of its code each server starts next. For nodes it also has the versions themselves,
// and converts the messages between them. A passing test says how far its runs have mixed the versions.
package versions

import (
	"fmt"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/record"
)

// Version is sim.Version, which has its documentation.
type Version struct {
	New      func() engine.Node
	Messages []engine.Message
	Encode   func(engine.Message) ([]byte, error)
	Decode   func([]byte) (engine.Message, error)
}

// A server has the versions of one server or client.
type server struct {
	count int       // 0 if it can't be upgraded
	next  int       // the version of its next start, which is less than count unless both are 0
	nodes []Version // nil unless it is a node with versions

	started bool
	running int // the version of its last start

	// age is for a sender without versions: by how many its last message was behind the newest version of the receiver.
	age int
}

// A table has the versions in a world in which some server has any.
type table struct {
	*engine.World
	servers []*server // by ID, from 1

	changed bool              // a server has started with another version than before
	mixed   bool              // two servers have been up with different versions
	dropped map[string]uint64 // the numbers of messages, by the fields that their conversion has dropped
	fields  fieldCache
}

func tableOf(w *engine.World) *table {
	t := engine.Attached[table](w)
	if t == nil {
		t = &table{World: w, dropped: make(map[string]uint64), fields: make(fieldCache)}
		w.Attach(t)
		w.Observe(engine.Booted, engine.ObserverFunc(t.noteStart))
	}
	return t
}

func (t *table) server(id engine.NodeID) *server {
	id = t.Actor(id).ID() // which panics if there is no such actor
	for len(t.servers) < int(id) {
		t.servers = append(t.servers, new(server))
	}
	return t.servers[id-1]
}

// lookUp returns what is known of a server. It changes nothing, so any goroutine may ask about a closed world.
func lookUp(w *engine.World, id engine.NodeID) server {
	id = w.Actor(id).ID()
	t := engine.Attached[table](w)
	if t == nil || int(id) > len(t.servers) {
		return server{}
	}
	return *t.servers[id-1]
}

// Declare says that a server has a number of versions. Whoever starts its code asks [Next] for the right one.
func Declare(w *engine.World, id engine.NodeID, count int) { tableOf(w).server(id).count = count }

// AddNodes gives versions to a server that has just been added as a node.
func AddNodes(w *engine.World, id engine.NodeID, versions []Version) {
	t, a := tableOf(w), w.Actor(id)
	s := t.server(id)
	s.nodes, s.count = versions, len(versions)
	a.NewNode = func() engine.Node {
		a.Version = s.next
		record.Of(w).Facts.Add(w.Cause(), newVersion(s.next))
		return NewNode(w, id, s.next)
	}
	w.TranslateWith(t.translate)
}

// Count returns the number of versions of a server, or 0 if it can't be upgraded.
func Count(w *engine.World, id engine.NodeID) int { return lookUp(w, id).count }

// OfNode reports whether a server has got its versions from [AddNodes].
func OfNode(w *engine.World, id engine.NodeID) bool { return len(lookUp(w, id).nodes) > 0 }

// Next returns the version that a server would run if it started now.
func Next(w *engine.World, id engine.NodeID) int { return lookUp(w, id).next }

// SetNext chooses which of a server's versions, counted from 0, its next start and all later ones run.
func SetNext(w *engine.World, id engine.NodeID, version int) {
	a, s := w.Actor(id), tableOf(w).server(id)
	if version < 0 || version >= s.count {
		panic(fmt.Sprintf("sim: SetVersion(%v, %d): %s was added with %d versions, which count from 0",
			id, version, a.Name, s.count))
	}
	s.next = version
	w.AddToHash(uint64(w.Now())^engine.HashText("version"), uint64(a.ID())<<48|uint64(version)<<8|3)
	event := w.Record(w.Now(), engine.FaultEvent, w.Cause(), a.ID(), 0, "version", fmt.Sprint("gets version ", version))
	record.Of(w).Facts.Add(event, newVersion(version))
}

// NewNode returns a node of a server, without any effect on the run. The version does not matter if the server has none.
func NewNode(w *engine.World, id engine.NodeID, version int) engine.Node {
	nodes := lookUp(w, id).nodes
	if len(nodes) == 0 {
		return w.Actor(id).NewNode()
	}
	return nodes[version].New()
}

// A newVersion is the fact of the event in which a server gets a version, or in which a node with versions starts.
type newVersion int

// InEvent returns the version that a server has got in an event of a recorded run, or with which a node has started in it.
func InEvent(w *engine.World, event uint64) (version int, ok bool) {
	v, ok := record.Of(w).Facts.ByEvent[event].(newVersion)
	return int(v), ok
}
