package protocoltest

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/sim"
)

// output is how a cluster prints its trace.
type output struct {
	TimeWidth int                           // columns
	Precision time.Duration                 // times are rounded to it; 0: they are not
	Format    func(e sim.TraceEvent) string // returns an event as one line, or "" to leave it out
	shown     []string
	printed   int // events of the trace
}

// Output returns the trace since the last call, one event a line. The world must
// have been made with [sim.Options.Record].
func (c *Cluster) Output() string {
	var b strings.Builder
	events := c.Trace().Events
	for _, e := range events[c.printed:] {
		if line := c.Format(e); line != "" {
			fmt.Fprintf(&b, "%-*v%s\n", c.TimeWidth, e.At.Round(c.Precision), line)
		}
	}
	c.printed = len(events)
	return b.String()
}

// OutputAndAnswer returns the trace since the last call, and the answer to a
// client; nil means that it has received none.
func (c *Cluster) OutputAndAnswer(answer sim.Message) string {
	if answer == nil {
		return c.Output() + "no answer\n"
	}
	return c.Output() + fmt.Sprint("answer: ", answer, "\n")
}

// Shown reports whether the command show has named this kind of message.
func (c *Cluster) Shown(kind string) bool { return slices.Contains(c.shown, kind) }

// IsServer reports whether a node is one of the servers.
func (c *Cluster) IsServer(id sim.NodeID) bool { return int(id) <= len(c.Servers) }

// FormatEvent is the default for Format. It prints servers as numbers.
func (c *Cluster) FormatEvent(e sim.TraceEvent) string {
	switch {
	case e.Kind == sim.NoteEvent || e.Kind == sim.RoleEvent:
		return fmt.Sprintf("%v %s", e.Node, e.Detail)
	case e.Kind == sim.CrashEvent:
		return fmt.Sprintf("%v goes down: %s", e.Node, e.Name)
	case e.Kind == sim.HaltEvent:
		return fmt.Sprintf("%v halts: %s", e.Node, e.Detail)
	case e.Kind == sim.ViolationEvent:
		return "VIOLATION of " + e.Detail
	case e.Kind == sim.SendEvent && c.Shown(e.Name):
		return fmt.Sprintf("%v -> %v %s: %s", e.Node, e.Peer.Node(), e.Name, e.Detail)
	default:
		return ""
	}
}

// ShowNames makes the output name servers, round times to a millisecond, and
// include messages that are lost.
func (c *Cluster) ShowNames() {
	c.TimeWidth, c.Precision, c.Format = 7, time.Millisecond, c.formatNamed
}

func (c *Cluster) formatNamed(e sim.TraceEvent) string {
	switch {
	case !c.IsServer(e.Node):
		return ""
	case e.Kind == sim.NoteEvent || e.Kind == sim.RoleEvent:
		return c.Name(e.Node) + " " + e.Detail
	case e.Kind == sim.CrashEvent:
		return c.Name(e.Node) + " goes down: " + e.Name
	case e.Kind == sim.HaltEvent:
		return c.Name(e.Node) + " halts: " + e.Detail
	case e.Kind == sim.SendEvent && c.Shown(e.Name):
		return fmt.Sprintf("%s -> %s %s", c.Name(e.Node), c.Name(e.Peer.Node()), strings.TrimSpace(e.Name+" "+e.Detail))
	case e.Kind == sim.DropEvent && c.Shown(e.Name):
		return fmt.Sprintf("%s does not get %s of %s: %s", c.Name(e.Node), e.Name, c.Name(e.Peer.Node()), e.Detail)
	default:
		return c.FormatEvent(e)
	}
}
