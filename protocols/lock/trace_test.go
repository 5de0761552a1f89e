package lock_test

import (
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/models"
	"seedbed.example/protocols/lock"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A trace runs the commands of a file under testdata. In addition to the commands of
// [protocoltest.Cluster.Command] there are:
//
//	service W          starts a lock server (1), a resource (2) and W workers (3, 4, ...); with
//	                   mistake=ID. A lease lasts 100 ms, and a message takes 1 ms
//	append S KEY=TEXT  a client sends this to worker S, and waits until it is done, for 300 ms
//	begin S KEY=TEXT   the same, without waiting
//	read S KEY         a client reads at worker S
type trace struct{ *protocoltest.Cluster }

func TestTraces(t *testing.T) { protocoltest.Run(t, (*trace).command) }

func (s *trace) command(t *testing.T, d *datadriven.TestData) string {
	args := protocoltest.Args(d)
	switch d.Cmd {
	case "service":
		s.start(t, d, protocoltest.Number[int](t, args[0]))
		return s.Output()
	case "append", "begin":
		pair := d.CmdArgs[1]
		done := s.do(protocoltest.Number[sim.NodeID](t, args[0]), history.Input{F: history.Append, Key: pair.Key, Value: pair.Vals[0]})
		if d.Cmd == "begin" {
			s.RunFor(0)
			return s.Output()
		}
		return s.wait(done)
	case "read":
		return s.wait(s.do(protocoltest.Number[sim.NodeID](t, args[0]), history.Input{Key: args[1]}))
	default:
		return s.Command(t, d)
	}
}

func (s *trace) start(t *testing.T, d *datadriven.TestData, workers int) {
	o := lock.Options{Server: 1, Resource: 2, Lease: 100 * time.Millisecond, Timeout: 300 * time.Millisecond}
	o.Rules = protocoltest.Plant(t, d, lock.Mistakes(), lock.Correct())
	s.Cluster = protocoltest.NewCluster(sim.NewWorld(sim.Options{Record: true}), 2+workers)
	t.Cleanup(s.Close)
	s.AddNode("lock server", func() sim.Node { return lock.NewServer(o) })
	s.AddNode("resource", func() sim.Node { return lock.NewResource(o) })
	for range workers {
		s.Serve("worker", lock.Worker(o))
	}
	s.TimeWidth = 8
}

// do starts a client that sends one operation to a worker. The result is set when the
// operation has ended.
func (s *trace) do(worker sim.NodeID, in history.Input) (result *string) {
	result = new(string)
	s.Go("client", func(p *sim.Process) {
		out, err := lock.NewClient(p, worker, 300*time.Millisecond).Do(in)
		switch {
		case err != nil:
			*result = "no answer"
		case in.F == history.Read:
			*result = models.Describe(in, out)
		default:
			*result = "done"
		}
	})
	return result
}

func (s *trace) wait(result *string) string {
	s.RunWhile(func() bool { return *result == "" }, s.Now()+time.Second)
	return s.Output() + *result + "\n"
}
