// Package narrate lets the bundled protocols tell reports more than they could read from the fields of a node. Outside of a
// recorded simulation it does nothing.
package narrate

import (
	"fmt"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/sim"
)

// An Env is a [sim.Env] or a *[sim.Process].
type Env interface {
	Log(format string, args ...any)
}

// actorOf returns nil if env is no part of a simulation.
func actorOf(env Env) *engine.Actor {
	switch env := env.(type) {
	case *sim.Process:
		return (*engine.Process)(env).Actor()
	case interface{ Self() *engine.Actor }:
		return env.Self()
	}
	return nil
}

// recorderOf returns nil unless env is part of a recorded run.
func recorderOf(env Env) *record.Recorder {
	a := actorOf(env)
	if a == nil || a.World().Trace() == nil {
		return nil
	}
	return record.Of(a.World())
}

// DiscardsLog reports whether nobody can read what is logged to env. The arguments of Log are allocated before it can
// discard them, so the bundled protocols leave out their frequent calls then.
func DiscardsLog(env Env) bool {
	a := actorOf(env)
	return a != nil && a.World().Trace() == nil
}

// Attach makes draw describe a server after each of its handlers, until it goes down. Draw must not change the server.
func Attach(env Env, draw func(*sketch.Sketch)) {
	if r := recorderOf(env); r != nil {
		r.Draw(actorOf(env), draw)
	}
}

// Name returns what the scenario calls a server or a client, such as "broker". Outside of a recorded run it returns
// a text such as "node 1".
func Name[ID ~uint64](env Env, node ID) string {
	r := recorderOf(env)
	if r == nil {
		return fmt.Sprintf("node %v", node)
	}
	return r.Sketches.Name(uint64(node))
}

// NamesOf is [Name] for several servers.
func NamesOf[ID ~uint64](env Env, nodes []ID) []string {
	names := make([]string, len(nodes))
	for i, node := range nodes {
		names[i] = Name(env, node)
	}
	return names
}

// CaptionWith makes caption describe the messages of a recorded run. It is for texts that a String method can't give,
// because they name a server or decode what another package carries. A run has one caption, the last that was set.
func CaptionWith(env Env, caption sketch.Caption) {
	r := recorderOf(env)
	if r != nil {
		r.Sketches.SetCaption(caption)
	}
}
