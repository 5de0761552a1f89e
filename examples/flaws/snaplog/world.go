package snaplog

import (
	"fmt"
	"time"

	"github.com/anishathalye/porcupine"

	"seedbed.example/models"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// An Input is an operation of a client.
type Input struct{ Op, Key, Value string }

var keys = []string{"x", "y"}

// Model is the specification of the store.
var Model = models.New("kv with append", porcupine.Model{
	Partition: func(all []porcupine.Operation) (parts [][]porcupine.Operation) {
		for _, key := range keys {
			var part []porcupine.Operation
			for _, op := range all {
				if op.Input.(Input).Key == key {
					part = append(part, op)
				}
			}
			parts = append(parts, part)
		}
		return parts
	},
	Init: func() any { return "" },
	Step: func(state, input, output any) (bool, any) {
		switch in := input.(Input); in.Op {
		case "Put":
			return true, in.Value
		case "Append":
			return true, state.(string) + in.Value
		}
		return output == history.Unknown || output == state, state
	},
})

// A Clerk repeats each request until a leader answers it.
type Clerk struct {
	Servers         []sim.NodeID
	ID, seq, leader int
}

// Do makes an operation, and returns its answer.
func (k *Clerk) Do(p *sim.Process, in Input) string {
	k.seq++
	op := p.Invoke(in)
	for ; ; k.leader = (k.leader + 1) % len(k.Servers) {
		answer, err := p.Call(k.Servers[k.leader], &Command{k.ID, k.seq, in.Op, in.Key, in.Value}, 100*time.Millisecond)
		if reply, _ := answer.(*Reply); err == nil && !reply.WrongLeader {
			op.OK(reply.Value)
			return reply.Value
		}
		p.Sleep(20 * time.Millisecond)
	}
}

// AddServers adds three servers, which must apply the same entries.
func AddServers(w *sim.World, flaws Flaws) {
	log := scenarios.NewReplicas(w, "the log")
	for _, name := range []string{"a", "b", "c"} {
		w.AddNode(name, func() sim.Node {
			return &Server{Peers: w.Servers(), Flaws: flaws, OnApply: func(e Entry) {
				log.Applied(name, e.Index, fmt.Sprint("term ", e.Term, " ", e.Command))
			}}
		})
	}
}

// World has three servers, and clients that check linearizability.
func World(w *sim.World, flaws Flaws) scenarios.Setup {
	AddServers(w, flaws)
	return scenarios.Setup{
		Workload: scenarios.Workload{Client: func(c *scenarios.Client) {
			clerk := Clerk{Servers: w.Servers(), ID: c.Number}
			c.Each(func(i int) {
				in := Input{Op: []string{"Get", "Put", "Append"}[c.Rand("op").N(3)], Key: keys[c.Rand("key").N(2)]}
				if in.Op != "Get" {
					in.Value = fmt.Sprintf("(%d.%d)", c.Number, i)
				}
				clerk.Do(c.Process, in)
			})
			c.AwaitHeal()
			for _, key := range keys {
				clerk.Do(c.Process, Input{Op: "Get", Key: key})
			}
		}},
		Check:   scenarios.Linearizable(w, Model),
		Without: []string{"bitrot", "unreadable", "misdirect"}, // the store cannot repair synced data

		// Without pre-votes, a server that can send but not hear deposes each new leader.
		RestDown: true,
	}
}
