package host

import (
	"io/fs"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
)

// This file has what package scenarios/web needs of a world.

// SetAPI says that a node stands in for an outside API. Each machine gets the files, with which it trusts that one.
func (w *Host) SetAPI(node int, api ability.API, certificates fs.FS) {
	w.actor(engine.NodeID(node)).api = api
	ability.Grant(w.World, engine.NodeID(node), ability.StandIn)
	w.certificates = append(w.certificates, certificates)
}

// RunOnce is like [Host.Run] for a function that is no request, so sabotage does not repeat it.
func (w *Host) RunOnce(p *engine.Process, f func()) {
	a := p.Actor()
	repeats := a.Repeats
	a.Repeats = nil
	defer func() { a.Repeats = repeats }()
	w.Run(p, f)
}
