package paxos

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A trace runs the commands of a file under testdata, which shows one part of
// Paxos, for a single decree. In addition to the commands of
// [protocoltest.Cluster.Command] there are:
//
//	servers N         starts a new cluster, in which a message takes 1 ms and a disk
//	                  no time. Options: mistake=ID, catchup=D (default: 1 minute)
//	propose S VALUE   a client proposes a value to server S
//	read S            a client reads from server S
//	backoff on|off    whether a preempted proposer waits before its next ballot
//	state             prints the state of each server
type trace struct{ *cluster }

const theDecree = "color"

func TestTraces(t *testing.T) { protocoltest.Run(t, (*trace).command) }

// command runs one command and returns its output.
func (s *trace) command(t *testing.T, d *datadriven.TestData) string {
	words := protocoltest.Args(d)
	switch d.Cmd {
	case "servers":
		s.start(t, d, protocoltest.Number[int](t, words[0]))
	case "propose":
		s.ask(protocoltest.Number[sim.NodeID](t, words[0]), &Propose{theDecree, words[1]}, nil)
	case "read":
		s.ask(protocoltest.Number[sim.NodeID](t, words[0]), &Read{theDecree}, nil)
	case "backoff":
		rate := choice.Never
		if words[0] == "off" {
			rate = choice.Always
		}
		s.Buggify(noBackoff, rate)
	case "state":
		return s.state()
	default:
		return s.Command(t, d)
	}
	return s.Output()
}

func (s *trace) start(t *testing.T, d *datadriven.TestData, servers int) {
	s.cluster = newCluster(sim.NewWorld(sim.Options{Record: true}), servers, func(o *Options) {
		o.CatchUp = time.Minute
		var text string
		if d.MaybeScanArgs(t, "catchup", &text) {
			o.CatchUp = protocoltest.Duration(t, text)
		}
		o.Rules = protocoltest.Plant(t, d, Mistakes(), Correct())
	})
	s.Format = s.line
}

// state returns a line for each server.
func (s *trace) state() string {
	var b strings.Builder
	for _, id := range s.Servers {
		n, up := s.Node(id).(*Node)
		if !up {
			fmt.Fprintf(&b, "%v is down\n", id)
			continue
		}
		d := n.decree(theDecree)
		fmt.Fprintf(&b, "%v promised %v, %v", id, d.promised, d.accepted)
		if d.chosen {
			fmt.Fprintf(&b, ", knows that %q is chosen", d.chosenValue)
		}
		b.WriteByte('\n')
	}
	return b.String()
}

// line formats an event. It includes the replies to clients, and leaves out the
// name of the decree.
func (s *trace) line(e sim.TraceEvent) string {
	switch {
	case e.Kind == sim.NoteEvent && !s.IsServer(e.Node):
		return fmt.Sprintf("%s gets the reply: %s", s.Name(e.Node), e.Detail)
	case e.Kind == sim.NoteEvent:
		e.Detail = strings.TrimPrefix(e.Detail, theDecree+": ")
	case e.Kind == sim.SendEvent:
		e.Detail = strings.TrimPrefix(strings.TrimPrefix(e.Detail, theDecree+", "), theDecree+": ")
	}
	return s.FormatEvent(e)
}
