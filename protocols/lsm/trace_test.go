package lsm

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/models"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A trace runs the commands of a file under testdata. In addition to the commands of
// [protocoltest.Cluster.Command] there are:
//
//	server           starts a server (1) whose memtable has room for two writes, and whose
//	                 compactions begin with two tables. Options: tiered, mistake=ID
//	write KEY=VALUE  a client writes
//	delete KEY       a client deletes
//	read KEY         a client reads
//	scan             a client reads all rows, two at a time
//	tables           prints the entries of the memtable and of all tables, each with its sequence
//	                 number; a tombstone has no value
type trace struct{ *protocoltest.Cluster }

// padding is added to all values, so that the rest of an entry counts little.
var padding = strings.Repeat(" ", 1000)

func TestTraces(t *testing.T) { protocoltest.Run(t, (*trace).command) }

func (s *trace) command(t *testing.T, d *datadriven.TestData) string {
	args := protocoltest.Args(d)
	switch d.Cmd {
	case "server":
		s.start(t, d)
		return s.Output()
	case "write":
		pair := d.CmdArgs[0]
		return s.do(history.Input{F: history.Write, Key: pair.Key, Value: pair.Vals[0] + padding})
	case "delete":
		return s.do(history.Input{F: history.Delete, Key: args[0]})
	case "read":
		return s.do(history.Input{Key: args[0]})
	case "scan":
		return s.ask(func(c *Client) string {
			rows, err := c.Scan(2)
			if err != nil {
				return err.Error()
			}
			return strings.ReplaceAll(fmt.Sprint(rows), padding, "")
		})
	case "tables":
		return s.tables(t)
	default:
		return s.Command(t, d)
	}
}

func (s *trace) start(t *testing.T, d *datadriven.TestData) {
	o := Options{Memtable: 2 * len(padding), Block: 1, Fanout: 2}
	if d.HasArg("tiered") {
		o.Compaction = Tiered
	}
	o.Rules = protocoltest.Plant(t, d, Mistakes(), Correct())
	s.Cluster = protocoltest.NewCluster(sim.NewWorld(sim.Options{Record: true}), 1)
	s.TimeWidth, s.Precision = 8, 100*time.Microsecond
	t.Cleanup(s.Close)
	s.AddNode("server", func() sim.Node { return NewServer(o) })
	s.RunFor(0)
}

// ask lets a new client do something, and returns the trace and the result.
func (s *trace) ask(do func(c *Client) string) string {
	result := ""
	s.Go("client", func(p *sim.Process) {
		c := NewClient(p, 1)
		c.Timeout = 100 * time.Millisecond
		result = do(c)
	})
	s.RunWhile(func() bool { return result == "" }, s.Now()+time.Second)
	return s.Output() + result + "\n"
}

func (s *trace) do(in history.Input) string {
	return s.ask(func(c *Client) string {
		out, err := c.Do(in)
		switch {
		case err != nil:
			return err.Error()
		case in.F == history.Read:
			return strings.ReplaceAll(models.Describe(in, out), padding, "")
		default:
			return "done"
		}
	})
}

// tables describes the memtable and each table in a line.
func (s *trace) tables(t *testing.T) string {
	server, up := s.Node(1).(*Server)
	if !up {
		return "the server is down\n"
	}
	var b strings.Builder
	line := func(name string, c *cursor) {
		fmt.Fprintf(&b, "%-8s", name)
		all := merge{}
		for all.add(c); ; {
			e, err := all.next()
			if err != nil {
				t.Fatal(err)
			}
			if e == nil {
				break
			}
			if fmt.Fprintf(&b, " %s:%d", e.key, e.number); !e.deleted {
				fmt.Fprintf(&b, "=%s", bytes.TrimSpace(e.value))
			}
		}
		b.WriteByte('\n')
	}
	line("memtable", &cursor{entries: server.store.memtable.entries})
	for i, tables := range server.store.levels {
		for _, table := range tables {
			c := &cursor{read: new(int)}
			if err := c.seek(table, nil, unread); err != nil {
				t.Fatal(err)
			}
			line(fmt.Sprint("level ", i), c)
		}
	}
	return b.String()
}
