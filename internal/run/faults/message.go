package faults

import (
	"fmt"
	"strings"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Mute drops all messages of some types that a node sends.
type Mute struct {
	Node  sim.NodeID `json:"node" doc:"the sender"`
	Kinds []string   `json:"kinds" doc:"message types that are lost"`
}

func (Mute) row() row {
	return row{
		id:        faultkind.Mute,
		family:    Links,
		summary:   "some message types of one node are lost",
		standsFor: "firewall rule, path that drops large packets",
		effects:   []faultkind.ID{faultkind.Loss},
		generator: generator{max: 2, make: func(d *draw) Fault {
			if len(d.shape.Kinds) == 0 {
				return nil
			}
			return Mute{d.node(), []string{d.messageKind()}}
		}},
		worst: func(node sim.NodeID, s Shape) Fault { return Mute{Node: node, Kinds: s.Kinds} },
	}
}

// Loss drops messages.
type Loss struct {
	Rate  choice.Rate `json:"rate" doc:"share of messages"`
	Kinds []string    `json:"kinds,omitempty" doc:"only these message types"`
}

func (Loss) row() row {
	return row{
		id:        faultkind.Loss,
		family:    Links,
		summary:   "message loss",
		standsFor: "congested or noisy link",
		generator: generator{max: 2, make: func(d *draw) Fault {
			rate, kinds := d.messages(20 * choice.Percent)
			return Loss{rate, kinds}
		}},
		aim: &aim{
			verb:   "drop",
			before: letters,
			fault:  func(Place) Fault { return Loss{Rate: choice.Always} },
		},
		worst: func(sim.NodeID, Shape) Fault { return Loss{Rate: choice.Always} },
	}
}

// Duplicate delivers messages twice.
type Duplicate struct {
	Rate  choice.Rate `json:"rate" doc:"share of messages"`
	Kinds []string    `json:"kinds,omitempty" doc:"only these message types"`
}

func (Duplicate) row() row {
	return row{
		id:        faultkind.Duplicate,
		family:    Links,
		summary:   "duplicate messages",
		standsFor: "retransmission of a message that was only delayed",
		generator: generator{max: 2, make: func(d *draw) Fault {
			rate, kinds := d.messages(30 * choice.Percent)
			return Duplicate{rate, kinds}
		}},
		aim: &aim{
			verb:   "duplicate",
			before: letters,
			fault:  func(Place) Fault { return Duplicate{Rate: choice.Always} },
		},
		worst: func(sim.NodeID, Shape) Fault { return Duplicate{Rate: choice.Always} },
	}
}

// Corrupt corrupts the bytes of messages. A checksum detects this, and the
// message is dropped, unless its type is [sim.Corruptible].
type Corrupt struct {
	Rate  choice.Rate `json:"rate" doc:"share of messages"`
	Kinds []string    `json:"kinds,omitempty" doc:"only these message types"`
}

func (Corrupt) row() row {
	return row{
		id:        faultkind.Corrupt,
		family:    Links,
		summary:   "corrupt messages; checksums drop them unless the protocol has none",
		standsFor: "bad cable, faulty network card",
		effects:   []faultkind.ID{faultkind.Loss},
		generator: generator{max: 1, make: func(d *draw) Fault {
			rate, kinds := d.messages(10 * choice.Percent)
			return Corrupt{rate, kinds}
		}},
		worst: func(sim.NodeID, Shape) Fault { return Corrupt{Rate: choice.Always} },
	}
}

// Reorder holds messages back until later ones have overtaken them.
type Reorder struct {
	Rate  choice.Rate `json:"rate" doc:"share of messages"`
	Kinds []string    `json:"kinds,omitempty" doc:"only these message types"`
}

func (Reorder) row() row {
	return row{
		id:        faultkind.Reorder,
		family:    Links,
		summary:   "message reordering",
		standsFor: "paths of different length",
		effects:   []faultkind.ID{faultkind.Delay},
		generator: generator{max: 2, make: func(d *draw) Fault {
			rate, kinds := d.messages(40 * choice.Percent)
			return Reorder{rate, kinds}
		}},
		worst: func(sim.NodeID, Shape) Fault { return Reorder{Rate: choice.Always} },
	}
}

// Delay delays messages by a random time of up to By.
type Delay struct {
	Rate  choice.Rate `json:"rate" doc:"share of messages"`
	By    Duration    `json:"by" doc:"maximum delay" range:"1ns..1h"`
	Kinds []string    `json:"kinds,omitempty" doc:"only these message types"`
}

func (Delay) row() row {
	return row{
		id:        faultkind.Delay,
		family:    Links,
		summary:   "latency spikes",
		standsFor: "queue that fills and drains",
		generator: generator{max: 2, make: func(d *draw) Fault {
			rate, kinds := d.messages(20 * choice.Percent)
			return Delay{rate, Duration(d.between(10*time.Millisecond, time.Second)), kinds}
		}},
		aim: &aim{
			verb:   "delay",
			before: letters,
			fault:  func(Place) Fault { return Delay{Rate: choice.Always, By: Duration(time.Second)} },
		},
		worst: func(sim.NodeID, Shape) Fault { return Delay{Rate: choice.Always, By: hour} },
	}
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

func (f Mute) selection() (kinds []string, from []int)      { return f.Kinds, []int{int(f.Node)} }
func (f Loss) selection() (kinds []string, from []int)      { return f.Kinds, nil }
func (f Duplicate) selection() (kinds []string, from []int) { return f.Kinds, nil }
func (f Corrupt) selection() (kinds []string, from []int)   { return f.Kinds, nil }
func (f Reorder) selection() (kinds []string, from []int)   { return f.Kinds, nil }
func (f Delay) selection() (kinds []string, from []int)     { return f.Kinds, nil }

func (f Delay) within(s Shape) Fault {
	if s.MaxDelay > 0 {
		f.By = min(f.By, Duration(s.MaxDelay))
	}
	return f
}
