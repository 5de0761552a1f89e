package explain

import (
	"fmt"
	"slices"

	"seedbed.example/sim"
)

// maxRoles is how many changes of role have lines.
const maxRoles = 6

// addRoles adds the latest changes of role before the violation, and the roles that
// nodes already had when its causes began.
func (x *explainer) addRoles() {
	var lines []line
	for i := range x.events {
		e := &x.events[i]
		if !changesRole(e) || e.At > x.to || e.At < x.from && !x.held(e.ID) {
			continue
		}
		x.involved[e.Node] = true
		lines = append(lines, line{Line{At: e.At, Text: x.change(e)}, e.ID})
	}
	x.addLatest(lines, maxRoles)
}

// changesRole reports whether a node took or gave up a role in an event.
func changesRole(e *sim.TraceEvent) bool { return e.Kind == sim.RoleEvent }

// held reports whether a node still had the role that began with an event when the
// causes of the violation began.
func (x *explainer) held(event uint64) bool {
	return slices.ContainsFunc(x.roles, func(r sim.Role) bool { return r.Event == event && r.Holds(x.from) })
}

// change describes a change of role and the messages after which it happened.
func (x *explainer) change(e *sim.TraceEvent) string {
	text := x.name(e.Node) + " " + e.Detail
	x.explained[e.ID] = true
	if e.Cause == 0 {
		return text
	}
	handler := x.event(e.Cause)
	for _, note := range x.handled(handler, sim.NoteEvent) {
		if note.ID < e.ID && !x.explained[note.ID] {
			x.explained[note.ID] = true
			text = x.name(e.Node) + " " + note.Detail + ", and " + e.Detail
		}
	}
	if answers := x.answers(handler); answers != "" && e.Name != "" {
		x.skipRequests(handler)
		return text + " after " + answers
	}
	if handler.Kind == sim.DeliverEvent {
		return text + " after " + x.message(handler)
	}
	return text
}

// skipRequests marks the notes as explained that a node made when it requested an
// answer: that it has the role implies that it asked for it.
func (x *explainer) skipRequests(answer *sim.TraceEvent) {
	for request := x.request(answer); request != 0; request = x.request(x.event(request)) {
		x.notes(x.event(request))
	}
}

// message names a message that was delivered or lost: "AppendEntries from node 2
// (term 3)".
func (x *explainer) message(end *sim.TraceEvent) string {
	cargo := x.cargo(x.event(end.Cause))
	if cargo != "" {
		return fmt.Sprintf("a segment with %s from %s", cargo, x.name(end.Peer))
	}
	return fmt.Sprintf("%s from %s%s", end.Name, x.name(end.Peer), inParentheses(x.event(end.Cause).Detail))
}

// request returns the handler in which a node sent the request that a message
// answers, 0 if the message is not an answer.
func (x *explainer) request(answer *sim.TraceEvent) uint64 {
	if answer.Kind != sim.DeliverEvent || answer.Cause == 0 {
		return 0
	}
	sent := x.event(answer.Cause)
	if sent.Cause == 0 {
		return 0
	}
	asked := x.event(sent.Cause)
	if asked.Kind != sim.DeliverEvent || asked.Cause == 0 || asked.Peer != answer.Node {
		return 0
	}
	return x.event(asked.Cause).Cause
}

// answers names the answer that a node is handling, with the nodes that have given
// the same one to the same request: "RequestVoteReply from nodes 1 and 3 (term 1,
// granted)". Other answers, such as refused votes, are not reasons.
func (x *explainer) answers(answer *sim.TraceEvent) string {
	var from []sim.NodeID
	for _, e := range x.sameAnswers(answer) {
		from = append(from, e.Peer)
	}
	if from == nil {
		return ""
	}
	slices.Sort(from)
	return fmt.Sprintf("%s from %s%s", answer.Name, x.names(from), inParentheses(x.event(answer.Cause).Detail))
}

// sameAnswers returns the deliveries of the same answer to the same request, up to this one. There are none if it is not an
// answer.
func (x *explainer) sameAnswers(answer *sim.TraceEvent) (all []*sim.TraceEvent) {
	request := x.request(answer)
	if request == 0 {
		return nil
	}
	detail := x.event(answer.Cause).Detail
	for i := request; i < answer.ID; i++ {
		e := &x.events[i]
		if e.Kind == sim.DeliverEvent && e.Node == answer.Node && e.Name == answer.Name && x.request(e) == request && x.event(e.Cause).Detail == detail {
			all = append(all, e)
		}
	}
	return all
}
