package conduct

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
)

// A Selection is sim.Selection.
type Selection struct {
	from, to engine.NodeID // 0 for any
	what     string        // describes the messages that match
	typ      reflect.Type  // of those messages; only a guess reads it
	matches  func(engine.Message) bool
	kind     string // "" for any
	skip     int
	newest   bool   // the search begins with the newest message
	held     *input // if it is not nil, this is the only message that is selected
}

// Select returns the selection of the oldest message between two nodes that matches. What describes such a message.
func Select(from, to engine.NodeID, typ reflect.Type, what string, matches func(engine.Message) bool) Selection {
	return Selection{from: from.Node(), to: to.Node(), typ: typ, what: what, matches: matches}
}

// Kind is sim.Selection.Kind.
func (m Selection) Kind(name string) Selection {
	m.kind = name
	return m
}

// Skip is sim.Selection.Skip.
func (m Selection) Skip(n int) Selection {
	m.skip = n
	return m
}

// Newest is sim.Selection.Newest.
func (m Selection) Newest() Selection {
	m.newest = true
	return m
}

// Fits reports whether a packet is one of those among which m selects.
func (m Selection) Fits(p *engine.Packet) bool {
	return m.hasLinkOf(p) && (m.kind == "" || p.Kind.Both().Is(m.kind)) && m.matches != nil && m.matches(p.Message)
}

func (m Selection) hasLinkOf(p *engine.Packet) bool {
	return (m.from == 0 || p.From.Node() == m.from) && (m.to == 0 || p.To.Node() == m.to)
}

// waiting returns the messages that a script can deliver, the oldest first.
func (s *Script) waiting() (all []*input) {
	for _, b := range s.c.backlogs {
		for _, in := range b.messages {
			if !in.closed && !in.handled && !b.isOverdue(in) {
				all = append(all, in)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b *input) int { return cmp.Compare(a.order, b.order) })
	return all
}

// find returns the message that is selected, or nil.
func (s *Script) find(m Selection) *input {
	waiting := s.waiting()
	if m.newest {
		slices.Reverse(waiting)
	}
	for _, in := range waiting {
		switch {
		case in == m.held:
			return in
		case m.held != nil || in.held || !m.Fits(&in.packet):
		case m.skip > 0:
			m.skip--
		default:
			return in
		}
	}
	return nil
}

// require is like find, and ends the script if there is no such message.
func (s *Script) require(m Selection) *input {
	s.enter()
	in := s.find(m)
	if s.fitter != nil && m.held == nil {
		in = s.fitter.message(m)
	}
	if in != nil {
		return in
	}
	if m.held != nil {
		s.cannot("the held %s waits no longer", s.describe(m.held))
	}
	text := cmp.Or(m.what, "message")
	if m.kind != "" {
		text += fmt.Sprintf(" of the kind %q", m.kind)
	}
	if m.from != 0 {
		text += " from " + s.name(m.from)
	}
	if m.to != 0 {
		text += " to " + s.name(m.to)
	}
	if m.skip > 0 {
		text += fmt.Sprintf(" besides the %d that are skipped", m.skip)
	}
	fits := func(in *input) bool { return m.Fits(&in.packet) }
	if slices.ContainsFunc(s.waiting(), func(in *input) bool { return in.held && fits(in) }) {
		text += "; one is held, and only the selection that Hold has returned takes it"
	} else if slices.ContainsFunc(s.lost, fits) {
		text += "; an earlier call has lost one"
	}
	s.cannot("no such message waits: %s", text)
	return nil
}

func (s *Script) describe(in *input) string {
	p := &in.packet
	return fmt.Sprintf("%s from %s to %s", p.Kind.Full, s.name(p.From), s.name(p.To))
}

// describeWaiting returns the lines that say what a script could have taken instead.
func (s *Script) describeWaiting() string {
	var texts []string
	counts := make(map[string]int)
	for _, in := range s.waiting() {
		text := s.describe(in)
		if in.held {
			text += " (held)"
		}
		if counts[text] == 0 {
			texts = append(texts, text)
		}
		counts[text]++
	}
	for i, text := range texts {
		if counts[text] > 1 {
			texts[i] = fmt.Sprint(counts[text], " times ", text)
		}
	}
	if len(texts) == 0 {
		return "\nNo message waits."
	}
	return "\nThese messages wait: " + strings.Join(texts, ", ") + "."
}

// Has is sim.Script.Has.
func (s *Script) Has(m Selection) bool {
	return s.find(m) != nil || s.fitter != nil && s.fitter.hasStandIn(m)
}

// Hold is sim.Script.Hold.
func (s *Script) Hold(m Selection) Selection {
	defer s.endCall()
	in := s.require(m)
	in.held = true
	return Selection{held: in}
}

// Deliver is sim.Script.Deliver.
func (s *Script) Deliver(m Selection) {
	defer s.endCall()
	in := s.require(m)
	if !s.c.world.Up(in.packet.To) {
		s.cannot("%s can't be delivered, since %s is down", s.describe(in), s.name(in.packet.To))
	}
	if !s.deliver(in) {
		s.cannot("%s can't be delivered within the faults and limits of this run", s.describe(in))
	}
}

func (s *Script) deliver(in *input) (taken bool) {
	b := s.c.backlog(in.packet.To)
	find := func(*steplist.Step) *input {
		if in.closed || in.handled { // a limit has made the conductor deliver it first
			return nil
		}
		return in
	}
	taken = s.take(s.c.deliveryOf(in), func(step *steplist.Step) { s.c.takeInput(b, step, find) })

	// Only Duplicate delivers it again.
	in.closed = true
	b.messages = slices.DeleteFunc(b.messages, func(other *input) bool { return other == in })
	return taken
}

// Drop is sim.Script.Drop.
func (s *Script) Drop(m Selection) {
	defer s.endCall()
	s.drop(s.require(m))
}

func (s *Script) drop(in *input) {
	step := s.c.deliveryOf(in)
	step.Do = steplist.Drop
	s.lost = append(s.lost, in)
	find := func(*steplist.Step) *input { return in }
	if !s.take(step, func(step *steplist.Step) { s.c.drop(s.c.backlog(in.packet.To), step, find) }) {
		s.cannot("%s can't be lost: %s", s.describe(in), whyReliable(in))
	}
}

func whyReliable(in *input) string {
	if in.local() {
		return "a node's messages to itself don't use the network"
	}
	return "the Setup rules that out"
}

// Duplicate is sim.Script.Duplicate.
func (s *Script) Duplicate(m Selection) {
	defer s.endCall()
	in := s.require(m)
	if in.local() || !s.c.allowed.Duplicate {
		s.cannot("%s can't be duplicated: %s", s.describe(in), whyReliable(in))
	}
	second := *in
	second.held, second.optional = false, true
	second.latest = max(in.latest, in.latestCopy)
	b := s.c.backlog(in.packet.To)
	b.messages = slices.Insert(b.messages, slices.Index(b.messages, in)+1, &second)
}

// Locate is for turning a list into a script. It returns the message of a step of the list, or nil, and when that can be handled at
// the earliest. It also returns the older and the newer messages that wait and are not held.
func (s *Script) Locate(step steplist.Step) (p *engine.Packet, earliest time.Duration, older, newer []*engine.Packet) {
	b := s.c.backlog(engine.NodeID(step.Node))
	target := b.message(&step)
	for _, in := range s.waiting() {
		switch {
		case in == target:
			p, earliest = &in.packet, max(in.earliest, b.actor.BusyUntil)
		case in.held:
		case p == nil:
			older = append(older, &in.packet)
		default:
			newer = append(newer, &in.packet)
		}
	}
	return p, earliest, older, newer
}

// Selectable returns the messages that wait and are not held.
func (s *Script) Selectable() (packets []*engine.Packet) {
	for _, in := range s.waiting() {
		if !in.held {
			packets = append(packets, &in.packet)
		}
	}
	return packets
}

// SetNextID gives the next step the ID that it has in such a list, by which later steps of the list know their messages.
func (s *Script) SetNextID(id int) {
	const aboveAll = 1 << 30
	s.nextID, s.c.log.lastID = id, max(s.c.log.lastID, aboveAll)
}
