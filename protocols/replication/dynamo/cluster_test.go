package dynamo

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/sim"
)

// A cluster has nodes numbered from 1. A message takes 1 ms, and a disk no time. Nodes
// don't exchange anything by themselves, unless a test sets the interval. Violated
// invariants are recorded in the world.
type cluster struct {
	*protocoltest.Cluster
	options Options
	clients map[string]*testClient
}

// A testClient is a client that carries out one operation after another, when a test
// asks it to.
type testClient struct {
	*Client
	next func() // nil if there is none
}

func newCluster(t testing.TB, nodes int, o Options) *cluster {
	c := &cluster{Cluster: protocoltest.NewCluster(sim.NewWorld(sim.Options{Record: true}), nodes), clients: make(map[string]*testClient)}
	t.Cleanup(c.Close)
	o.Nodes = c.Servers
	if o.Exchange == 0 {
		o.Exchange = time.Hour
	}
	o.Invariants = NewInvariants(func(_, property, message string) { c.Violate("invariants", property, "%s", message) })
	c.options = o
	for _, id := range c.Servers {
		c.AddNode(fmt.Sprintf("node %v", id), func() sim.Node { return New(o) })
	}
	return c
}

func (c *cluster) node(id sim.NodeID) *Node { return c.Node(id).(*Node) }

// as returns the client with this name.
func (c *cluster) as(name string) *testClient {
	client := c.clients[name]
	if client == nil {
		client = new(testClient)
		c.clients[name] = client
		c.Go(name, func(p *sim.Process) {
			client.Client = NewClient(p, c.options)
			client.Timeouts.Try, client.Timeouts.Deadline = 100*time.Millisecond, 100*time.Millisecond
			for ; ; p.Sleep(time.Millisecond) {
				if client.next != nil {
					client.next()
					client.next = nil
				}
			}
		})
		c.RunFor(0)
	}
	return client
}

// do carries out an operation of a client with this node as the coordinator. It returns
// the values that the client gets.
func (c *cluster) do(name string, at sim.NodeID, key string, operation func(c *Client) ([]string, error)) (siblings []string, err error) {
	client := c.as(name)
	client.session(key).Prefer(at)
	client.next = func() { siblings, err = operation(client.Client) }
	c.RunWhile(func() bool { return client.next != nil }, c.Now()+time.Second)
	return siblings, err
}

func (c *cluster) get(name string, at sim.NodeID, key string) ([]string, error) {
	return c.do(name, at, key, func(c *Client) ([]string, error) { return c.Get(key) })
}

func (c *cluster) put(name string, at sim.NodeID, key, value string) ([]string, error) {
	return c.do(name, at, key, func(c *Client) ([]string, error) { return c.Put(key, value) })
}

func (c *cluster) delete(name string, at sim.NodeID, key string) ([]string, error) {
	return c.do(name, at, key, func(c *Client) ([]string, error) { return c.Delete(key) })
}
