package maelstrom

import (
	"fmt"
	"math/bits"

	"seedbed.example/checkers"
	properties "seedbed.example/checkers/workload"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/history"
)

// A workload is the operations of one run, and their check.
type workload interface {
	// operate draws an operation, and carries it out.
	operate(c *client)
	check() (checkers.Verdict, []checkers.Violation)
}

// A finisher is a workload whose clients have a final operation, after the cluster has had time to recover.
type finisher interface{ finish(c *client) }

var workloads = []struct {
	name string
	make func(c *cluster) workload
}{
	{"lin-kv", newRegisters},
	{"echo", newEcho},
	{"unique-ids", newUniqueIDs},
	{"broadcast", func(c *cluster) workload {
		return &set{cluster: c, add: "broadcast", element: "message", all: "messages"}
	}},
	{"g-set", func(c *cluster) workload { return &set{cluster: c, add: "add", element: "element", all: "value"} }},
	{"g-counter", func(c *cluster) workload { return &counter{cluster: c, deltas: []int64{1, 2, 3, 4, 0}} }},
	{"pn-counter", func(c *cluster) workload {
		return &counter{cluster: c, deltas: []int64{1, -1, 2, -2, 3, -3, 4, -4, -5, 0}}
	}},
	{"kafka", newKafka},
	{"txn-list-append", func(c *cluster) workload { return newTransactions(c, history.Append) }},
	{"txn-rw-register", func(c *cluster) workload { return newTransactions(c, history.Write) }},
}

// Workloads returns the names of the workloads. The first is the default.
func Workloads() (names []string) {
	for _, w := range workloads {
		names = append(names, w.name)
	}
	return names
}

func newWorkload(c *cluster) workload {
	for _, w := range workloads {
		if w.name == c.values["workload"] {
			return w.make(c)
		}
	}
	panic("the scenario has checked the name")
}

// echo is the workload in which a node returns what it gets.
type echo struct {
	wrong []checkers.Violation
}

func newEcho(c *cluster) workload {
	c.availability = 1 // Maelstrom takes a missing reply for a wrong one
	e := &echo{}
	c.driver().CheckEarly(func(*history.History) bool { return e.wrong != nil })
	return e
}

func (e *echo) operate(c *client) {
	text := fmt.Sprint("Please echo ", c.draw(128))
	r := c.do("echo", text, func() (reply, history.Output) {
		r := c.call("echo", fields{"echo": text}, anyField("echo"))
		return r, found(r.object["echo"])
	})
	if r.outcome == history.OK {
		c.cluster.world.Examined("echoes were compared with their requests", 1)
	}
	if got := canonical(r.object["echo"]); r.outcome == history.OK && got != string(encode(text)) && e.wrong == nil {
		e.wrong = append(e.wrong, violation("echo", "wrong echo", fmt.Sprintf("%s answered %q with %s", c.node, text, got),
			&c.cluster.world.History().Operations()[c.operation]))
	}
}

func (e *echo) check() (checkers.Verdict, []checkers.Violation) { return verdictOf(e.wrong) }

func verdictOf(found []checkers.Violation) (checkers.Verdict, []checkers.Violation) {
	if len(found) > 0 {
		return checkers.Violated, found
	}
	return checkers.Holds, nil
}

// uniqueIDs is the workload in which nodes generate IDs.
type uniqueIDs struct {
	satisfied func() (checkers.Verdict, []checkers.Violation)
}

func newUniqueIDs(c *cluster) workload {
	return uniqueIDs{runner.Satisfies(c.world, properties.UniqueIDs{})}
}

func (uniqueIDs) operate(c *client) {
	c.do("generate", history.Input{F: history.Generate}, func() (reply, history.Output) {
		r := c.call("generate", nil, anyField("id"))
		return r, found(r.object["id"])
	})
}

func (u uniqueIDs) check() (checkers.Verdict, []checkers.Violation) { return u.satisfied() }

// keys are those of transactions and logs. Some are in use at a time, and each is replaced after a number of writes.
type keys struct {
	active []int
	writes []int // for each key that there has been
	most   int
}

func newKeys(c *cluster) *keys {
	k := &keys{most: c.values.Int("max-writes-per-key")}
	for key := range c.values.Int("key-count") {
		k.active, k.writes = append(k.active, key), append(k.writes, 0)
	}
	return k
}

// draw returns a key in use, each one half as often as the one before. For a write it also returns the value, which
// the key has not had before.
func (k *keys) draw(c *client, write bool) (key, value int) {
	place := &k.active[bits.TrailingZeros32(^uint32(c.draw(1<<30)))%len(k.active)]
	if write && k.writes[*place] == k.most {
		*place, k.writes = len(k.writes), append(k.writes, 0)
	}
	if write {
		k.writes[*place]++
	}
	return *place, k.writes[*place]
}
