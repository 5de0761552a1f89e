package partition_test

import (
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/models"
	"seedbed.example/protocols/partition"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A trace runs the commands of a file under testdata. In addition to the commands of
// [protocoltest.Cluster.Command] there are:
//
//	ring V | ranges K | modulo S   starts a coordinator (1) and the servers 2, 3 and 4, of which the
//	                               first two own shards: a ring with V virtual nodes, ranges that are
//	                               split if they have more than K keys, or S slots. With mistake=ID,
//	                               and small=N for [partition.Options.Small]
//	resize S ...                   from now on, the shards belong to these servers
//	write KEY=TEXT                 the client writes, and waits until it is done, for 300 ms
//	append KEY=TEXT                the same for an append
//	read KEY                       the client reads
//	map                            prints the map of the coordinator
type trace struct {
	*protocoltest.Cluster
	resizes uint64
	do      func(in history.Input) string
}

func TestTraces(t *testing.T) { protocoltest.Run(t, (*trace).command) }

func (s *trace) command(t *testing.T, d *datadriven.TestData) string {
	switch d.Cmd {
	case "ring", "ranges", "modulo":
		s.start(t, d)
		return s.Output()
	case "resize":
		s.resizes++
		s.Call(1, &partition.Resize{Number: s.resizes, Servers: protocoltest.Numbers[sim.NodeID](t, protocoltest.Args(d))})
		return s.Output()
	case "write", "append":
		in := history.Input{F: history.Write, Key: d.CmdArgs[0].Key, Value: d.CmdArgs[0].Vals[0]}
		if d.Cmd == "append" {
			in.F = history.Append
		}
		return s.do(in)
	case "read":
		return s.do(history.Input{Key: protocoltest.Args(d)[0]})
	case "map":
		return s.Node(1).(*partition.Coordinator).Map().Shards.String() + "\n"
	default:
		return s.Command(t, d)
	}
}

func (s *trace) start(t *testing.T, d *datadriven.TestData) {
	o := partition.Options{Coordinator: 1, Servers: []sim.NodeID{2, 3, 4}, First: 2, Retry: 20 * time.Millisecond}
	switch n := protocoltest.Number[int](t, protocoltest.Args(d)[0]); d.Cmd {
	case "ring":
		o.Assignment = partition.Ring{Virtual: n}
	case "ranges":
		o.Assignment, o.SplitOver = partition.Ranges{}, n
	case "modulo":
		o.Assignment = partition.Modulo{Slots: n}
	}
	d.MaybeScanArgs(t, "small", &o.Small)
	o.Rules = protocoltest.Plant(t, d, partition.Mistakes(), partition.Correct())
	s.Cluster = protocoltest.NewCluster(sim.NewWorld(sim.Options{Record: true}), 1+len(o.Servers))
	t.Cleanup(s.Close)
	s.AddNode("coordinator", func() sim.Node { return partition.NewCoordinator(o) })
	for range o.Servers {
		s.AddNode("server", func() sim.Node { return partition.NewServer(o) })
	}
	s.TimeWidth, s.resizes = 8, 0
	s.startClient(o)
	s.RunFor(0)
}

// startClient starts the client that do uses.
func (s *trace) startClient(o partition.Options) {
	var next *history.Input
	var result string
	s.Go("client", func(p *sim.Process) {
		client := partition.NewClient(p, o)
		client.Deadline = 300 * time.Millisecond
		for ; ; p.Sleep(time.Millisecond) {
			if next == nil {
				continue
			}
			in := *next
			out, err := client.Do(in)
			switch {
			case err != nil:
				result = "no answer"
			case in.F == history.Read:
				result = models.Describe(in, out)
			default:
				result = "done"
			}
			next = nil
		}
	})
	s.do = func(in history.Input) string {
		next = &in
		s.RunWhile(func() bool { return next != nil }, s.Now()+time.Second)
		return s.Output() + result + "\n"
	}
}
