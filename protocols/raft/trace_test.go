package raft

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/sim"
)

// A traceTest executes a file under testdata. The command show takes elections,
// replication, heartbeats and snapshots in place of message types. The commands, in
// addition to those of package protocoltest, are:
//
//	servers N          create a cluster of N servers, with the options voters=(S, ...),
//	                   snapshot=ENTRIES, chunk=BYTES, reads=lease, mistake=ID
//	log S TERM ...     before server S starts, write entries of these terms to its log; its
//	                   currentTerm is term=T
//	open S             open a client session at server S
//	propose S WORD     append a word to the state
//	read S             read the state
//	members S V ...    make these servers the voters, and learners=(L, ...) the learners
//	transfer S TARGET  transfer leadership
//	logs               print the terms of each server's entries, with | at its commitIndex
//
// A client waits 100 ms for an answer.
type traceTest struct{ *cluster }

func TestTraces(t *testing.T) { protocoltest.Run(t, (*traceTest).command) }

// command executes a command and returns its output.
func (c *traceTest) command(t *testing.T, d *datadriven.TestData) string {
	args := protocoltest.Args(d)
	server := func() sim.NodeID { return protocoltest.Number[sim.NodeID](t, args[0]) }
	switch d.Cmd {
	case "servers":
		c.create(t, d, protocoltest.Number[int](t, args[0]))
	case "log":
		if err := c.writeLog(server(), protocoltest.NamedNumbers[uint64](t, d, "term")[0], protocoltest.Numbers[uint64](t, args[1:])...); err != nil {
			t.Fatal(err)
		}
	case "logs":
		return c.logs()
	case "open":
		return c.output(c.open(server()))
	case "propose":
		return c.output(c.propose(server(), args[1]))
	case "read":
		return c.output(c.ask(server(), &Read{}))
	case "members":
		return c.output(c.ask(server(), &ChangeMembership{
			Voters: protocoltest.Numbers[sim.NodeID](t, args[1:]), Learners: protocoltest.NamedNumbers[sim.NodeID](t, d, "learners"),
		}))
	case "transfer":
		return c.output(c.ask(server(), &TransferLeadership{Target: protocoltest.Number[sim.NodeID](t, args[1])}))
	default:
		return c.Command(t, d)
	}
	return c.Output()
}

func (c *traceTest) output(reply *Reply) string {
	if reply == nil {
		return c.OutputAndAnswer(nil)
	}
	return c.OutputAndAnswer(reply)
}

func (c *traceTest) create(t *testing.T, d *datadriven.TestData, servers int) {
	c.cluster = newClusterIn(sim.NewWorld(sim.Options{Record: true}), servers, func(o *Options) {
		if voters := protocoltest.NamedNumbers[sim.NodeID](t, d, "voters"); voters != nil {
			o.Voters = voters
		}
		d.MaybeScanArgs(t, "snapshot", &o.SnapshotEvery)
		d.MaybeScanArgs(t, "chunk", &o.ChunkSize)
		if d.HasArg("reads") {
			o.Reads = ReadLease
		}
		o.Rules = protocoltest.Plant(t, d, Mistakes(), Correct())
	})
	c.Format = c.format
}

// logs returns the role, term and log of every server.
func (c *traceTest) logs() string {
	var b strings.Builder
	for _, id := range c.Servers {
		n, up := c.Node(id).(*Node)
		if !up {
			fmt.Fprintf(&b, "%v is down\n", id)
			continue
		}
		fmt.Fprintf(&b, "%v %-13v term %d  ", id, n.role, n.currentTerm)
		if n.log.Base().Index > 0 {
			fmt.Fprintf(&b, " snapshot up to %d@%d", n.log.Base().Index, n.log.Base().Term)
		}
		for i := n.log.Base().Index; i <= n.log.LastIndex(); i++ {
			if i > n.log.Base().Index {
				fmt.Fprintf(&b, " %d", n.log.At(i).Term)
			}
			if i == n.commitIndex {
				b.WriteString(" |")
			}
		}
		b.WriteByte('\n')
	}
	return b.String()
}

// format returns an event as one line of output.
func (c *traceTest) format(e sim.TraceEvent) string {
	switch {
	case !c.IsServer(e.Node):
		return ""
	case e.Kind == sim.NoteEvent && e.At == 0 && strings.HasSuffix(e.Detail, "log empty"):
		return "" // the first start
	case e.Kind == sim.SendEvent && c.Shown(c.subject(e)):
		return fmt.Sprintf("%v -> %v %s: %s", e.Node, e.Peer, e.Name, e.Detail)
	case e.Kind == sim.DropEvent && c.Shown(c.subject(c.Trace().Events[e.Cause-1])):
		return fmt.Sprintf("%v <- %v %s is lost: %s", e.Node, e.Peer, e.Name, e.Detail)
	default:
		return c.FormatEvent(e)
	}
}

// subject returns the argument of show that includes a message.
func (c *traceTest) subject(sent sim.TraceEvent) string {
	switch sent.Name {
	case "PreVote", "PreVoteReply", "RequestVote", "RequestVoteReply", "TimeoutNow":
		return "elections"
	case "InstallSnapshot", "InstallSnapshotReply":
		return "snapshots"
	case "AppendEntries":
		if strings.Contains(sent.Detail, ", entr") {
			return "replication"
		}
		return "heartbeats"
	case "AppendEntriesReply": // same as the request: the cause of the delivery that caused the reply
		events := c.Trace().Events
		return c.subject(events[events[sent.Cause-1].Cause-1])
	default:
		return ""
	}
}
