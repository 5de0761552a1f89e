package quorum

import (
	"fmt"
	"maps"
	"slices"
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
//	replicas N        starts new replicas; a message takes 1 ms, and a disk no time.
//	                  Options: r=SIZE, w=SIZE, mistake=ID
//	write KEY=VALUE   a new client writes. It uses the replicas at=(REPLICA, ..) as
//	                  coordinators, and times out after 100 ms
//	read KEY          a new client reads, at=(REPLICA, ..)
//	state             prints the versions of each replica
type trace struct {
	*cluster
	rules *Rules
}

func TestTraces(t *testing.T) { protocoltest.Run(t, (*trace).command) }

// command runs one command and returns its output.
func (s *trace) command(t *testing.T, d *datadriven.TestData) string {
	words, at := protocoltest.Args(d), protocoltest.NamedNumbers[sim.NodeID](t, d, "at")
	switch d.Cmd {
	case "replicas":
		s.start(t, d, protocoltest.Number[int](t, words[0]))
		return s.Output()
	case "write":
		return s.write(d.CmdArgs[0].Key, d.CmdArgs[0].Vals[0], at)
	case "read":
		return s.read(words[0], at)
	case "state":
		return s.state()
	default:
		return s.Command(t, d)
	}
}

func (s *trace) start(t *testing.T, d *datadriven.TestData, replicas int) {
	s.rules = protocoltest.Plant(t, d, Mistakes(), Correct())
	s.cluster = newCluster(t, replicas, func(o *Options) {
		d.MaybeScanArgs(t, "r", &o.R)
		d.MaybeScanArgs(t, "w", &o.W)
		o.Rules = s.rules
	})
	s.TimeWidth = 8
}

func (s *trace) write(key, value string, at []sim.NodeID) string {
	result := "did not finish"
	s.ask(at, s.rules, func(c *Client) {
		result = "done"
		if err := c.Write(key, value); err != nil {
			result = err.Error()
		}
	})
	return s.Output() + result + "\n"
}

func (s *trace) read(key string, at []sim.NodeID) string {
	result := "did not finish"
	s.ask(at, s.rules, func(c *Client) {
		version, err := c.Read(key)
		result = version.String()
		if err != nil {
			result = err.Error()
		}
	})
	return s.Output() + result + "\n"
}

// state returns a line for each replica.
func (s *trace) state() string {
	var b strings.Builder
	for _, id := range s.Servers {
		r, up := s.Node(id).(*Replica)
		if !up {
			fmt.Fprintf(&b, "%v is down\n", id)
			continue
		}
		fmt.Fprintf(&b, "%v", id)
		for _, key := range slices.Sorted(maps.Keys(r.data.versions)) {
			fmt.Fprintf(&b, "  %s = %v", key, r.data.versions[key])
		}
		b.WriteByte('\n')
	}
	return b.String()
}
