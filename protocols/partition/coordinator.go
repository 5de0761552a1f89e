package partition

import (
	"fmt"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/internal/stable"
	"seedbed.example/protocols/rpc"
	"seedbed.example/sim"
)

// A Coordinator keeps the map of shards, and moves shards from one server to another, one
// at a time. Clients don't need it: they learn of changes from the servers.
type Coordinator struct {
	options Options
	env     sim.Env
	request *rpc.Request
	wanted  Shards // where the shards should be

	// What is on disk.
	resize Resize // the last one
	known  *Map
	move   Move // the last one; number 0 if it is complete
}

// NewCoordinator returns a coordinator.
func NewCoordinator(o Options) *Coordinator { return &Coordinator{options: o.withDefaults()} }

// Start implements [sim.Node].
func (c *Coordinator) Start(env sim.Env) {
	narrate.Attach(env, c.sketch)
	c.env, c.request = env, rpc.NewRequest(env, c.options.waits(env), nil)
	c.known, c.resize.Servers = c.options.first(), c.options.Servers[:c.options.First]
	stable.Load(env, "map", func(r *encoding.Reader) {
		c.known, c.move, c.resize = readMap(r), readMove(r), Resize{r.Uvarint(), encoding.ReadList[sim.NodeID](r)}
	})
	c.plan()
	if c.move.Number > 0 {
		c.give()
	}
}

func (c *Coordinator) save() {
	data := encoding.AppendUvarint(appendMove(appendMap(nil, c.known), c.move), c.resize.Number)
	data = encoding.AppendList(data, c.resize.Servers)
	stable.Save(c.env, "map", data)
}

// Receive implements [sim.Node].
func (c *Coordinator) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *Resize:
		if m.Number > c.resize.Number {
			c.noteResize(m)
			c.resize = *m
			c.save()
			c.plan()
		}
		c.env.Send(from, &Resized{})
	case *Split:
		if shards := c.known.Shards.split(m.At); len(shards) > len(c.known.Shards) {
			c.env.Log("splits %v at %s", c.known.Shards.span(m.At), m.At)
			c.known = &Map{c.known.Version + 1, shards}
			c.save()
			c.plan()
		}
		c.env.Send(from, &Changed{c.known})
	case *Given:
		if m.Move == c.move.Number {
			c.request.Answered()
			c.move = Move{}
			c.next()
		}
	}
}

// plan decides where the shards should be, and begins to move them.
func (c *Coordinator) plan() {
	c.wanted = c.options.Assignment.assign(c.resize.Servers, c.known.Shards)
	if c.move.Number == 0 {
		c.next()
	}
}

// next moves the first shard that is not where it should be.
func (c *Coordinator) next() {
	span, ok := c.known.Shards.find(c.wanted, func(now, wanted sim.NodeID) bool { return now != wanted })
	if !ok {
		c.known = &Map{c.known.Version, c.wanted} // the same owners, without boundaries that are no longer needed
		return
	}
	c.move = Move{c.known.Version + 1, span, c.known.Shards.Owner(span.Begin), c.wanted.Owner(span.Begin)}
	c.known = &Map{c.move.Number, c.known.Shards.give(span, c.move.To)}
	c.save()
	c.env.Point(mapChanged)
	c.give()
}

// give asks the old owner to move the shard, until it has done so.
func (c *Coordinator) give() { c.request.Ask(c.move.From, &Give{c.move, c.known}, sim.MaxTime) }

// Settled reports whether all shards are where they should be.
func (c *Coordinator) Settled() bool { return c.move.Number == 0 }

// Map returns the current map.
func (c *Coordinator) Map() *Map { return c.known }

// State implements [sim.Stated].
func (c *Coordinator) State() sim.State {
	own := uint64(1 << 16)
	if c.Settled() {
		own |= 1
	}
	return sim.State{Own: own, Compared: [...]uint64{c.known.Version, 0, 0}}
}

// Status returns a one-line summary of the coordinator's state.
func (c *Coordinator) Status() string {
	if c.Settled() {
		return fmt.Sprintf("map %d for nodes %v, all shards are in place", c.known.Version, c.resize.Servers)
	}
	return fmt.Sprintf("map %d for nodes %v, %v", c.known.Version, c.resize.Servers, c.move)
}
