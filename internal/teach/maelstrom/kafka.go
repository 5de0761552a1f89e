package maelstrom

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"seedbed.example/checkers"
	properties "seedbed.example/checkers/workload"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/history"
)

// kafka is the workload with logs. Clients send records, poll the logs that they are assigned, and commit the offsets
// that they have polled. When they get a new log, they begin at its committed offset.
type kafka struct {
	cluster   *cluster
	keys      *keys
	positions []offsets // of each client: what it polls next
	highest   offsets   // that was acknowledged
	committed offsets   // one more than the highest that a client has asked to commit
	sends     map[string][]sent
	jumps     []jump
	satisfied func() (checkers.Verdict, []checkers.Violation)
}

// A sent is an acknowledged record.
type sent struct {
	offset    int64
	operation int // as an index in the history
}

// A jump is a reply that lets a client pass over some offsets. It is wrong if one of them has a record.
type jump struct {
	key       string
	from, to  int64
	operation int
	committed bool // it is the reply to list_committed_offsets, and not to poll
}

// offsets has one for each key.
type offsets map[string]int64

func newKafka(c *cluster) workload {
	return &kafka{
		cluster: c, keys: newKeys(c), positions: make([]offsets, c.values.Int("clients")),
		highest: offsets{}, committed: offsets{}, sends: map[string][]sent{},
		satisfied: runner.Satisfies(c.world, properties.Kafka{}),
	}
}

func (k *kafka) operate(c *client) {
	switch kind := c.draw(128); {
	case kind < 56:
		k.send(c)
	case kind < 112:
		if len(k.positions[c.index]) > 0 || k.assign(c) {
			k.poll(c)
		}
	case kind < 126:
		k.assign(c)
	default: // the client crashes, and another one takes its place
		k.setPositions(c, nil)
	}
}

func (k *kafka) send(c *client) {
	key, value := k.keys.draw(c, true)
	record := history.Record{Key: strconv.Itoa(key), Value: strconv.Itoa(value)}
	c.do("send", history.SendRecords(record), func() (reply, history.Output) {
		r := c.call("send", fields{"key": record.Key, "msg": value}, field{"offset", "an integer, 0 or more", isOffset})
		if r.outcome == history.OK {
			record.Offset, _ = integer(r.object["offset"])
			k.highest[record.Key] = max(k.highest[record.Key], record.Offset)
			k.sends[record.Key] = append(k.sends[record.Key], sent{record.Offset, c.operation})
		}
		return r, history.Records(record)
	})
}

func isOffset(raw json.RawMessage) bool {
	n, ok := integer(raw)
	return ok && n >= 0
}

// assign gives the client a few of the keys that are in use. It reports whether that has succeeded.
func (k *kafka) assign(c *client) bool {
	var names []string
	for range 1 + c.draw(3) {
		key, _ := k.keys.draw(c, false)
		names = append(names, strconv.Itoa(key))
	}
	names = slices.Compact(slices.Sorted(slices.Values(names)))
	in := history.Input{F: history.Assign, Value: history.Elements(names...).Value}
	return c.do("list_committed_offsets", in, func() (reply, history.Output) {
		r := c.call("list_committed_offsets", fields{"keys": names},
			objectField("offsets", "an object with an integer for each key", isInteger))
		if r.outcome != history.OK {
			r.outcome = history.Failed // the client keeps its keys
			return r, history.Output{}
		}
		committed, _, _ := members(r.object["offsets"])
		old, positions := k.positions[c.index], offsets{}
		for _, name := range names {
			if position, ok := old[name]; ok {
				positions[name] = position
			} else {
				position, _ = integer(committed[name])
				positions[name] = max(position, 0)
				k.jump(jump{name, k.committed[name], position, c.operation, true})
			}
		}
		k.positions[c.index] = positions
		return r, history.Output{}
	}).outcome == history.OK
}

// setPositions changes where a client polls without asking a node.
func (k *kafka) setPositions(c *client, positions offsets) {
	assign := func(names ...string) {
		c.Invoke(history.Input{F: history.Assign, Value: history.Elements(names...).Value}).OK(history.Output{})
	}
	if len(k.positions[c.index]) > 0 {
		assign()
	}
	if k.positions[c.index] = positions; len(positions) > 0 {
		assign(slices.Sorted(maps.Keys(positions))...)
	}
}

var polledRecords = objectField("msgs", "an object with an array of pairs [offset, message] for each key",
	func(raw json.RawMessage) bool {
		return eachElement(raw, func(raw json.RawMessage) bool {
			pair, ok := elements(raw)
			return ok && len(pair) == 2 && isOffset(pair[0])
		})
	})

// poll polls the client's logs, and commits what it has got.
func (k *kafka) poll(c *client) {
	positions, polled := k.positions[c.index], offsets{}
	c.do("poll", history.Input{F: history.Poll}, func() (reply, history.Output) {
		r := c.call("poll", fields{"offsets": positions}, polledRecords)
		if r.outcome != history.OK {
			r.outcome = history.Failed // a poll changes nothing in the node
			return r, history.Output{}
		}
		var records []history.Record
		logs, names, _ := members(r.object["msgs"])
		for _, name := range names {
			var pairs [][2]json.RawMessage
			_ = json.Unmarshal(logs[name], &pairs) // the reply was checked
			for i, pair := range pairs {
				offset, _ := integer(pair[0])
				if i == 0 {
					k.jump(jump{name, positions[name], offset, c.operation, false})
				}
				records = append(records, history.Record{Key: name, Value: canonical(pair[1]), Offset: offset})
				polled[name], positions[name] = max(polled[name], offset), max(positions[name], offset+1)
				k.committed[name] = max(k.committed[name], offset+1)
			}
		}
		return r, history.Records(records...)
	})
	if len(polled) > 0 {
		c.cluster.countRequest("commit_offsets", c.operation, c.call("commit_offsets", fields{"offsets": polled}))
	}
}

// finish polls all logs from their beginning, until the client has all that was acknowledged or the time is up.
func (k *kafka) finish(c *client) {
	positions := offsets{}
	for key := range k.highest { //seedbed:allow it copies the keys of a map
		positions[key] = 0
	}
	k.setPositions(c, positions)
	behind := func(key string) bool { return positions[key] <= k.highest[key] }
	keys := slices.Sorted(maps.Keys(positions))
	for end := c.Elapsed() + shortRecovery; slices.ContainsFunc(keys, behind) && c.Elapsed() < end; {
		before := maps.Clone(positions)
		if k.poll(c); maps.Equal(before, positions) {
			c.Sleep(shortRecovery / 10)
		}
	}
}

func (k *kafka) jump(j jump) {
	if j.from < j.to {
		k.jumps = append(k.jumps, j)
	}
}

// check adds to the property of logs what only the messages show, and no history has: the offsets in a request to poll
// and in the reply to list_committed_offsets.
func (k *kafka) check() (checkers.Verdict, []checkers.Violation) {
	verdict, found := k.satisfied()
	if verdict == checkers.Violated {
		return verdict, found
	}
	operations := k.cluster.world.History().Operations()
	for _, j := range k.jumps {
		i := slices.IndexFunc(k.sends[j.key], func(s sent) bool { return j.from <= s.offset && s.offset < j.to })
		if i < 0 {
			continue
		}
		op, skipped := &operations[j.operation], k.sends[j.key][i]
		node := k.cluster.nodeOf(op.Client)
		kind, reason := "poll skip", fmt.Sprintf("%s answered a poll of the log %s from offset %d with offset %d, "+
			"although offset %d has a record", node, j.key, j.from, j.to, skipped.offset)
		if j.committed {
			kind, reason = "uncommitted offset", fmt.Sprintf("%s says that the log %s is committed up to offset %d, "+
				"but no client has committed the record at %d", node, j.key, j.to, skipped.offset)
		}
		return verdictOf([]checkers.Violation{violation("kafka", kind, reason, op, &operations[skipped.operation])})
	}
	return verdict, found
}
