package explain

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// brief returns a step as a short sentence: what its server says that it does, and what faults did to it. That is enough
// for the bundled protocols, whose notes are written for it. For other servers it returns "".
func (n *nodeRun) brief(s *steps.Step) string {
	if !s.Drawn || s.Trigger == steps.OnCrash {
		return ""
	}
	said := notesOf(s)
	text := n.name(s.Node) + " " + strings.Join(said, "; ")
	if len(said) == 0 {
		text = n.outline(s)
	}
	for _, mishap := range n.mishaps(s) {
		text += "; " + mishap
	}
	return text
}

// isRoutine reports whether a step only keeps a bundled protocol going: its node decides nothing, and no fault hits it.
func (n *nodeRun) isRoutine(s *steps.Step) bool {
	if len(notesOf(s)) > 0 || len(n.mishaps(s)) > 0 || s.Trigger == steps.OnCrash || s.Trigger == steps.OnRestart {
		return false
	}
	drawn := n.recording.Drawn
	if n.result.World.Client(s.Node) > 0 && s.Trigger == steps.OnDelivery {
		return drawn[int(s.Event.Peer.Node())] && !s.Has(sim.InvokeEvent) && !s.Has(sim.ReturnEvent)
	}
	return drawn[int(s.Node.Node())]
}

// notesOf returns what the server has logged in a step, with the roles that it has taken.
func notesOf(s *steps.Step) (said []string) {
	for _, e := range s.Events(sim.NoteEvent, sim.RoleEvent) {
		if e.Detail != "" {
			said = append(said, e.Detail)
		}
	}
	return said
}

// outline describes a step by the types of its messages. If one of those that it sends is lost, only that one matters,
// and [nodeRun.mishaps] names it.
func (n *nodeRun) outline(s *steps.Step) string {
	var acts []string
	switch s.Trigger {
	case steps.OnDelivery:
		acts = append(acts, fmt.Sprintf("receives %s from %s", s.Event.Name, n.name(s.Event.Peer)))
	case steps.OnRestart:
		acts = append(acts, "restarts")
	case steps.OnStart:
		acts = append(acts, "starts")
	case steps.OnTimer:
		if slices.ContainsFunc(s.Events(sim.SendEvent), n.isNeededLoss) {
			acts = append(acts, "acts on a timer")
		}
	}
	if len(acts) == 0 || !slices.ContainsFunc(s.Events(sim.SendEvent), n.isNeededLoss) {
		for _, sent := range n.sendings(s, func(*sim.TraceEvent) bool { return true }) {
			acts = append(acts, "sends "+sent)
		}
	}
	if len(acts) == 0 {
		return n.content(s)
	}
	return n.name(s.Node) + " " + sketch.And(acts)
}

// mishaps says what faults have done to a step and to its messages.
func (n *nodeRun) mishaps(s *steps.Step) (all []string) {
	if s.Duplicate {
		all = append(all, fmt.Sprintf("the %s was a duplicate", s.Event.Name))
	}
	if s.Trigger == steps.OnDelivery && n.delay(s) >= unusualDelay && n.matters(n.event(s.Event.Cause)) {
		all = append(all, fmt.Sprintf("the %s came %v late", s.Event.Name, n.delay(s)))
	}
	for _, lost := range n.sendings(s, n.isNeededLoss) {
		all = append(all, "its "+lost+" is lost")
	}
	if s.Interrupted {
		all = append(all, "it is interrupted by the crash that follows")
	}
	return all
}

// sendings returns some messages of a step by their types, such as "Put to nodes 2 and 3".
func (n *nodeRun) sendings(s *steps.Step, selected func(send *sim.TraceEvent) bool) (all []string) {
	var types []string
	receivers := make(map[string][]sim.NodeID)
	for _, e := range s.Events(sim.SendEvent) {
		if !selected(e) || slices.Contains(receivers[e.Name], e.Peer) {
			continue
		}
		if receivers[e.Name] == nil {
			types = append(types, e.Name)
		}
		receivers[e.Name] = append(receivers[e.Name], e.Peer)
	}
	for _, name := range types {
		all = append(all, name+" to "+n.names(receivers[name]))
	}
	return all
}
