package primarybackup

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/sim"
)

// A trace runs the commands of a file under testdata, which shows one part of
// the protocol. In addition to the commands of [protocoltest.Cluster.Command]
// there are:
//
//	replicas N      starts a new store: the view service is node 1, and the replicas are nodes 2
//	                and up. Options: mode=sync|semi-sync|async, mistake=ID, invariants=off
//	append S WORD   a client asks server S to append a word; it waits up to 100 ms for the answer
//	read S          a client reads all words from server S
//	logs            prints for each replica the epochs of its entries, with | after the last one
//	                that it knows to be committed
//	losses          prints how many acknowledged updates were lost
type trace struct{ *cluster }

func TestTraces(t *testing.T) { protocoltest.Run(t, (*trace).command) }

// command runs one command and returns its output.
func (s *trace) command(t *testing.T, d *datadriven.TestData) string {
	words := protocoltest.Args(d)
	server := func() sim.NodeID { return protocoltest.Number[sim.NodeID](t, words[0]) }
	switch d.Cmd {
	case "replicas":
		s.start(t, d, protocoltest.Number[int](t, words[0]))
		return s.Output()
	case "append":
		return s.answer(s.append(server(), " "+words[1]))
	case "read":
		return s.answer(s.read(server()))
	case "logs":
		return s.logs()
	case "losses":
		l := s.invariants.Losses()
		return fmt.Sprintf("%d of %d acknowledged updates lost\n", l.Lost, l.Acknowledged)
	default:
		return s.Command(t, d)
	}
}

func (s *trace) answer(reply *Reply) string {
	if reply == nil {
		return s.OutputAndAnswer(nil)
	}
	return s.OutputAndAnswer(reply)
}

func (s *trace) start(t *testing.T, d *datadriven.TestData, replicas int) {
	mode := Sync
	for _, m := range []Mode{SemiSync, Async} {
		if arg, ok := d.Arg("mode"); ok && arg.Vals[0] == m.String() {
			mode = m
		}
	}
	s.cluster = newCluster(sim.NewWorld(sim.Options{Record: true}), replicas, mode, func(o *Options) {
		if d.HasArg("invariants") {
			o.Invariants = nil
		}
		o.Rules = protocoltest.Plant(t, d, Mistakes(), Correct())
	})
}

// logs returns a line for each replica.
func (s *trace) logs() string {
	var b strings.Builder
	for _, id := range s.replicas {
		n := s.replica(id)
		if n == nil {
			fmt.Fprintf(&b, "%v is down\n", id)
			continue
		}
		fmt.Fprintf(&b, "%v %-9v view %d  ", id, n.role, n.view.Number)
		if n.log.Base().Index > 0 {
			fmt.Fprintf(&b, " state up to %v", n.log.Base())
		}
		for i := n.log.Base().Index; i <= n.log.LastIndex(); i++ {
			if i > n.log.Base().Index {
				fmt.Fprintf(&b, " %d", n.log.At(i).Term)
			}
			if i == n.commit {
				b.WriteString(" |")
			}
		}
		b.WriteByte('\n')
	}
	return b.String()
}
