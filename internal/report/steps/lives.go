package steps

import (
	"strconv"
	"time"

	"seedbed.example/internal/engine"
	"seedbed.example/internal/host"
	"seedbed.example/sim"
)

// A Life is the time from a start of a server to its end.
type Life struct {
	Node         sim.NodeID
	Began, Ended time.Duration
	Restart      bool   // it is not the first
	Version      string // if it has a new one
	Output       []*sim.TraceEvent
	Exit         string // why it has ended by itself, or ""
}

// Lives returns those of the servers of a recorded run up to a time, in the order in which they began.
func Lives(w *engine.World, until time.Duration) (lives []*Life) {
	latest, versions := make(map[sim.NodeID]*Life), make(map[sim.NodeID]string)
	events := w.Trace().Events
	for i := range events {
		e := &events[i]
		life := latest[e.Node]
		switch {
		case e.At > until:
		case e.Kind == sim.BootEvent && w.Client(e.Node) == 0:
			latest[e.Node] = &Life{Node: e.Node, Began: e.At, Ended: until, Restart: life != nil, Version: versions[e.Node]}
			lives = append(lives, latest[e.Node])
			delete(versions, e.Node)
		case life == nil:
		case e.Kind == sim.FaultEvent:
			version, ok := host.Of(w).NewVersion(e.ID)
			if ok {
				versions[e.Node] = strconv.Itoa(version)
			}
		case e.Kind == sim.NoteEvent && e.Name != host.SQL && e.Detail != host.ProgramEnded:
			life.Output = append(life.Output, e)
		case e.Kind == sim.HaltEvent && e.Name != "kill" && e.Name != "stop":
			life.Ended, life.Exit = e.At, e.Detail
		case e.Kind == sim.HaltEvent || e.Kind == sim.CrashEvent:
			life.Ended = min(life.Ended, e.At)
		}
	}
	return lives
}
