package host

import (
	"io/fs"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
)

// An API is a server that stands in for an outside HTTP API.
type API interface {
	// Fail makes the times-th request from now on fail, or all if times is 0. How, handled and delay are as in
	// faults.API. It calls hit for each such request, until the function that it returns is called.
	Fail(how string, handled bool, times int, delay time.Duration, hit func()) (end func())
}

// This file has what package scenarios/web needs of a world.

// SetAPI says that a node stands in for an outside API. Each machine gets the files, with which it trusts that one.
func (w *Host) SetAPI(node int, api API, certificates fs.FS) {
	w.actor(engine.NodeID(node)).api = api
	ability.Grant(w.World, engine.NodeID(node), ability.StandIn)
	w.certificates = append(w.certificates, certificates)
}

// API returns the API that a node is, or nil.
func (w *Host) API(node int) API { return w.actor(engine.NodeID(node)).api }

// RunOnce is like [Host.Run] for a function that is no request, so sabotage does not repeat it.
func (w *Host) RunOnce(p *engine.Process, f func()) {
	a := p.Actor()
	repeats := a.Repeats
	a.Repeats = nil
	defer func() { a.Repeats = repeats }()
	w.Run(p, f)
}
