package statemachine

import (
	"flag"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"seedbed.example/sim"
	"seedbed.example/sim/faults"
	"seedbed.example/simtest"
)

var bug = flag.Bool("bug", false, "let servers answer reads from their own copy")

var keys = []string{"x", "y"}

// A cluster is the state of the machine: the simulated servers, and the model of what they should store.
type cluster struct {
	world   *sim.World
	servers []sim.NodeID
	model   map[string]string

	// The store promises answers while a majority is healthy, so only one server has a fault at a time.
	faulty   sim.NodeID
	injector *faults.Injector
}

func TestStore(t *testing.T) {
	simtest.Rapid(t, func(rt *rapid.T, w *sim.World) {
		c := &cluster{world: w, model: map[string]string{"x": "", "y": ""}}
		for _, name := range []string{"a", "b", "c"} {
			newServer := func() sim.Node { return &Server{Servers: c.servers, ReadLocally: *bug} }
			c.servers = append(c.servers, w.AddNode(name, newServer))
		}
		w.RunFor(time.Millisecond)
		rt.Repeat(map[string]func(*rapid.T){
			"put":       c.put,
			"read":      c.read,
			"crash":     c.crash,
			"partition": c.partition,
			"heal":      c.heal,
		})
	})
}

func (c *cluster) put(rt *rapid.T) {
	server := c.healthyServer(rt)
	key := rapid.SampledFrom(keys).Draw(rt, "key")
	value := rapid.SampledFrom([]string{"1", "2", "3"}).Draw(rt, "value")
	c.call(rt, server, Put{key, value})
	c.model[key] = value
}

func (c *cluster) read(rt *rapid.T) {
	server := c.healthyServer(rt)
	got := make(map[string]string)
	for _, key := range keys {
		got[key] = c.call(rt, server, Get{key}).Value
	}
	c.world.Examined("reads of all keys were compared with the model", 1)
	if diff := cmp.Diff(c.model, got); diff != "" {
		rt.Fatalf("server %s differs from the model (-model +server):\n%s", c.world.Name(server), diff)
	}
}

func (c *cluster) crash(rt *rapid.T) {
	c.inject(rt, func(server sim.NodeID) faults.Fault { return faults.Crash{Nodes: []sim.NodeID{server}} })
}

func (c *cluster) partition(rt *rapid.T) {
	c.inject(rt, func(server sim.NodeID) faults.Fault { return faults.Isolate{Node: server} })
}

// inject gives one server a fault that lasts until the action heal.
func (c *cluster) inject(rt *rapid.T, fault func(sim.NodeID) faults.Fault) {
	if c.injector != nil {
		rt.Skip("a server has a fault already")
	}
	c.faulty = c.healthyServer(rt)
	c.injector = faults.Inject(c.world, c.servers, faults.Plan{{At: c.world.Now(), Fault: fault(c.faulty)}})
	c.world.RunFor(10 * time.Millisecond)
}

func (c *cluster) heal(rt *rapid.T) {
	if c.injector == nil {
		rt.Skip("no server has a fault")
	}
	c.injector.Heal(c.servers)
	c.faulty, c.injector = 0, nil
	c.world.RunFor(10 * time.Millisecond)
}

func (c *cluster) healthyServer(rt *rapid.T) sim.NodeID {
	healthy := slices.DeleteFunc(slices.Clone(c.servers), func(id sim.NodeID) bool { return id == c.faulty })
	return rapid.SampledFrom(healthy).Draw(rt, "server")
}

// call lets a new client send one request, and runs the world until it has the answer.
func (c *cluster) call(rt *rapid.T, server sim.NodeID, request sim.Message) Answer {
	var answer sim.Message
	var err error
	name := fmt.Sprint("client ", len(c.world.Clients())+1)
	client := c.world.Go(name, func(p *sim.Process) { answer, err = p.Call(server, request, time.Second) })
	c.world.RunWhile(func() bool { return !c.world.Finished(client) }, sim.MaxTime)
	if err != nil || answer == nil {
		rt.Fatalf("%+v has no answer from server %s: %v", request, c.world.Name(server), err)
	}
	return answer.(Answer)
}
