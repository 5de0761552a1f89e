package dynamo

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/sim"
)

// A trace runs the commands of a file under testdata, which shows one part of the
// protocol. In addition to the commands of [protocoltest.Cluster.Command] there are:
//
//	nodes N                 starts new nodes; a message takes 1 ms, and a disk no time.
//	                        Options: strict, lww, exchange=INTERVAL, mistake=ID
//	get CLIENT KEY          a client reads, with at=NODE as coordinator, or node 1
//	put CLIENT KEY=VALUE    it writes, at=NODE. Clients remember what they have seen
//	delete CLIENT KEY       it deletes, at=NODE
//	state                   prints what each node has
//
// The home nodes of x are 1, 2 and 3 of 5.
type trace struct{ *cluster }

func TestTraces(t *testing.T) { protocoltest.Run(t, (*trace).command) }

func (s *trace) command(t *testing.T, d *datadriven.TestData) string {
	args := protocoltest.Args(d)
	at := sim.NodeID(1)
	for _, id := range protocoltest.NamedNumbers[sim.NodeID](t, d, "at") {
		at = id
	}
	switch d.Cmd {
	case "nodes":
		s.start(t, d, protocoltest.Number[int](t, args[0]))
		return s.Output()
	case "get":
		return s.answer(s.get(args[0], at, args[1]))
	case "put":
		return s.answer(s.put(args[0], at, d.CmdArgs[1].Key, d.CmdArgs[1].Vals[0]))
	case "delete":
		return s.answer(s.delete(args[0], at, args[1]))
	case "state":
		return s.state()
	default:
		return s.Command(t, d)
	}
}

func (s *trace) start(t *testing.T, d *datadriven.TestData, nodes int) {
	args := protocoltest.Args(d)
	o := Options{Strict: slices.Contains(args, "strict"), LastWriterWins: slices.Contains(args, "lww")}
	if exchange, given := d.Arg("exchange"); given {
		o.Exchange = protocoltest.Duration(t, exchange.Vals[0])
	}
	o.Rules = protocoltest.Plant(t, d, Mistakes(), Correct())
	s.cluster = newCluster(t, nodes, o)
	s.TimeWidth = 8
}

func (s *trace) answer(siblings []string, err error) string {
	result := fmt.Sprintf("%q\n", siblings)
	if err != nil {
		result = err.Error() + "\n"
	}
	return s.Output() + result
}

// state returns a line for each node, with its objects and its hints.
func (s *trace) state() string {
	var b strings.Builder
	for _, id := range s.Servers {
		n, up := s.Node(id).(*Node)
		if !up {
			fmt.Fprintf(&b, "%v is down\n", id)
			continue
		}
		fmt.Fprintf(&b, "%v", id)
		for _, e := range n.data.entries {
			fmt.Fprintf(&b, "  %s = %v", e.key, e.Object)
			if e.hint != 0 {
				fmt.Fprintf(&b, ", a hint for node %v", e.hint)
			}
		}
		b.WriteByte('\n')
	}
	return b.String()
}
