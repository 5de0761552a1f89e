package faults

import (
	"fmt"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/connections"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/sim"
)

// ClientDeath ends a client of a workload in the middle of an operation, just after it has sent a message. Its connections are
// closed, and the end of the faults does not bring it back. The other clients must finish their operations without it, so
// whatever it holds on a server has to expire.
//
// Only then does its function go on, as after a long pause. So a barrier of the test is still passed, and a check finds
// everything that the client had yet to note.
type ClientDeath struct {
	Client    string `json:"client" doc:"the name of the client, such as \"client 1\""`
	Operation int    `json:"operation" doc:"the operation from whose beginning its messages are counted" range:"1..1000000000"`
	Message   int    `json:"message" doc:"which of those is its last one" range:"1..1000000000"`
	Lost      bool   `json:"lost,omitempty" doc:"whether that message is lost"`
}

func (ClientDeath) row() row {
	return row{
		id:        faultkind.ClientDeath,
		family:    Machines,
		summary:   "a client dies in an operation, and the others must finish without it",
		standsFor: "application that is killed, laptop that is closed",
		drawnBy:   "the runner",
		ofSearch:  true,
		notesHits: true,
		effects:   []faultkind.ID{faultkind.ClientPause, faultkind.Pause, faultkind.Delay},
	}
}

func (f ClientDeath) String() string {
	text := fmt.Sprintf("let %s die after the %s message of its %s operation", f.Client, prose.Ordinal(f.Message), prose.Ordinal(f.Operation))
	if f.Lost {
		text += ", which is lost"
	}
	return text
}

func (ClientDeath) longestDelay(time.Duration) time.Duration { return sim.MaxTime }

// deaths is what the injector keeps for [ClientDeath]. At most one client is dead at a time.
type deaths struct {
	workload Workload // nil without one
	dead     Death    // its Client is 0 if none is dead
	revive   func()
}

// A Death says which client is dead, and in which operation it has died.
type Death struct {
	Client    sim.NodeID
	Operation int
}

// A Workload is what faults need to know of the clients of a run.
type Workload interface {
	// Operation returns the number of the operation that a client is carrying out, or 0.
	Operation(client sim.NodeID) int

	// OthersAtWork reports whether any other client has operations left.
	OthersAtWork(client sim.NodeID) bool
}

// UseWorkload must be called before a [ClientDeath] can strike.
func (in *Injector) UseWorkload(l Workload) { in.workload = l }

func (f ClientDeath) inject(in *Injector) func() {
	hit := in.awaitHit()
	return each(in.clientNamed(f.Client), func(client sim.NodeID) (heal func()) {
		w, left := in.world, f.Message
		open := connections.Track(w, client)
		cancel := w.Intercept(engine.Sent, engine.InterceptorFunc(func(e engine.Event) bool {
			if e.Actor.ID() != client || in.workload == nil || watch.IsForKernel(e.Packet.Message) {
				return false
			}
			operation := in.workload.Operation(client)
			if operation < f.Operation {
				return false
			}
			left--
			if left == 0 {
				w.At(soon(e.Actor.LocalNow()), func() { f.strike(in, Death{client, operation}, open, hit) })
			}
			return false
		}))
		return func() {
			cancel()
			open.Stop()
		}
	})
}

// strike lets the client die, unless there is nobody left who could miss it.
func (f ClientDeath) strike(in *Injector, death Death, open *connections.Tracker, hit func()) {
	w, client := in.world, death.Client
	if in.healed || in.dead.Client != 0 || !in.workload.OthersAtWork(client) {
		return
	}
	hit()
	w.NoteEffect(int(client), faultkind.ClientDeath, "dies")
	resume, reconnect := Pause{client}.inject(in), func() {}
	if f.Lost {
		reconnect = in.cutClient(client, in.nodes)
	}
	in.dead = death
	in.revive = func() {
		reconnect()
		resume()
	}

	// The kernel of the client closes its connections behind the last message, which must have time to arrive.
	w.At(w.Now()+roundTrips, open.ResetAll)
}

// DeadClient returns the zero value if no client is dead now.
func (in *Injector) DeadClient() Death { return in.dead }

// ReviveIfAlone lets the function of a dead client go on, if no other client has operations left. It reports whether it has
// done so.
func (in *Injector) ReviveIfAlone() bool {
	if in.dead.Client == 0 || in.workload.OthersAtWork(in.dead.Client) {
		return false
	}
	in.dead = Death{}
	in.world.At(in.world.Now(), in.revive) // the caller is another client
	return true
}
