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
	"strconv"
	"strings"

	"golang.org/x/exp/stats"

	"seedbed.example/internal/search/explore"
)

// A bug is a known bug of released software.
type bug struct {
	name    string // of its finding, or of its section in integrations/etcdraft/known-bugs.md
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
	missingEntry    = "panicked: log not found"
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
	{name: "hashicorp-raft-verify-leader", release: release{dir: "integrations/raft", module: "github.com/hashicorp/raft"}, test: "TestTransfers", fix: "hashicorp-raft-verify-leader#Patch", ignore: endlessTransfer + "|" + missingEntry},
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

// knownBugs hunts for known bugs, several times for each, and makes the table of how hard they are to find.
func knownBugs(ctx context.Context, starts int, match string) (string, error) {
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
	rows := table{{"bug", "version", "runs", "without the bug"}}
	var failed []error
	var current hunted // of etcd's Raft
	for _, b := range bugs {
		if !selected.MatchString(b.name) || ctx.Err() != nil {
			continue
		}
		row, err := b.row(ctx, temp, starts, &current)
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

// buildBoth compiles the test with the bug and without it, and returns the version that has it.
func (b *bug) buildBoth(ctx context.Context, temp string) (broken, fixed *testBinary, version string, err error) {
	broken, version, err = b.build(ctx, temp)
	if err != nil {
		return nil, nil, "", err
	}
	fixed, _, err = b.fixed().build(ctx, temp)
	if err != nil {
		return nil, nil, "", err
	}
	broken.dir = filepath.Dir(broken.path) // failures are saved there
	fixed.dir = broken.dir
	return broken, fixed, version, nil
}

func (b *bug) row(ctx context.Context, temp string, starts int, current *hunted) ([]string, error) {
	broken, fixed, version, err := b.buildBoth(ctx, temp)
	if err != nil {
		return nil, err
	}
	var runs []float64
	for start := range uint64(starts) {
		n, err := firstFixedFailure(b.hunter(ctx, broken), b.hunter(ctx, fixed), start*explore.SeedDistance)
		if err != nil {
			return nil, err
		}
		fmt.Fprintf(os.Stderr, "%s: hunt %d of %d: %d runs\n", b.name, start+1, starts, n)
		runs = append(runs, float64(n))
	}
	held, err := b.holds(ctx, temp, fixed, 10*uint64(max(math.Ceil(stats.Median(runs)), 30)), current)
	return []string{b.name, version, quartiles("%.0f", runs), held}, err
}

// quartiles formats the median and the quartiles of values: "5 (2 to 9)".
func quartiles(format string, values []float64) string {
	q := stats.Quantiles(values, 0.5, 0.25, 0.75)
	return fmt.Sprintf(format+" ("+format+" to "+format+")", q[0], q[1], q[2])
}

// run runs the test of the bug with these variables.
func (b *bug) run(ctx context.Context, binary *testBinary, env ...string) (string, error) {
	output, _, err := binary.runTest(ctx, b.test, b.strict, b.ignore, env...)
	return output, err
}

// A hunter runs seeds until one fails. It returns the number of runs with the failing one, or 0 if none failed.
type hunter func(from, seeds uint64) (uint64, error)

func (b *bug) hunter(ctx context.Context, binary *testBinary) hunter {
	return func(from, seeds uint64) (uint64, error) {
		output, err := b.run(ctx, binary, "SEEDBED_HUNTS=1", fmt.Sprint("SEEDBED_FROM=", from), fmt.Sprint("SEEDBED_SEEDS=", seeds))
		at := strings.Index(output, `{"hunts"`)
		if err != nil || at < 0 {
			return 0, cmp.Or(err, fmt.Errorf("%s measured nothing:\n%s", b.test, output))
		}
		var result struct{ Runs []uint64 }
		err = json.NewDecoder(strings.NewReader(output[at:])).Decode(&result)
		if err != nil || len(result.Runs) == 0 {
			return 0, err
		}
		return result.Runs[0], nil
	}
}

// firstFixedFailure hunts until a seed fails that does not fail with the fix, and returns the number of runs. Other
// failures are those of other bugs.
func firstFixedFailure(broken, fixed hunter, from uint64) (total uint64, err error) {
	const most = 50_000
	for total < most {
		runs, err := broken(from+total, most-total)
		if err != nil {
			return total, err
		}
		if runs == 0 {
			break
		}
		total += runs
		again, err := fixed(from+total-1, 1)
		if err != nil || again == 0 {
			return total, err
		}
	}
	return total, fmt.Errorf("not found in %d runs from seed %d", most, from)
}

// hunted counts the runs of a version without the bug.
type hunted struct {
	Runs  uint64 // all seeds below it
	Known uint64 // those that fail for another known bug
}

var (
	heldLine  = regexp.MustCompile(`(\d+) seeds hold: `)
	knownLine = regexp.MustCompile(`seeds that fail as .* says: (\d+)`)
)

// add adds the runs that the output of a test reports.
func (h *hunted) add(output string) error {
	match := heldLine.FindStringSubmatch(output)
	if match == nil {
		return fmt.Errorf("the hunt does not say how many seeds it ran:\n%s", output)
	}
	var known uint64
	held, err := strconv.ParseUint(match[1], 10, 64)
	match = knownLine.FindStringSubmatch(output)
	if match != nil && err == nil {
		known, err = strconv.ParseUint(match[1], 10, 64)
	}
	h.Runs += held + known
	h.Known += known
	return err
}

var currentEtcdRaft = release{dir: etcdraft + "raft37", module: "go.etcd.io/raft/v3"}

// holds runs seeds without the bug, none of which may fail, and describes the result. Old versions of etcd's Raft have several
// bugs of each kind, so for them it runs the current one, unless it has had enough runs already.
func (b bug) holds(ctx context.Context, temp string, fixed *testBinary, seeds uint64, current *hunted) (text string, err error) {
	version, done := b.fix, new(hunted)
	if b.fixed().patch != "" {
		version = "patched"
	}
	if strings.HasPrefix(b.dir, etcdraft) {
		fixed, version, err = currentEtcdRaft.build(ctx, temp)
		if err != nil {
			return "", err
		}
		b.ignore, done = "", current
	}
	if done.Runs < seeds {
		output, err := b.run(ctx, fixed, fmt.Sprint("SEEDBED_FROM=", done.Runs), fmt.Sprint("SEEDBED_SEEDS=", seeds-done.Runs))
		if err == nil {
			err = done.add(output)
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
