package bundled

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled/cluster"
	"seedbed.example/protocols/lsm"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// LSM returns the scenario of a storage engine: one server with one disk.
func LSM() *runner.Scenario {
	return cluster.General(&runner.Scenario{
		ID:       "lsm",
		Summary:  "a log-structured merge-tree on one disk: linearizable, scans included, durable, and it opens after every crash",
		Checkers: []string{"linearizability", "durability", "always", "liveness"},
		Parameters: append(cluster.StoreParameters(runner.Nodes(1, 1, 1))[1:], // there is always one server
			runner.OneOf("compaction", "how tables are merged", "levelled", "tiered"),
			runner.Int("memtable", "bytes in memory before they are written to a table", 4000, 100, 1_000_000),
			runner.Int("value", "bytes of a value, at least", 1000, 1, 20_000),
			runner.OneOf("tuning", "speed of compactions, sizes and timeouts: drawn for each run, or fixed", "swarm", "fixed"),
		),
		Mistakes: lsm.Mistakes().Mistakes(),
		Build:    buildLSM,
	})
}

func buildLSM(w *sim.World, values runner.Values, planted string) runner.Setup {
	draw := cluster.Tuning(w, values, "lsm")
	options := lsm.Options{
		Compaction: lsm.Compaction(slices.Index([]string{"levelled", "tiered"}, values["compaction"])),
		Memtable:   values.Int("memtable"),
		Block:      []int{1000, 100, 4000}[draw.N(3)],
		Fanout:     []int{3, 2}[draw.N(2)],
		Bandwidth:  max(1000, values.Int("value")) * []int{1000, 50, 10}[draw.N(3)],
		Group:      []time.Duration{0, 1, 5}[draw.N(3)] * time.Millisecond,
		Rules:      lsm.Correct(),
	}
	cluster.Plant(w, lsm.Mistakes(), planted, options.Rules)
	timeouts, _ := cluster.ClientTimeouts(w, values)
	c := &lsmClients{
		keys: values.Int("keys"), value: values.Int("value"), rows: values.Int("keys")/5 + 1 + int(draw.N(3)),
		history: w.History(), requests: make(map[lsmRequest]int), reads: make(map[uint64][]int),
	}
	options.Executed = func(client sim.NodeID, request, number uint64) { c.executed(lsmRequest{client, request}, number) }
	w.DescribeWith(describeUnpadded)
	server := w.AddNode("server", func() sim.Node { return lsm.NewServer(options) })
	model := rowsModel()
	linearizable := runner.Linearizable(w, model)
	return runner.Setup{
		Workload: runner.Workload{Client: func(p *runner.Client) {
			client := lsm.NewClient(p.Process, server)
			client.Timeout = timeouts.Deadline
			c.run(p, client)
		}, Keys: c.keys},
		Kinds:  []string{"Connected", "Answer", "Page"},
		Points: lsm.Points(),
		Core:   1,
		Check: func() (checkers.Verdict, []checkers.Violation) {
			if checkers.SerialOrder(w.History(), model, c.order()) {
				return checkers.Holds, nil
			}
			verdict, found := linearizable()
			if verdict != checkers.Holds {
				found = append(found, checkers.Durable(w.History())...)
			}
			return verdict, found
		},
	}
}

// lsmClients are the clients of a run.
type lsmClients struct {
	keys  int // that they share
	value int // bytes
	rows  int // that a scan reads at a time

	// The order in which the server has executed operations, which are indices of the history.
	history  *history.History
	requests map[lsmRequest]int // the first request of each operation
	writes   []int              // by sequence number, from 1
	reads    map[uint64][]int   // by the last write that they see
}

// An lsmRequest identifies a request.
type lsmRequest struct {
	client sim.NodeID
	number uint64
}

// invoke records that a client begins an operation.
func (l *lsmClients) invoke(c *runner.Client, client *lsm.Client, input any) sim.Operation {
	l.requests[lsmRequest{c.ID(), client.Requests() + 1}] = l.history.Len()
	return c.Invoke(input)
}

// executed records that the server has executed a request.
func (l *lsmClients) executed(r lsmRequest, number uint64) {
	i, first := l.requests[r]
	if !first {
		return // it asks for more rows of a scan
	}
	if in, _ := l.history.Operations()[i].Input.(history.Input); in.F == history.Read {
		l.reads[number] = append(l.reads[number], i)
	} else {
		l.writes = append(l.writes[:number-1], i) // those after it were lost in a crash
	}
}

// order returns the operations in the order of the server.
func (l *lsmClients) order() []int {
	order := slices.Clone(l.reads[0])
	for i, write := range l.writes {
		order = append(append(order, write), l.reads[uint64(i+1)]...)
	}
	return order
}

// run sends the operations of a client and, after the faults have ended, scans the store once more.
func (l *lsmClients) run(c *runner.Client, client *lsm.Client) {
	c.Each(func(i int) {
		in, scans := l.draw(c.Rand("function").Shrinkable(), fmt.Sprintf("%d.%d", c.Number, i+1))
		if scans {
			l.scan(c, client)
			return
		}
		op := l.invoke(c, client, in)
		in.Value = l.pad(in.Value)
		switch out, err := client.Do(in); err {
		case nil:
			out.Value = l.unpad(out.Value)
			op.OK(out)
		case lsm.ErrNotConnected:
			op.Failed()
		default:
			op.Unknown()
		}
	})
	c.AwaitHeal()
	for !l.scan(c, client) {
	}
}

// draw draws an operation: a scan, or one on a key.
func (l *lsmClients) draw(draw *choice.Stream, value string) (in history.Input, scans bool) {
	functions := []history.Function{history.Read, history.Read, history.Read, history.Write, history.Write, history.Write, history.Write, history.Delete}
	f := draw.N(uint64(len(functions)) + 2)
	if f >= uint64(len(functions)) {
		return in, true
	}
	in = history.Input{F: functions[f], Key: fmt.Sprintf("k%d", 1+draw.N(uint64(l.keys)))}
	if in.F == history.Write {
		in.Value = value
	}
	return in, false
}

// scan reads all rows, and reports whether there was an answer.
func (l *lsmClients) scan(c *runner.Client, client *lsm.Client) bool {
	op := l.invoke(c, client, lsmScan{})
	rows, err := client.Scan(l.rows)
	if err != nil {
		op.Unknown()
		return false
	}
	var texts []string
	for _, row := range rows {
		texts = append(texts, row.Key+"="+l.unpad(row.Value))
	}
	op.OK(lsmRows(strings.Join(texts, " ")))
	return true
}

// pad makes a value longer by repeating it, so that it takes several sectors on disk.
func (l *lsmClients) pad(value string) string {
	if value == "" {
		return ""
	}
	return strings.Repeat(value+" ", 1+l.value/(len(value)+1))
}

// describeUnpadded describes the messages with a padded value by the value that the client has drawn.
func describeUnpadded(v any) string {
	switch m := v.(type) {
	case *lsm.Request:
		if m.Scan == nil && m.Input.F == history.Write {
			return fmt.Sprintf("write %s %s", m.Input.Key, describePadded(m.Input.Value))
		}
	case *lsm.Answer:
		if m.Output.Found {
			return "the value is " + describePadded(m.Output.Value)
		}
	}
	return ""
}

func describePadded(text string) string {
	value, _, _ := strings.Cut(text, " ")
	return fmt.Sprintf("%.20q, padded to %d bytes", value, len(text))
}

// unpad returns the value that was padded. If the text is another one, its damage is visible.
func (l *lsmClients) unpad(text string) string {
	value, _, _ := strings.Cut(text, " ")
	if text == l.pad(value) {
		return value
	}
	return fmt.Sprintf("%.10q and damaged data", value)
}
