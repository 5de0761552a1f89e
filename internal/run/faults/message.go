package faults

import (
	"fmt"
	"strings"
	"time"

	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Mute drops all messages of some types that a node sends.
type Mute struct {
	Node  sim.NodeID `json:"node" doc:"the sender"`
	Kinds []string   `json:"kinds" doc:"message types that are lost"`
}

// Loss drops messages.
type Loss struct {
	Rate  choice.Rate `json:"rate" doc:"share of messages"`
	Kinds []string    `json:"kinds,omitempty" doc:"only these message types"`
}

// Duplicate delivers messages twice.
type Duplicate struct {
	Rate  choice.Rate `json:"rate" doc:"share of messages"`
	Kinds []string    `json:"kinds,omitempty" doc:"only these message types"`
}

// Corrupt corrupts the bytes of messages. A checksum detects this, and the
// message is dropped, unless its type is [sim.Corruptible].
type Corrupt struct {
	Rate  choice.Rate `json:"rate" doc:"share of messages"`
	Kinds []string    `json:"kinds,omitempty" doc:"only these message types"`
}

// Reorder holds messages back until later ones have overtaken them.
type Reorder struct {
	Rate  choice.Rate `json:"rate" doc:"share of messages"`
	Kinds []string    `json:"kinds,omitempty" doc:"only these message types"`
}

// Delay delays messages by a random time of up to By.
type Delay struct {
	Rate  choice.Rate `json:"rate" doc:"share of messages"`
	By    Duration    `json:"by" doc:"maximum delay" range:"1ns..1h"`
	Kinds []string    `json:"kinds,omitempty" doc:"only these message types"`
}

func (f Mute) String() string { return fmt.Sprintf("drop %s from node %v", messages(f.Kinds), f.Node) }
func (f Loss) String() string { return fmt.Sprintf("drop %v of %s", f.Rate, messages(f.Kinds)) }
func (f Duplicate) String() string {
	return fmt.Sprintf("duplicate %v of %s", f.Rate, messages(f.Kinds))
}
func (f Corrupt) String() string { return fmt.Sprintf("corrupt %v of %s", f.Rate, messages(f.Kinds)) }
func (f Reorder) String() string { return fmt.Sprintf("reorder %v of %s", f.Rate, messages(f.Kinds)) }
func (f Delay) String() string {
	return fmt.Sprintf("delay %v of %s by up to %v", f.Rate, messages(f.Kinds), f.By)
}

func messages(kinds []string) string {
	if len(kinds) == 0 {
		return "messages"
	}
	return strings.Join(kinds, " and ") + " messages"
}

func (f Mute) inject(in *Injector) func() {
	return in.impose(network.Condition{From: endpoints([]sim.NodeID{f.Node}), Kinds: f.Kinds, Loss: choice.Always})
}
func (f Loss) inject(in *Injector) func() {
	return in.impose(network.Condition{Loss: f.Rate, Kinds: f.Kinds})
}
func (f Duplicate) inject(in *Injector) func() {
	return in.impose(network.Condition{Duplicate: f.Rate, Kinds: f.Kinds})
}
func (f Corrupt) inject(in *Injector) func() {
	return in.impose(network.Condition{Corrupt: f.Rate, Kinds: f.Kinds})
}
func (f Reorder) inject(in *Injector) func() {
	return in.impose(network.Condition{Reorder: f.Rate, Kinds: f.Kinds})
}
func (f Delay) inject(in *Injector) func() {
	return in.impose(network.Condition{Delay: f.Rate, DelayBy: time.Duration(f.By), Kinds: f.Kinds})
}
