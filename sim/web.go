package sim

import (
	"io/fs"
	"time"

	"seedbed.example/internal/base/friend"
	"seedbed.example/sim/history"
)

// This file has what package scenarios/web needs of a world.

// SetAPI says that a node stands in for an outside API. Each machine gets the files, with which it trusts that one.
func (w friendWorld) SetAPI(node int, api friend.API, certificates fs.FS) {
	w.actor(NodeID(node)).api = api
	w.certificates = append(w.certificates, certificates)
}

// API returns the API that a node is, or nil.
func (w friendWorld) API(node int) friend.API { return w.actor(NodeID(node)).api }

// SetStock says that a server is stock software on which the code under test depends, such as Redis.
func (w friendWorld) SetStock(node NodeID) { w.actor(node).stock = true }

// Stock reports whether that is so.
func (w friendWorld) Stock(node NodeID) bool { return w.actor(node).stock }

// LimitDelay returns d, or less if the delays of faults end before that: see [World.EndDelays].
func (w friendWorld) LimitDelay(d time.Duration) time.Duration { return w.untilDelaysEnd(w.now, d, 0) }

type processDoor = friend.Door[friendProcess]

// A friendProcess has the methods of a [Process] that only packages of this module call.
type friendProcess struct{ *Process }

func (friendProcess) For(p *Process) friendProcess { return friendProcess{p} }

// World returns the world of the process.
func (p friendProcess) World() *World { return p.world }

// InsideRun reports whether the caller is a goroutine of the process's machine: see [Process.Run].
func (p friendProcess) InsideRun() bool { return p.program != nil && p.program.busy() }

// RunOnce is like [Process.Run] for a function that is no request, so sabotage does not repeat it.
func (p friendProcess) RunOnce(f func()) {
	sendTwice := p.sendTwice
	p.sendTwice = nil
	defer func() { p.sendTwice = sendTwice }()
	p.Run(f)
}

// End ends an operation with any outcome. The trace shows the output, but the history has it only if the outcome is OK.
func (p friendProcess) End(o Operation, outcome history.Outcome, output any) { o.end(outcome, output) }
