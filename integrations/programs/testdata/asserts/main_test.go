package main

import (
	"errors"
	"testing"
	"time"

	"github.com/antithesishq/antithesis-sdk-go/assert"
	"pgregory.net/rapid"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
	"seedbed.example/simtest"
)

// An ordinary test uses up the one failure that the SDK reports.
func TestOrdinary(t *testing.T) { check(false, errors.New("on purpose")) }

func onMachine(argument string, env ...string) simtest.World {
	return func(w *sim.World) scenarios.Setup {
		w.MachineWith("other", main, sim.Command{Args: []string{"correct"}})
		w.MachineWith("store", main, sim.Command{Args: []string{argument}, Env: env})
		w.Go("client", func(p *sim.Process) { p.Sleep(3 * time.Second) })
		return scenarios.Setup{Faults: "calm"}
	}
}

func inClient(f func(p *sim.Process)) simtest.World {
	return func(w *sim.World) scenarios.Setup {
		w.Go("client", f)
		return scenarios.Setup{Faults: "calm"}
	}
}

type node struct{ ok bool }

func (n node) Start(sim.Env)                 { check(n.ok, nil) }
func (node) Receive(sim.NodeID, sim.Message) {}

func inNode(ok bool) simtest.World {
	return func(w *sim.World) scenarios.Setup {
		w.AddNode("store", func() sim.Node { return node{ok} })
		return scenarios.Setup{Faults: "calm"}
	}
}

func withRapid(t *testing.T, world simtest.World, plan ...faults.Entry) {
	simtest.Rapid(t, func(rt *rapid.T, w *sim.World) {
		world(w)
		faults.Inject(w, w.Servers(), plan)
		w.RunFor(5 * time.Second)
	})
}

func sometimes(message string, ok bool) simtest.World {
	return inClient(func(*sim.Process) { assert.Sometimes(ok, message, nil) })
}

var failingSyncs = faults.Entry{For: time.Second, Fault: faults.SyncFailure{Node: 2, Rate: choice.Always}}

func TestMachineFails(t *testing.T) { simtest.Run(t, 5, onMachine("bug")) }
func TestMachineHolds(t *testing.T) { simtest.Run(t, 5, onMachine("correct")) }
func TestTurnedOffHolds(t *testing.T) {
	simtest.Run(t, 5, onMachine("bug", "ANTITHESIS_SDK_LOCAL_OUTPUT="))
}
func TestAfterExcuseFails(t *testing.T)   { withRapid(t, onMachine("bug"), failingSyncs) }
func TestExcusedHolds(t *testing.T)       { withRapid(t, onMachine("correct"), failingSyncs) }
func TestNodeIsUnknown(t *testing.T)      { simtest.Run(t, 5, inNode(false)) }
func TestNodeHolds(t *testing.T)          { simtest.Run(t, 5, inNode(true)) }
func TestRapidNodeIsUnknown(t *testing.T) { withRapid(t, inNode(false)) }
func TestSometimesHolds(t *testing.T)     { simtest.Run(t, 100, sometimes("it is met", true)) }
func TestSometimesIsUnknown(t *testing.T) { simtest.Run(t, 100, sometimes("it is never met", false)) }

func TestClientIsUnknown(t *testing.T) {
	simtest.Run(t, 5, inClient(func(*sim.Process) { check(false, nil) }))
}

func TestPlayIsUnknown(t *testing.T) {
	simtest.Play(t, inNode(false), func(*sim.Script) {})
}

func TestRunFails(t *testing.T) {
	simtest.Run(t, 5, inClient(func(p *sim.Process) { p.Run(func() { check(false, nil) }) }))
}
