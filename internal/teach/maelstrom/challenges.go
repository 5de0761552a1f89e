package maelstrom

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// A Challenge is a stage of Gossip Glomers (https://fly.io/dist-sys), a series of exercises by Fly.io and Kyle
// Kingsbury.
type Challenge struct {
	ID    string // such as "3c"
	Title string
	Task  string
	Flags []string // of its published command, without --bin
	Runs  uint64   // that a check makes with these flags; fewer if a run has many operations or nodes

	// Target has figures that a solution must stay below. It is nil if there are none.
	Target *Figures
}

// Challenges returns all stages in their order.
func Challenges() []Challenge {
	const (
		broadcast = "-w broadcast --time-limit 20 "
		efficient = broadcast + "--node-count 25 --rate 100 --latency 100"
		kafka     = "-w kafka --concurrency 2n --time-limit 20 --rate 1000 --node-count "
		txn       = "-w txn-rw-register --concurrency 2n --time-limit 20 --rate 1000 --availability total "
	)
	flags := strings.Fields
	return []Challenge{
		{"1", "Echo", `Answer each request "echo" with "echo_ok" and the same field "echo".`,
			flags("-w echo --node-count 1 --time-limit 10"), 100, nil},
		{"2", "Unique IDs", `Answer each request "generate" with "generate_ok" and an "id" that no node has returned ` +
			`before. Every node must answer, even while it is cut off from the others.`,
			flags("-w unique-ids --time-limit 30 --rate 1000 --node-count 3 --availability total --nemesis partition"),
			3, nil},
		{"3a", "Broadcast on one node", `Keep the "message" of each request "broadcast", and answer with "broadcast_ok". ` +
			`Answer "read" with "read_ok" and all of them in "messages", and "topology" with "topology_ok".`,
			flags(broadcast + "--node-count 1 --rate 10"), 100, nil},
		{"3b", "Broadcast on several nodes", `Pass each message on, so that a read on any node has it within a few ` +
			`seconds. The request "topology" suggests neighbors for each node.`,
			flags(broadcast + "--node-count 5 --rate 10"), 100, nil},
		{"3c", "Fault-tolerant broadcast", `Partitions now drop messages between nodes. Each acknowledged message must ` +
			`still reach every node in the end.`,
			flags(broadcast + "--node-count 5 --rate 10 --nemesis partition"), 100, nil},
		{"3d", "Fast broadcast", `There are 25 nodes, and each message between them takes 100 ms. Stay below 30 messages ` +
			`per operation, a median stable latency of 400 ms and a maximum of 600 ms. You may ignore the topology.`,
			flags(efficient), 5,
			&Figures{MessagesPerOperation: 30, Median: 400 * time.Millisecond, Max: 600 * time.Millisecond}},
		{"3e", "Frugal broadcast", `In the same cluster, stay below 20 messages per operation, a median stable latency ` +
			`of 1 s and a maximum of 2 s.`,
			flags(efficient), 5, &Figures{MessagesPerOperation: 20, Median: time.Second, Max: 2 * time.Second}},
		{"4", "Grow-only counter", `Answer "add" with "add_ok", and "read" with "read_ok" and a "value". In the end that ` +
			`must be the sum of each "delta" on every node. Keep the counter in the service seq-kv, whose reads can be stale.`,
			flags("-w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition"), 30, nil},
		{"5a", "Kafka-style log on one node", `Keep a log for each "key". A request "send" appends its "msg", and ` +
			`"send_ok" has its "offset". A "poll" has "offsets" by key, and "poll_ok" has "msgs" from there on: for each key ` +
			`an array of pairs [offset, msg]. Keep the "offsets" of "commit_offsets", and return those of the "keys" of ` +
			`"list_committed_offsets" as "offsets".`,
			flags(kafka + "1"), 5, nil},
		{"5b", "Kafka-style log on several nodes", `Clients now use the same logs through different nodes. No offset may ` +
			`be given twice, and no poll may skip a message. The service lin-kv helps.`,
			flags(kafka + "2"), 3, nil},
		{"5c", "Efficient Kafka-style log", `Lower the messages per operation and the latency of your log as far as you ` +
			`can, and keep it correct.`,
			flags(kafka + "2"), 3, nil},
		{"6a", "Transactions on one node", `A request "txn" has micro-operations ["r", key, null] and ["w", key, value] in "txn". ` +
			`Carry them out in order, and answer with "txn_ok" and the same list, with the values read.`,
			flags(txn + "--node-count 1 --consistency-models read-uncommitted"), 5, nil},
		{"6b", "Totally available read uncommitted", `Replicate the writes, and answer even during a partition. The writes ` +
			`of two transactions must be in the same order on all keys.`,
			flags(txn + "--node-count 2 --consistency-models read-uncommitted --nemesis partition"), 3, nil},
		{"6c", "Totally available read committed", `In addition, no transaction may read what another one has aborted or ` +
			`has overwritten itself, and no two may each read from the other.`,
			flags(txn + "--node-count 2 --consistency-models read-committed --nemesis partition"), 3, nil},
	}
}

// OutageFlags returns the flags of a run with a partition of ten minutes, or nil if the stage does not ask for messages
// to outlast one. With the published flags a partition ends within 20 seconds, so a node could give up after that.
func (c Challenge) OutageFlags() []string {
	if c.ID != "3c" {
		return nil
	}
	return slices.Concat(c.Flags, strings.Fields("--nemesis outage --time-limit 600 --rate 0.05"))
}

// OverlapFlags returns the flags of short runs in which handlers overlap. With the published ones most nodes have one
// client, which waits for each answer.
func (c Challenge) OverlapFlags() []string {
	// Of a flag that is given twice, the later one counts.
	return slices.Concat(c.Flags, strings.Fields("--overlap --concurrency 4n --time-limit 4 --rate 100"))
}

// OverlapRuns returns how many runs a check makes with those flags.
func (c Challenge) OverlapRuns() uint64 {
	if c.Target != nil { // it has 25 nodes, and each is a process with a race detector
		return 3
	}
	return 20
}

// Missed describes the figures that are not below the target of the challenge.
func (c Challenge) Missed(f Figures) (missed []string) {
	if c.Target == nil {
		return nil
	}
	got, want := f.Rows(), c.Target.Rows()
	for i, met := range []bool{
		f.MessagesPerOperation < c.Target.MessagesPerOperation, f.Median < c.Target.Median, f.Max < c.Target.Max,
	} {
		if !met {
			missed = append(missed, fmt.Sprintf("%s %s, not below %s", got[i].Name, got[i].Value,
				strings.TrimSuffix(want[i].Value, ".0")))
		}
	}
	return missed
}
