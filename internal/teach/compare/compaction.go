package compare

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/protocols/lsm"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
	"seedbed.example/storage"
)

// A Policy says how a storage engine compacts its tables.
type Policy struct {
	Name, Summary string
	compaction    lsm.Compaction
}

// Policies are the policies that are compared.
var Policies = []Policy{
	{"levelled", "each level is one sorted run, up to 4 times as large as the one above", lsm.Levelled},
	{"tiered", "when a level has 4 runs, they are merged into one run of the next level", lsm.Tiered},
	{"none", "tables are never merged", lsm.NoCompaction},
}

// A PolicyResult is what a [Policy] costs. Amplifications are in percent.
type PolicyResult struct {
	Policy  string `json:"policy"`
	Written int    `json:"writeAmplificationPercent"` // bytes written to tables and logs, for those that clients have written
	Space   int    `json:"spaceAmplificationPercent"` // bytes that tables take on average, for those of the newest values
	Read    int    `json:"blocksPer100Reads"`         // of a key
	Scanned int    `json:"blocksPer100Scans"`         // of ten rows

	Stalls  int           `json:"stalls"` // how often writes have waited for the disk to catch up
	Stalled time.Duration `json:"stalledNanoseconds"`
	Writes  Tail          `json:"writes"` // while most operations are writes
	Reads   Tail          `json:"reads"`  // while most operations are reads
	Scans   Tail          `json:"scans"`
}

// A Tail is how long operations took.
type Tail struct {
	Median  time.Duration `json:"medianNanoseconds"`
	Slow    time.Duration `json:"p99Nanoseconds"`
	Slowest time.Duration `json:"maxNanoseconds"`
}

// The loads of [RunPolicy].
const (
	policyKeys    = 2000
	policyClients = 16
	writesUntil   = 10 * time.Second
	readsUntil    = 15 * time.Second
)

// RunPolicy runs a storage engine under a load of writes, and then of reads.
func RunPolicy(p Policy, seed uint64, set Settings) PolicyResult {
	w := runner.NewWorld(sim.Options{Choices: choice.Seed(seed)})
	defer w.Close()
	disk := w.BaseDisk()
	disk.ReadLatency = storage.Latency{Min: 50 * time.Microsecond, Extra: 50 * time.Microsecond}
	w.SetBaseDisk(disk)
	server := w.AddNode("server", func() sim.Node {
		return lsm.NewServer(lsm.Options{
			Compaction: p.compaction, Block: 1 << 10,
			Memtable: set.of(compactionMemtable) << 10, Bandwidth: set.of(compactionBandwidth) << 10,
		})
	})
	for i := range policyClients {
		w.Go(fmt.Sprint("client ", i+1), func(p *sim.Process) { usePolicy(p, lsm.NewClient(p, server)) })
	}
	r := PolicyResult{Policy: p.Name}
	counts := func() lsm.Counts { return w.Node(server).(*lsm.Server).Counts() }
	const samples = 500
	space := 0
	for i := range samples { // in the second half, when nearly all keys have been written
		w.RunUntil(writesUntil/2 + time.Duration(i+1)*writesUntil/2/samples)
		space += counts().Space
	}
	r.Space = space / samples * 100 / (policyKeys * (len(policyKey(0)) + len(policyValue)))
	before := counts()
	r.Written = (before.Logged + before.Stored) * 100 / before.Written
	r.Stalls, r.Stalled = before.Stalls, before.Stalled
	w.RunUntil(readsUntil + time.Second)
	after := counts()
	r.Read = (after.ReadBlocks - before.ReadBlocks) * 100 / (after.Reads - before.Reads)
	r.Scanned = (after.ScanBlocks - before.ScanBlocks) * 100 / (after.Scans - before.Scans)
	r.Writes = tail(w.History(), 0, func(in any) bool { return in == history.Write })
	r.Reads = tail(w.History(), writesUntil, func(in any) bool { return in == history.Read })
	r.Scans = tail(w.History(), writesUntil, func(in any) bool { return in == "scan" })
	return r
}

var policyValue = strings.Repeat("value ", 16)

func policyKey(i uint64) string { return fmt.Sprintf("key %05d", i) }

// usePolicy writes, reads and scans until the end.
func usePolicy(p *sim.Process, c *lsm.Client) {
	c.Timeout = time.Minute
	draw := p.Rand("operation")
	for n := uint64(0); p.Elapsed() < readsUntil; n++ {
		p.Sleep(draw.Between(0, 10*time.Millisecond))
		key, kind, writes := policyKey(draw.N(policyKeys)), draw.N(100), uint64(90)
		if p.Elapsed() >= writesUntil {
			writes = 10
		}
		var err error
		switch {
		case kind < writes:
			op := p.Invoke(history.Write)
			_, err = c.Do(history.Input{F: history.Write, Key: key, Value: policyValue})
			op.OK(nil)
		case kind%5 == 0:
			op := p.Invoke("scan")
			_, err = c.Range(key, 10)
			op.OK(nil)
		default:
			op := p.Invoke(history.Read)
			_, err = c.Do(history.Input{Key: key})
			op.OK(nil)
		}
		if err != nil {
			panic("compare: " + err.Error())
		}
	}
}

// tail returns how long the operations took that were called after a moment.
func tail(h *history.History, from time.Duration, counts func(input any) bool) Tail {
	var took []time.Duration
	for _, op := range h.Operations() {
		if op.Outcome == history.OK && op.Call >= from && counts(op.Input) {
			took = append(took, op.Return-op.Call)
		}
	}
	slices.Sort(took)
	return Tail{took[len(took)/2], took[len(took)*99/100], took[len(took)-1]}
}

// PoliciesLesson says what the results show.
func PoliciesLesson(r []PolicyResult) string {
	times := func(percent int) string { return fmt.Sprintf("%.1f", float64(percent)/100) }
	return fmt.Sprintf(`For each byte that clients write, levelled compaction writes %s, and tiered compaction %s. In return, its tables take %s times
the space of the data, not %s times, and a scan reads %s blocks, not %s. Reads of a key don't differ, because of the Bloom filters. Compactions that
write more have to keep up with the clients, or writes wait: %v in ten seconds, and %v. Without compaction no write waits for one, but a scan reads
%s blocks, and everything else waits for the disk.`,
		times(r[0].Written), times(r[1].Written), times(r[0].Space), times(r[1].Space), times(r[0].Scanned), times(r[1].Scanned),
		r[0].Stalled.Round(100*time.Millisecond), r[1].Stalled.Round(100*time.Millisecond), times(r[2].Scanned))
}

// compactionComparison compares how a storage engine merges its tables.
func compactionComparison() Comparison {
	const setup = `A storage engine (an LSM tree) has one disk. Each of 16 clients sends an operation, and the next one up to 10 ms after the answer. The
operations are on 2,000 keys with values of 100 bytes: for ten seconds 90% of them are writes, and then 10% for five seconds. The others read a key or, one in
five, scan ten rows. Tables are compacted at 1 MB a second.`
	return study[Policy, PolicyResult]{
		id: "compaction", question: "what does it cost to keep a storage engine sorted?", setup: setup,
		sliders:  []Slider{compactionBandwidth, compactionMemtable},
		variants: Policies, terms: each(Policies, func(p Policy) Row { return Row{p.Name, p.Summary} }),
		run: RunPolicy, lesson: PoliciesLesson, charts: compactionCharts,
		table: func(table io.Writer, results []PolicyResult) {
			fmt.Fprintf(table, "\tbytes written\tspace\tblocks a read\tblocks a scan\tstalls\twrites\treads\tscans\n")
			times := func(percent int) string { return fmt.Sprintf("%.1f", float64(percent)/100) }
			tail := func(t Tail) string {
				return strings.Join(each([]time.Duration{t.Median, t.Slow, t.Slowest}, milliseconds), ", ")
			}
			for _, r := range results {
				fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%s\t%d, %s\t%s\t%s\t%s\n", r.Policy, times(r.Written), times(r.Space), times(r.Read), times(r.Scanned),
					r.Stalls, r.Stalled.Round(time.Millisecond), tail(r.Writes), tail(r.Reads), tail(r.Scans))
			}
		},
		legend: paragraph(`(bytes written: for each byte that clients write; space: for each byte of the data. Stalls: how often writes have waited for a flush or a compaction, and how
long together. Writes, reads, scans: latency in ms, median, 99th percentile and maximum, of writes in the first ten seconds and of the others after them.)`),
	}.comparison()
}
