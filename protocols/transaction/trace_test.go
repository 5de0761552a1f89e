package transaction_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/protocols/transaction"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A trace runs the commands of a file under testdata. In addition to the commands of [protocoltest.Cluster.Command]
// there are:
//
//	cluster       starts two coordinators (1, 2) and two shards: 3 has list x, and 4 has y. A message takes 1 ms. Transactions
//	              time out after 100 ms. Options: isolation=LEVEL, mistake=ID, and
//	              paxos for Paxos Commit with three coordinators (1, 2, 5)
//	begin C       a new client sends the transaction in the next lines to coordinator C, and does not wait for it
//	do C          the same, and waits for it
//	answers       prints what the transactions that have ended have answered since the last time
//	state         prints the lists
type trace struct {
	*protocoltest.Cluster
	answers []string
	open    int
}

func TestTraces(t *testing.T) { protocoltest.Run(t, (*trace).command) }

func (s *trace) command(t *testing.T, d *datadriven.TestData) string {
	args := protocoltest.Args(d)
	switch d.Cmd {
	case "cluster":
		s.start(t, d)
		return s.Output()
	case "begin", "do":
		s.begin(protocoltest.Number[sim.NodeID](t, args[0]), d.Input)
		if d.Cmd == "begin" {
			s.RunFor(0)
			return s.Output()
		}
		s.RunWhile(func() bool { return s.open > 0 }, s.Now()+time.Second)
		return s.Output() + s.answered()
	case "answers":
		return s.answered()
	case "state":
		return fmt.Sprintf("x=%v y=%v\n", s.list(3, "x"), s.list(4, "y"))
	default:
		return s.Command(t, d)
	}
}

func (s *trace) start(t *testing.T, d *datadriven.TestData) {
	o := transaction.Options{
		Coordinators: []sim.NodeID{1, 2}, Shards: []sim.NodeID{3, 4}, Timeout: 100 * time.Millisecond, Rules: transaction.Correct(),
	}
	if o.Paxos = d.HasArg("paxos"); o.Paxos {
		o.Coordinators = append(o.Coordinators, 5)
	}
	level := "strict-serializable"
	d.MaybeScanArgs(t, "isolation", &level)
	o.Rules.Isolate(level)
	protocoltest.Plant(t, d, transaction.Mistakes(), o.Rules)
	s.Cluster = protocoltest.NewCluster(sim.NewWorld(sim.Options{Record: true, Disk: protocoltest.LoseUnsynced}), len(o.Coordinators)+len(o.Shards))
	t.Cleanup(s.Close)
	for id := range sim.NodeID(len(s.Servers)) {
		if slices.Contains(o.Shards, id+1) {
			s.AddNode("shard", func() sim.Node { return transaction.NewShard(o) })
		} else {
			s.AddNode("coordinator", func() sim.Node { return transaction.NewCoordinator(o) })
		}
	}
	s.TimeWidth, s.answers, s.open = 8, nil, 0
}

// begin starts a client that executes one transaction. The client's address is in the transaction's ID.
func (s *trace) begin(coordinator sim.NodeID, steps string) {
	s.open++
	s.Go("client", func(p *sim.Process) {
		client := transaction.NewClient(p, []sim.NodeID{coordinator})
		client.Deadline = 300 * time.Millisecond
		out, err := client.Do(history.Input{F: history.Txn, Value: steps})
		result := out.Value
		if err != nil {
			result = err.Error()
		}
		s.answers = append(s.answers, fmt.Sprintf("T%v.1: %s\n", p.ID(), result))
		s.open--
	})
}

func (s *trace) answered() (text string) {
	for _, answer := range s.answers {
		text += answer
	}
	s.answers = nil
	return text
}

func (s *trace) list(shard sim.NodeID, key string) []string {
	if node, up := s.Node(shard).(*transaction.Shard); up {
		return node.Lists()[key]
	}
	return nil
}
