package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"golang.org/x/exp/stats"

	"seedbed.example/internal/search/explore"
)

// A bug is a known bug of released software.
type bug struct {
	name    string // of its section in known-bugs.md
	release        // that has it
	test    string
	strict  bool   // the test has the flag -strict
	fix     string // the version without the bug, or a patch as in [release]
	ignore  string // failures of other kinds; "" for those that the test ignores
}

const (
	etcdraft = "integrations/etcdraft/"
	stores   = "integrations/stores"

	// Patterns of failures to ignore.
	allButStale = "^(liveness|panic)|reads by lease"
	allButStuck = "^(linearizability|panic)"
	nothing     = "^$"

	endlessTransfer = "a leadership transfer is in progress"
)

func coreos(name, version, ignore string) bug {
	r := release{dir: etcdraft + "coreos", module: "github.com/coreos/etcd", version: version + "+incompatible"}
	return bug{name: name, release: r, test: "TestRaft", fix: "known-bugs#" + name, ignore: ignore}
}

var bugs = []bug{
	coreos("etcdraft-added-twice", "v3.0.0", allButStuck),
	coreos("etcdraft-early-read", "v3.1.0", allButStale),
	coreos("etcdraft-pre-vote-term", "v3.2.26", allButStuck+"|checks quorum"),
	coreos("etcdraft-pre-vote-stuck", "v3.3.27", allButStuck),
	coreos("etcdraft-learner-read", "v3.3.27", allButStale),
	{name: "etcdraft-auto-leave", release: release{dir: etcdraft + "etcd34", module: "go.etcd.io/etcd"}, test: "TestRaft", fix: "known-bugs#etcdraft-auto-leave", ignore: "^(linearizability|liveness)"},
	{name: "etcdraft-read-context", release: release{dir: etcdraft + "raft36", module: "go.etcd.io/raft/v3"}, test: "TestRaft", fix: "known-bugs#etcdraft-read-context", ignore: allButStale},
	{name: "hashicorp-raft-verify-leader", release: release{dir: "integrations/raft", module: "github.com/hashicorp/raft"}, test: "TestTransfers", fix: "hashicorp-raft-verify-leader#Patch", ignore: endlessTransfer},
	{name: "goleveldb-manifest", release: release{dir: stores, module: "github.com/syndtr/goleveldb", version: "v1.0.0"}, test: "TestGoleveldb", fix: "v1.0.1-0.20220721030215-126854af5e6d"},
	{name: "tidwall-wal-torn-write", release: release{dir: stores, module: "github.com/tidwall/wal"}, test: "TestWAL", fix: "tidwall-wal-torn-write#Patch", ignore: "JSON|invalid character"},
	{name: "rosedb-wal-torn-write", release: release{dir: stores, module: "github.com/rosedblabs/wal"}, test: "TestRosedbWAL", fix: "rosedb-wal-torn-write#Patch", ignore: nothing},
	{name: "badger-empty-file", release: release{dir: stores, module: "github.com/dgraph-io/badger/v4"}, test: "TestBadger", fix: "badger-empty-file#Patch", ignore: nothing},
	{name: "buntdb-shrink", release: release{dir: stores, module: "github.com/tidwall/buntdb", version: "v1.3.2"}, test: "TestBuntDB", fix: "v1.4.0"},
	{name: "bbolt-directory", release: release{dir: stores, module: "go.etcd.io/bbolt"}, test: "TestBbolt", strict: true, fix: "names-of-new-files#bbolt"},
	{name: "nats-stream-checksum", release: release{dir: "integrations/nats", module: "github.com/nats-io/nats-server/v2", version: "v2.15.2"}, test: "TestServer", fix: "v2.15.4"},
}

// fixed returns the release without the bug.
func (b *bug) fixed() release {
	r := b.release
	if strings.Contains(b.fix, "#") {
		r.patch = b.fix
	} else {
		r.version = b.fix
	}
	return r
}

// knownBugs hunts for known bugs, several times for each, and makes the table of how hard they are to find. If write
// is set, it saves the report of one failure of each.
func knownBugs(ctx context.Context, starts int, match string, write bool) (string, error) {
	selected, err := regexp.Compile(match)
	if err != nil {
		return "", err
	}
	if starts < 1 {
		return "", fmt.Errorf("-starts %d: want at least 1", starts)
	}
	temp, err := os.MkdirTemp("", "bugs")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(temp)
	rows := table{{"bug", "version", "runs", "seconds", "CPU seconds", "shrunk to: faults, operations", "runs without the bug"}}
	var failed []error
	var current hunted // of etcd's Raft
	for _, b := range bugs {
		if !selected.MatchString(b.name) || ctx.Err() != nil {
			continue
		}
		row, report, err := b.row(ctx, temp, starts, &current)
		if err == nil && write {
			err = os.WriteFile(filepath.Join(findings, "reports", b.name+".txt"), []byte(report), 0o644)
		}
		if err != nil {
			fmt.Fprintf(os.Stderr, "%s: %v\n", b.name, err) // now, since the others take many minutes
			failed = append(failed, fmt.Errorf("%s failed, see above", b.name))
			continue
		}
		fmt.Fprintln(os.Stderr, row)
		rows = append(rows, row)
	}
	return rows.String(), errors.Join(append(failed, ctx.Err())...)
}

func (b *bug) row(ctx context.Context, temp string, starts int, current *hunted) (row []string, report string, err error) {
	broken, version, err := b.build(ctx, temp)
	if err != nil {
		return nil, "", err
	}
	fixed, _, err := b.fixed().build(ctx, temp)
	if err != nil {
		return nil, "", err
	}
	broken.dir = filepath.Dir(broken.path) // failures are saved there
	fixed.dir = broken.dir
	var seeds []uint64
	var runs, seconds, cpu []float64
	for start := range uint64(starts) {
		from := start * explore.SeedDistance
		e, err := firstFixedFailure(b.hunter(ctx, broken), b.hunter(ctx, fixed), from)
		if err != nil {
			return nil, "", err
		}
		fmt.Fprintf(os.Stderr, "%s: hunt %d of %d: %d runs, %.1f s\n", b.name, start+1, starts, e.runs, e.wall.Seconds())
		seeds = append(seeds, from+e.runs-1)
		runs, seconds, cpu = append(runs, float64(e.runs)), append(seconds, e.wall.Seconds()), append(cpu, e.cpu.Seconds())
	}
	report, size, err := b.shrink(ctx, broken, fixed, seeds)
	if err != nil {
		return nil, "", err
	}
	held, err := b.holds(ctx, temp, fixed, 10*uint64(max(math.Ceil(stats.Median(runs)), 30)), current)
	return []string{
		fmt.Sprintf("[%s](#%[1]s)", b.name), version, quartiles("%.0f", runs), quartiles("%.1f", seconds), quartiles("%.1f", cpu),
		fmt.Sprintf("[%s](reports/%s.txt)", size, b.name), held,
	}, report, err
}

// quartiles formats the median and the quartiles of values: "5 (2 to 9)".
func quartiles(format string, values []float64) string {
	q := stats.Quantiles(values, 0.5, 0.25, 0.75)
	return fmt.Sprintf(format+" ("+format+" to "+format+")", q[0], q[1], q[2])
}

// run runs the test of the bug with these variables.
func (b *bug) run(ctx context.Context, binary *testBinary, env ...string) (string, time.Duration, error) {
	return binary.runTest(ctx, b.test, b.strict, b.ignore, env...)
}

// An effort is what a hunt took.
type effort struct {
	runs      uint64 // with the failing one; 0 if none failed
	wall, cpu time.Duration
}

// A hunter runs seeds until one fails.
type hunter func(from, seeds uint64) (effort, error)

func (b *bug) hunter(ctx context.Context, binary *testBinary) hunter {
	return func(from, seeds uint64) (effort, error) {
		begin := time.Now()
		output, cpu, err := b.run(ctx, binary, "SEEDBED_HUNTS=1", fmt.Sprint("SEEDBED_FROM=", from), fmt.Sprint("SEEDBED_SEEDS=", seeds))
		e := effort{wall: time.Since(begin), cpu: cpu}
		at := strings.Index(output, `{"hunts"`)
		if err != nil || at < 0 {
			return e, cmp.Or(err, fmt.Errorf("%s measured nothing:\n%s", b.test, output))
		}
		var result struct{ Runs []uint64 }
		err = json.NewDecoder(strings.NewReader(output[at:])).Decode(&result)
		if len(result.Runs) > 0 {
			e.runs = result.Runs[0]
		}
		return e, err
	}
}

// firstFixedFailure hunts until a seed fails that does not fail with the fix. Other failures are those of other bugs.
func firstFixedFailure(broken, fixed hunter, from uint64) (total effort, err error) {
	const most = 50_000
	for total.runs < most {
		e, err := broken(from+total.runs, most-total.runs)
		if err != nil {
			return total, err
		}
		if e.runs == 0 {
			break
		}
		total = effort{total.runs + e.runs, total.wall + e.wall, total.cpu + e.cpu}
		if again, err := fixed(from+total.runs-1, 1); err != nil || again.runs == 0 {
			return total, err
		}
	}
	return total, fmt.Errorf("not found in %d runs from seed %d", most, from)
}

var (
	shrunkReport = regexp.MustCompile(`(?s)seed \d+ failed\n.*?Shrunk from .*? to (\d+) and (\d+), .*?\n`)
	indentation  = regexp.MustCompile(`(?m)^ {8}`)
)

// shrink returns the report and the size of the first failure that the fix still repairs after it was shrunk.
func (b *bug) shrink(ctx context.Context, broken, fixed *testBinary, seeds []uint64) (report, size string, err error) {
	var output string
	for _, seed := range seeds {
		if err := ctx.Err(); err != nil {
			return "", "", err
		}
		from := fmt.Sprint("SEEDBED_FROM=", seed)
		output, _, _ = b.run(ctx, broken, from, "SEEDBED_SEEDS=1") // fails
		match := shrunkReport.FindStringSubmatch(strings.Replace(output, " (run 1)", "", 1))
		output, _, _ = b.run(ctx, fixed, from, "SEEDBED_SEEDS=1") // the saved run goes first
		if err := os.RemoveAll(filepath.Join(broken.dir, "testdata")); err != nil {
			return "", "", err
		}
		if match != nil && strings.Contains(output, "passes now") {
			return indentation.ReplaceAllString(match[0], ""), match[1] + ", " + match[2], nil
		}
	}
	return "", "", fmt.Errorf("no failure shrinks to one that the fix repairs. With the fix, the last one prints:\n%s", output)
}

// holds runs seeds without the bug, none of which may fail, and describes the result. Old versions of etcd's Raft have several
// bugs of each kind, so for them it runs the current one, unless it has had enough runs already.
func (b bug) holds(ctx context.Context, temp string, fixed *testBinary, seeds uint64, current *hunted) (text string, err error) {
	version, done := b.fix, new(hunted)
	if b.fixed().patch != "" {
		version = "patched"
	}
	if strings.HasPrefix(b.dir, etcdraft) {
		s := systems[slices.IndexFunc(systems, func(s system) bool { return strings.HasPrefix(s.dir, etcdraft) })]
		if fixed, version, err = s.build(ctx, temp); err != nil {
			return "", err
		}
		b.ignore, done = "", current
	}
	if done.Runs < seeds {
		output, cpu, err := b.run(ctx, fixed, fmt.Sprint("SEEDBED_FROM=", done.Runs), fmt.Sprint("SEEDBED_SEEDS=", seeds-done.Runs))
		if err == nil {
			err = done.add(output, cpu)
		}
		if err != nil {
			return "", err
		}
	}
	text = fmt.Sprintf("%s: %s hold", version, count(done.Runs-done.Known))
	if done.Known > 0 {
		text += fmt.Sprintf("; other known failures: %d", done.Known)
	}
	return text, nil
}
