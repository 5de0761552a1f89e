package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/sim"
)

// maxActs is how many of the things that a step does are in its line.
const maxActs = 8

// stepText returns the line of a step: what began it, all that it did, and what became of its messages.
func (x *explainer) stepText(s *step) string {
	text := x.trigger(s)
	onlyLogs := !slices.ContainsFunc(s.did, func(e *sim.TraceEvent) bool { return e.Kind != sim.NoteEvent })
	if s.Kind == sim.TimerEvent && len(s.did) > 0 && onlyLogs {
		text = x.name(s.Node)
	}
	if s.duplicate {
		text += ", a duplicate"
	}
	if s.Kind == sim.DeliverEvent {
		text += x.late(s.TraceEvent)
	}
	return withActs(text, x.acts(s, true))
}

// content returns the line of a step without what the network did, so that it is the same in another run.
func (x *explainer) content(s *step) string {
	text, known := x.contents[s]
	if !known {
		text = withActs(x.trigger(s), x.acts(s, false))
		x.contents[s] = text
	}
	return text
}

func withActs(trigger string, acts []string) string {
	if len(acts) == 0 {
		return trigger
	}
	more := len(acts) - maxActs
	if more > 0 {
		acts = slices.Replace(acts, maxActs/2, maxActs/2+more, fmt.Sprintf("(%d more)", more))
	}
	return trigger + ": " + strings.Join(acts, "; ")
}

// trigger says what began a step.
func (x *explainer) trigger(s *step) string {
	node := x.name(s.Node)
	switch {
	case s.Kind == sim.BootEvent && x.lifeOf(s) > 0:
		return node + " restarts"
	case s.Kind == sim.BootEvent:
		return node + " starts"
	case s.Kind == sim.DeliverEvent:
		return fmt.Sprintf("%s receives %s from %s", node, messageText(x.event(s.Cause)), x.name(s.Peer))
	case x.result.World.Client(s.Node) > 0:
		return node + " continues"
	}
	return node + " handles a timer"
}

// unusedOutput removes the fields of a history.Output that are zero, since most kinds of operation have no use for them.
var unusedOutput = strings.NewReplacer("{Value: Found:false Applied:false}", "{}", " Applied:false}", "}")

// messageText returns a message with its content.
func messageText(sent *sim.TraceEvent) string {
	content := abridged(sent.Detail)
	if sent.Name == "Output" {
		content = unusedOutput.Replace(content)
	}
	switch {
	case sent.Name == segment:
		return "a TCP segment"
	case content == "" || content == "{}":
		return sent.Name
	case strings.HasPrefix(content, "{"):
		return sent.Name + content
	}
	return sent.Name + " (" + content + ")"
}

// acts returns what a node did in a step. With fates, each message says what the network did to it.
func (x *explainer) acts(s *step, fates bool) (acts []string) {
	for rest := s.did; len(rest) > 0; {
		text, told := x.act(s, rest, fates)
		if text != "" {
			acts = append(acts, text)
		}
		rest = rest[told:]
	}
	return acts
}

// act describes the first of some events of a step, together with those that belong to it, and returns their number.
func (x *explainer) act(s *step, events []*sim.TraceEvent, fates bool) (text string, told int) {
	e := events[0]
	switch e.Kind {
	case sim.SendEvent:
		same := leading(events, func(other *sim.TraceEvent) bool {
			return other.Kind == sim.SendEvent && other.Name == e.Name && other.Detail == e.Detail
		})
		return x.sending(same, fates), len(same)
	case sim.DiskEvent:
		calls := leading(events, func(other *sim.TraceEvent) bool { return other.Kind == sim.DiskEvent })
		return x.diskCalls(events, len(calls)), len(calls)
	case sim.NoteEvent, sim.RoleEvent:
		if !isSQL(e) {
			return e.Detail, 1
		}
	case sim.InvokeEvent:
		if strings.HasPrefix(e.Name, "{") { // a request without a String method, which it sends next
			return "begins an operation", 1
		}
		return "begins " + e.Name, 1
	case sim.ReturnEvent:
		return operationEnd(e), 1
	case sim.CrashEvent:
		return "crashes before it has finished", 1
	case sim.HaltEvent:
		return "halts", 1
	case sim.FaultEvent:
		if e.Name == "buggify" {
			return fmt.Sprintf("takes the rare path %q", e.Detail), 1
		}
	}
	return "", 1
}

// leading returns the first events, as long as they match.
func leading(events []*sim.TraceEvent, match func(*sim.TraceEvent) bool) []*sim.TraceEvent {
	end := slices.IndexFunc(events, func(e *sim.TraceEvent) bool { return !match(e) })
	if end < 0 {
		return events
	}
	return events[:end]
}

func operationEnd(e *sim.TraceEvent) string {
	switch e.Name {
	case "ok":
		return "its operation succeeds"
	case "fail":
		return "its operation fails"
	}
	return "gives up on its operation"
}

// sending describes how one message is sent to several nodes.
func (x *explainer) sending(sent []*sim.TraceEvent, fates bool) string {
	if sent[0].Name == segment {
		return ""
	}
	var order []string
	receivers := make(map[string][]sim.NodeID) // by the fate of their message
	for _, e := range sent {
		fate := ""
		if fates {
			fate = x.fate(e)
		}
		if receivers[fate] == nil {
			order = append(order, fate)
		}
		receivers[fate] = append(receivers[fate], e.Peer)
	}
	var groups []string
	for _, fate := range order {
		group := x.names(slices.Compact(receivers[fate]))
		if fate != "" {
			group += " [" + fate + "]"
		}
		groups = append(groups, group)
	}
	return "sends " + messageText(sent[0]) + " to " + strings.Join(groups, " and to ")
}

// fate says what a fault has done to a message, or returns "".
func (x *explainer) fate(sent *sim.TraceEvent) string {
	drop := x.steps().drops[sent.ID]
	if drop != nil {
		return lostBecause(drop.Detail)
	}
	var effects []string
	for effect := range strings.SplitSeq(sent.Effect, ", ") {
		// A fault that delays all messages does so by next to nothing if the choice is benign.
		if effect != "" && (effect != "delayed" || x.travelTime(sent) > noticeable) {
			effects = append(effects, effect)
		}
	}
	return strings.Join(effects, ", ")
}

// noticeable is more than a message takes in a healthy network.
const noticeable = 3 * time.Millisecond

// travelTime returns the time until a message was first delivered, or until the end of the run.
func (x *explainer) travelTime(sent *sim.TraceEvent) time.Duration {
	sender := x.steps().of[sent.ID]
	if sender != nil {
		for _, r := range sender.receivers {
			if r.Cause == sent.ID {
				return r.At - sent.At
			}
		}
	}
	return x.result.Simulated - sent.At
}

// late says when a message was sent if it took unusually long.
func (x *explainer) late(received *sim.TraceEvent) string {
	const unusual = 50 * time.Millisecond
	sent := x.event(received.Cause).At
	if received.At-sent < unusual {
		return ""
	}
	return fmt.Sprintf(", sent at %v", sent.Round(time.Microsecond))
}
