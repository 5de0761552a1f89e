package compare

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/network"
	sharded "seedbed.example/protocols/partition"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
	"seedbed.example/storage"
)

// A Sharding is a way to assign keys to servers, and to move them.
type Sharding struct {
	Name, Summary string
	assignment    sharded.Assignment
	splitOver     int
	stop          bool
}

// Shardings are the ways that are compared.
var Shardings = []Sharding{
	{Name: "ring", Summary: "consistent hashing, with one point on the ring for each server", assignment: sharded.Ring{Virtual: 1}},
	{Name: "stop first", Summary: "like ring, but the old owner stops to serve a shard before it copies it", assignment: sharded.Ring{Virtual: 1}, stop: true},
	{Name: "virtual nodes", Summary: "consistent hashing, with 100 points for each server", assignment: sharded.Ring{Virtual: 100}},
	{Name: "ranges", Summary: "keys in order, in ranges that are split when they have more than 100 keys", assignment: sharded.Ranges{}, splitOver: 100},
	{Name: "modulo", Summary: "the hash of a key modulo the number of servers", assignment: sharded.Modulo{Slots: shardedServers * (shardedServers + 1)}},
}

// A ShardingResult is what happens when a server is added to ten others.
type ShardingResult struct {
	Sharding string        `json:"sharding"`
	Moved    int           `json:"movedPercent"` // of all keys
	Took     time.Duration `json:"tookNanoseconds"`
	Load     int           `json:"loadPercent"`          // of the busiest of the ten servers, if the mean is 100
	Before   time.Duration `json:"beforeP99Nanoseconds"` // 99 % of the operations were faster
	During   time.Duration `json:"duringP99Nanoseconds"`
	After    time.Duration `json:"afterP99Nanoseconds"`
	HotLoad  int           `json:"hotLoadPercent"` // the same if some keys are popular
	Hot      time.Duration `json:"hotP99Nanoseconds"`
}

const (
	shardedServers  = 10
	shardedKeys     = 5000
	shardingPhase   = 2 * time.Second // before and after the move
	shardedPatience = time.Second     // of clients
)

// RunSharding runs a store whose clients use all keys equally, and adds a server. Then it runs the store with popular keys.
func RunSharding(s Sharding, seed uint64, set Settings) ShardingResult {
	c := newShardedCluster(s, seed, set)
	defer c.Close()
	begins := c.Now()
	c.use(func(random *choice.Stream) string { return shardedKey(int(random.N(shardedKeys))) })
	c.RunFor(shardingPhase)
	before, joins := c.coordinator.Map().Shards, c.Now()
	c.Go("operator", func(p *sim.Process) {
		_, _ = p.Call(c.options.Coordinator, &sharded.Resize{Number: 1, Servers: c.options.Servers}, time.Second)
	})
	c.RunFor(10 * time.Millisecond)
	c.RunWhile(func() bool { return !c.coordinator.Settled() }, sim.MaxTime)
	joined := c.Now()
	c.RunFor(shardingPhase)
	ends := c.Now()
	c.RunFor(shardedPatience) // for the last answers

	r := ShardingResult{Sharding: s.Name, Took: joined - joins, Load: c.busiest(begins, joins, before)}
	r.Before, r.During, r.After = c.p99(begins, joins), c.p99(joins, joined), c.p99(joined, ends)
	for i := range shardedKeys {
		if position := s.assignment.Position(shardedKey(i)); before.Owner(position) != c.coordinator.Map().Shards.Owner(position) {
			r.Moved += 100
		}
	}
	r.Moved /= shardedKeys

	hot := newShardedCluster(s, seed, set)
	defer hot.Close()
	begins = hot.Now()
	hot.use(zipf())
	hot.RunFor(shardingPhase)
	ends = hot.Now()
	hot.RunFor(shardedPatience)
	r.HotLoad, r.Hot = hot.busiest(begins, ends, hot.coordinator.Map().Shards), hot.p99(begins, ends)
	return r
}

// A shardedCluster has all keys on ten servers, and an eleventh one.
type shardedCluster struct {
	*sim.World
	options     sharded.Options
	coordinator *sharded.Coordinator
}

func newShardedCluster(s Sharding, seed uint64, set Settings) *shardedCluster {
	c := &shardedCluster{World: runner.NewWorld(sim.Options{Choices: choice.Seed(seed)})}
	o := sharded.Options{Coordinator: 1, First: shardedServers, Assignment: s.assignment, SplitOver: s.splitOver, Retry: 200 * time.Millisecond}
	if s.stop {
		o.Small = shardedKeys
	}
	var servers []int
	for i := range shardedServers + 1 {
		o.Servers, servers = append(o.Servers, sim.NodeID(i+2)), append(servers, i+2)
	}
	c.options = o
	c.AddNode("coordinator", func() sim.Node { return sharded.NewCoordinator(o) })
	for range o.Servers {
		c.AddNode("server", func() sim.Node { return sharded.NewServer(o) })
	}
	c.RunFor(0)
	c.coordinator = c.Node(o.Coordinator).(*sharded.Coordinator)
	const writers = 20
	for i := range writers {
		c.Go("", func(p *sim.Process) {
			client := sharded.NewClient(p, o)
			for n := i; n < shardedKeys; n += writers {
				if _, err := client.Do(history.Input{F: history.Write, Key: shardedKey(n), Value: shardedValue}); err != nil {
					panic(err)
				}
			}
		})
	}
	c.RunWhile(func() bool { return !c.ClientsFinished() || !c.coordinator.Settled() }, sim.MaxTime)
	for _, id := range o.Servers {
		c.Disk(id).SetConditions(storage.Conditions{SyncLatency: storage.Latency{Min: 2 * time.Millisecond, Extra: 4 * time.Millisecond}})
	}
	c.Network().Impose(network.Condition{From: servers, To: servers,
		Bandwidth: 1000 * int64(set.of(shardingBandwidth))})
	return c
}

// use adds 50 clients. A half of their operations are writes.
func (c *shardedCluster) use(key func(random *choice.Stream) string) {
	for i := range 50 {
		c.Go(fmt.Sprint("client ", i+1), func(p *sim.Process) {
			client, keys, pause, write := sharded.NewClient(p, c.options), p.Rand("key"), p.Rand("pause"), p.Rand("write")
			client.Deadline, client.Try = shardedPatience, shardedPatience
			for {
				in := history.Input{Key: key(keys)}
				if write.N(2) == 1 {
					in.F, in.Value = history.Write, shardedValue
				}
				do(p, client, in)
				p.Sleep(pause.Between(0, 30*time.Millisecond))
			}
		})
	}
}

// p99 returns how long the slowest operations took that were called in this time. 99 % were faster.
func (c *shardedCluster) p99(from, to time.Duration) time.Duration {
	var all []time.Duration
	for _, op := range c.History().Operations() {
		switch {
		case op.Call < from || op.Call >= to:
		case op.Outcome == history.OK:
			all = append(all, op.Return-op.Call)
		default:
			all = append(all, shardedPatience)
		}
	}
	slices.Sort(all)
	return all[len(all)*99/100]
}

// busiest returns how many operations the busiest server got in this time, in percent of the mean.
func (c *shardedCluster) busiest(from, to time.Duration, shards sharded.Shards) int {
	load, all := make([]int, len(c.options.Servers)+2), 0
	for _, op := range c.History().Operations() {
		if op.Call >= from && op.Call < to {
			load[shards.Owner(c.options.Assignment.Position(op.Input.(history.Input).Key))]++
			all++
		}
	}
	return slices.Max(load) * shardedServers * 100 / all
}

var shardedValue = strings.Repeat("v", 1000)

func shardedKey(i int) string { return fmt.Sprintf("user %04d", i) }

// zipf returns a function that draws keys with Zipf's distribution: the most popular one gets 11 % of all
// operations, the second one half as many, and so on.
func zipf() func(random *choice.Stream) string {
	sums, sum := make([]uint64, shardedKeys), uint64(0)
	for i := range sums {
		sum += 1_000_000 / uint64(i+1)
		sums[i] = sum
	}
	return func(random *choice.Stream) string {
		rank, _ := slices.BinarySearch(sums, 1+random.N(sum))
		return shardedKey(rank * 1999 % shardedKeys) // popular keys are not neighbours
	}
}

// ShardingLesson says what the results show.
func ShardingLesson(r []ShardingResult) string {
	const round = time.Millisecond
	return fmt.Sprintf("A new server should get 1/%d of the keys, which is %d%%. Modulo moves %d%%, and the others about as few as possible. But with one point for each server, a ring gives the busiest one %d%% of the mean load; with 100 points it is %d%%. A move that copies a shard before it stops the old owner is hardly noticed: 99%% of the operations take up to %v. If the owner stops first, it is %v. If some keys are popular, no assignment helps: the server with the most popular one has %d%% of the mean load or more.",
		shardedServers+1, 100/(shardedServers+1), r[4].Moved, r[0].Load, r[2].Load, r[0].During.Round(round), r[1].During.Round(round), min(r[0].HotLoad, r[2].HotLoad, r[3].HotLoad, r[4].HotLoad))
}

// shardingComparison compares ways to divide keys among servers.
func shardingComparison() Comparison {
	const setup = `Ten servers have 5,000 keys, and 50 clients read and write them. After two seconds, an eleventh server is added, and gets its keys
from the others. They copy up to 1 MB a second, which is 1,000 keys. A write takes 2 to 6 ms. Then the same without a new server, but with popular keys: one gets 11% of all
operations, the second half as many, the third a third, and so on.`
	return study[Sharding, ShardingResult]{
		id: "sharding", question: "how are keys divided among servers, and what moves when one is added?", setup: setup,
		sliders:  []Slider{shardingBandwidth},
		variants: Shardings, terms: each(Shardings, func(s Sharding) Row { return Row{s.Name, s.Summary} }),
		run: RunSharding, lesson: ShardingLesson, charts: shardingCharts,
		table: func(table io.Writer, results []ShardingResult) {
			fmt.Fprintf(table, "\tkeys moved\ttook\tbusiest server\tp99 before\tduring\tafter\tpopular keys: busiest server\tp99\n")
			for _, r := range results {
				fmt.Fprintf(table, "%s\t%d%%\t%.1fs\t%d%%\t%s ms\t%s ms\t%s ms\t%d%%\t%s ms\n", r.Sharding, r.Moved, r.Took.Seconds(), r.Load,
					milliseconds(r.Before), milliseconds(r.During), milliseconds(r.After), r.HotLoad, milliseconds(r.Hot))
			}
		},
		legend: paragraph("(busiest server: its load, if the mean of all ten is 100%; p99: 99% of the operations were faster)"),
	}.comparison()
}
