package faults

import (
	"fmt"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
)

// Cue lets a client of a workload send one of its operations at once, if it is waiting for the time of that operation. Like
// [Steady], this is no failure. It adds no operation.
type Cue struct {
	Client    string `json:"client" doc:"the name of the client, such as \"client 1\""`
	Operation int    `json:"operation" doc:"which of its operations it is" range:"1..1000000000"`
	Read      bool   `json:"read,omitempty" doc:"whether that operation of a store is replaced by a read of the key that was changed last"`
}

func (Cue) row() row {
	return row{
		id:        faultkind.Cue,
		family:    Operations,
		summary:   "an idle client sends its next operation at once",
		standsFor: "a request at the worst moment",
		drawnBy:   "a reaction",
		ofSearch:  true,
	}
}

func (f Cue) String() string {
	text := fmt.Sprintf("let %s send its %s operation", f.Client, prose.Ordinal(f.Operation))
	if f.Read {
		text += ", which reads the latest change"
	}
	return text
}

// prepare replaces the operation, whenever that is sent. So a list of steps, which has its own times, has the read too.
func (f Cue) prepare(in *Injector) {
	if f.Read {
		in.cuedReads = append(in.cuedReads, f)
	}
}

func (f Cue) inject(in *Injector) func() {
	for _, client := range in.clientNamed(f.Client) {
		in.world.Cue(client, f.Operation)
	}
	return func() {}
}

// IsCuedRead reports whether a [Cue] has replaced an operation of a client, counted from 1.
func (in *Injector) IsCuedRead(client sim.NodeID, operation int) bool {
	for _, cue := range in.cuedReads {
		if cue.Operation == operation && cue.Client == in.world.Name(client) {
			return true
		}
	}
	return false
}
