package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim/choice"
)

// ClientCrash crashes a client that has not finished. The outcome of its open operation is unknown, and its disk loses what
// it has not synced. When the fault ends, its function starts again, and a workload goes on with the next operation. Plans
// have it only if [Shape.With] requests it.
type ClientCrash struct {
	Client string `json:"client" doc:"the name of the client, such as \"client 1\""`
}

func (ClientCrash) row() row {
	return row{
		id:        faultkind.ClientCrash,
		family:    Machines,
		summary:   "a client crashes, and its function starts again with its disk when the fault ends",
		standsFor: "deployment of the application, phone that runs out of power",
		onRequest: true,
		generator: generator{needs: hasClients, make: (*draw).clientCrash, series: (*draw).clientCrashes},
	}
}

func (f ClientCrash) String() string { return "crash " + f.Client }

func (f ClientCrash) inject(in *Injector) func() {
	return each(slices.DeleteFunc(in.clientNamed(f.Client), in.world.Finished), in.down)
}

func (d *draw) clientCrash() Fault { return ClientCrash{among(d, d.shape.Clients...)} }

// clientCrashes draws a few crashes at random times. Those mostly meet an idle client, so most plans also aim at operations.
func (d *draw) clientCrashes() (plan Plan) {
	for range d.N(3) {
		plan = append(plan, Entry{At: d.between(0, d.shape.Span*9/10), For: d.moment(), Fault: d.clientCrash()})
	}
	if d.allowed.permits(faultkind.React) && d.N(4) > 0 {
		f := d.reactToAll(ThenClientCrash, OnAll)
		f.Clients, f.Rate, f.Lasts = d.shape.Clients, 5*choice.Percent<<d.N(4), d.partOfSpan(16<<(2*d.N(3)))
		plan = append(plan, Entry{Fault: f})
	}
	return plan
}

// crashInOperations is the reaction "clientcrash".
func (r *rule) crashInOperations() (heal func()) {
	w := r.in.world
	draws := make(map[string]*choice.Stream)
	for _, name := range r.Clients {
		draws[name] = r.newDraw(": " + name)
	}
	return w.Intercept(engine.Invoked, engine.InterceptorFunc(func(e engine.Event) bool {
		draw := draws[e.Actor.Name]
		if draw == nil {
			return false
		}
		o := r.occasionBy(draw)
		if o == nil {
			return false
		}
		// The delays range from a part of the client's own sync to a few round trips.
		const steps = 64
		longest := 4 * roundTrips >> o.dice.roll(6)
		delay := longest / steps * time.Duration(o.dice.roll(steps))
		r.strikeAt(Entry{soon(e.Actor.LocalNow() + delay), o.length(), ClientCrash{e.Actor.Name}})
		return false
	}))
}
