package sim

import (
	"fmt"

	"seedbed.example/internal/core/engine"
	versioning "seedbed.example/internal/plugin/versions"
)

// A Version is one release of a server's code: see [World.AddVersions].
//
// A message between two versions is encoded by its sender's version, and decoded by the version that its receiver runs when
// it arrives. Faults, reports and invariants see it as it was sent. An error of the codec is a violation.
type Version struct {
	New func() Node // returns a new node of this version, at each start

	// Messages has a value of each type that this version or its clients receive. Without a codec, a message of another version
	// is converted through JSON to the type with the same name. It arrives unchanged if its own type is in the list. A
	// passing test names the fields whose values were dropped because the other type lacks them.
	Messages []Message

	// Encode and Decode are the codec. Set both in all versions, or in none. If Decode returns nil without an error, the
	// receiver ignores the message.
	Encode func(m Message) ([]byte, error)
	Decode func(data []byte) (Message, error)
}

// AddVersions is like [World.AddNode] for a server with several versions, which are numbered from 0. It starts with the
// first. The faults "upgrade" and "rollback" give it the others, and so does [World.SetVersion].
//
// A client, or a server without versions, counts as the newest version that lists the type of its last message, or else as
// the newest of all.
func (w *World) AddVersions(name string, versions ...Version) NodeID {
	if len(versions) == 0 {
		panic(fmt.Sprintf("sim: AddVersions(%q) has no version: want at least one", name))
	}
	var inner []versioning.Version
	for i, v := range versions {
		hasCodec := versions[0].Encode != nil
		if v.New == nil || (v.Encode != nil) != hasCodec || (v.Decode != nil) != hasCodec {
			panic(fmt.Sprintf("sim: AddVersions(%q): version %d lacks a function: want New, and Encode and Decode in all versions or in none",
				name, i))
		}
		inner = append(inner, versioning.Version{
			New: func() engine.Node { return v.New() }, Messages: v.Messages, Encode: v.Encode, Decode: v.Decode,
		})
	}
	id := w.AddNode(name, versions[0].New)
	versioning.AddNodes(w.engine(), id, inner)
	return id
}
