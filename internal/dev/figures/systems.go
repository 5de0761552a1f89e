package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"seedbed.example/internal/base/atomicfile"
)

// A system is released software that integrations test in its current version.
type system struct {
	name string
	release
	tests   []string
	strict  []string // the tests that are also hunted with the flag -strict
	names   bool     // those hunts need its patch from names-of-new-files.md
	control string   // the test that makes disks ignore syncs; "" for software that keeps nothing on disk
	files   string   // the code that only this system needs
}

const ignoredSyncs = "TestIgnoredSyncsAreNoticed"

func storeSystem(name, module, test, file string) system {
	return system{
		name: name, release: release{dir: stores, module: module}, tests: []string{test}, strict: []string{test}, names: name != "pebble",
		control: ignoredSyncs + "/" + name, files: file + "_test.go",
	}
}

var systems = []system{
	storeSystem("badger", "github.com/dgraph-io/badger/v4", "TestBadger", "badger"),
	storeSystem("bbolt", "go.etcd.io/bbolt", "TestBbolt", "bbolt"),
	storeSystem("buntdb", "github.com/tidwall/buntdb", "TestBuntDB", "buntdb"),
	storeSystem("goleveldb", "github.com/syndtr/goleveldb", "TestGoleveldb", "goleveldb"),
	storeSystem("pebble", "github.com/cockroachdb/pebble/v2", "TestPebble", "pebble"),
	storeSystem("rosedb-wal", "github.com/rosedblabs/wal", "TestRosedbWAL", "rosedbwal"),
	storeSystem("tidwall-wal", "github.com/tidwall/wal", "TestWAL", "wal"),
	{
		name: "etcd's Raft", release: release{dir: etcdraft + "raft37", module: "go.etcd.io/raft/v3"},
		tests: []string{"TestRaft"}, control: ignoredSyncs, files: "../*.go *.go",
	},
	{
		name: "etcd", release: release{dir: "integrations/etcd", module: "go.etcd.io/etcd/server/v3"},
		tests: []string{"TestCluster", "TestWatch", "TestLock"}, strict: []string{"TestWatch"}, names: true,
		control: ignoredSyncs, files: "../../examples/etcd/etcd.go etcd_test.go watch_test.go lock_test.go",
	},
	{
		name: "hashicorp/raft", release: release{dir: "integrations/raft", module: "github.com/hashicorp/raft"},
		tests: []string{"TestCrashes", "TestMembers", "TestTransfers"}, strict: []string{"TestCrashes"}, names: true,
		control: ignoredSyncs, files: "raft_test.go server.go",
	},
	{
		name: "hashicorp/memberlist", release: release{dir: "integrations/memberlist", module: "github.com/hashicorp/memberlist"},
		tests: []string{"TestMembersFindEachOther"}, files: "memberlist_test.go",
	},
	{
		name: "nats-server", release: release{dir: "integrations/nats", module: "github.com/nats-io/nats-server/v2"},
		tests:  []string{"TestServer", "TestCluster", "TestQueue", "TestQueueOfCluster", "TestKeyValue", "TestKeyValueOfCluster"},
		strict: []string{"TestServer", "TestCluster"}, names: true,
		control: ignoredSyncs, files: "nats_test.go nuid_test.go order_test.go queue_test.go kv_test.go",
	},
}

// forStrictNames returns the release that is hunted with the flag -strict.
func (s *system) forStrictNames() release {
	r := s.release
	if s.names {
		r.patch = "names-of-new-files#" + s.name
	}
	return r
}

var huntedProfiles = []string{"crash", "network", "clock", "disk", "rolling", "swarm", "chaos"}

// huntsFile has what all hunts so far have done, so that the next one goes on with other seeds.
var huntsFile = filepath.Join(findings, "hunts.json")

// A huntKind is one way to hunt in a system.
type huntKind struct {
	System string `json:"system"`
	Test   string `json:"test"`
	Faults string `json:"faults"`
	Strict bool   `json:"strict,omitempty"`
}

// hunted says what the hunts of one kind have done.
type hunted struct {
	huntKind
	Version string  `json:"version"`
	Runs    uint64  `json:"runs"` // all seeds below it
	Known   uint64  `json:"known"`
	CPU     float64 `json:"cpuSeconds"`
}

// currentReleases hunts in the current release of each system until it has taken the CPU time wanted, over all calls. The table
// says what was found.
func currentReleases(ctx context.Context, wanted time.Duration, match string) (string, error) {
	selected, err := regexp.Compile(match)
	if err != nil {
		return "", err
	}
	var done []*hunted
	if text, err := os.ReadFile(huntsFile); err == nil {
		err = json.Unmarshal(text, &done)
		if err != nil {
			return "", fmt.Errorf("%s: %w", huntsFile, err)
		}
	} else if !errors.Is(err, fs.ErrNotExist) {
		return "", err
	}
	temp, err := os.MkdirTemp("", "systems")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(temp)
	rows := table{{"system", "version", "lines", "CPU minutes", "runs", "of these, with strict names", "known failures", "runs to notice ignored syncs"}}
	var failed []error
	for _, s := range systems {
		if !selected.MatchString(s.name) || ctx.Err() != nil {
			continue
		}
		row, err := s.row(ctx, temp, wanted, &done)
		if err != nil {
			fmt.Fprintf(os.Stderr, "%s: %v\n", s.name, err) // now, since the others can take hours
			failed = append(failed, fmt.Errorf("%s failed, see above", s.name))
			continue
		}
		fmt.Fprintln(os.Stderr, row)
		rows = append(rows, row)
	}
	return rows.String(), errors.Join(append(failed, ctx.Err())...)
}

func (s *system) row(ctx context.Context, temp string, wanted time.Duration, done *[]*hunted) ([]string, error) {
	released, version, err := s.build(ctx, temp)
	if err != nil {
		return nil, err
	}
	patched := sync.OnceValues(func() (*testBinary, error) {
		b, _, err := s.forStrictNames().build(ctx, temp)
		return b, err
	})
	hunts := s.hunts(done, version)
	for h, length := nextHunt(hunts, wanted); h != nil; h, length = nextHunt(hunts, wanted) {
		b := released
		if h.Strict {
			if b, err = patched(); err != nil {
				return nil, err
			}
		}
		if err := s.hunt(ctx, b, h, length); err != nil {
			return nil, err
		}
		err := atomicfile.Write(huntsFile, func(w io.Writer) error {
			encoder := json.NewEncoder(w)
			encoder.SetIndent("", "\t")
			return encoder.Encode(*done)
		})
		if err != nil {
			return nil, err
		}
	}
	lines, err := s.lines()
	if err != nil {
		return nil, err
	}
	noticed, err := s.noticed(ctx, released)
	total, strict := sumOf(hunts), "uses no files"
	if s.strict != nil {
		strict = count(sumOf(slices.DeleteFunc(hunts, func(h *hunted) bool { return !h.Strict })).Runs)
	}
	return []string{s.name, version, count(uint64(lines)), count(uint64(total.CPU / 60)), count(total.Runs), strict, count(total.Known), noticed}, err
}

// hunts returns the entries of the system in done. It adds missing ones, and resets those of other versions.
func (s *system) hunts(done *[]*hunted, version string) (hunts []*hunted) {
	var kinds []huntKind
	for _, test := range s.strict {
		kinds = append(kinds, huntKind{s.name, test, "crash", true})
	}
	for _, test := range s.tests {
		for _, profile := range huntedProfiles {
			kinds = append(kinds, huntKind{s.name, test, profile, false})
		}
	}
	for _, kind := range kinds {
		i := slices.IndexFunc(*done, func(h *hunted) bool { return h.huntKind == kind })
		if i < 0 {
			i, *done = len(*done), append(*done, new(hunted))
		}
		h := (*done)[i]
		if h.Version != version {
			*h = hunted{huntKind: kind, Version: version}
		}
		hunts = append(hunts, h)
	}
	return hunts
}

func sumOf(hunts []*hunted) (total hunted) {
	for _, h := range hunts {
		total.Runs, total.Known, total.CPU = total.Runs+h.Runs, total.Known+h.Known, total.CPU+h.CPU
	}
	return total
}

// nextHunt returns the hunt with the least CPU time, and for how long it goes on. It returns nil if each has run, and
// together they have had the time wanted.
func nextHunt(hunts []*hunted, wanted time.Duration) (*hunted, time.Duration) {
	next := slices.MinFunc(hunts, func(a, b *hunted) int { return cmp.Compare(a.CPU, b.CPU) })
	left := wanted - time.Duration(sumOf(hunts).CPU*float64(time.Second))
	if left <= 0 && next.Runs > 0 {
		return nil, 0
	}
	share := min(left, wanted/time.Duration(len(hunts))) / time.Duration(runtime.NumCPU())
	return next, max(10*time.Second, min(time.Minute, share))
}

// hunt runs the next seeds of h, and adds them to it.
func (s *system) hunt(ctx context.Context, b *testBinary, h *hunted, length time.Duration) error {
	output, cpu, err := b.runTest(ctx, h.Test, h.Strict, "",
		"SEEDBED_SET=faults="+h.Faults, fmt.Sprint("SEEDBED_FROM=", h.Runs), fmt.Sprint("SEEDBED_FOR=", length))
	if err != nil {
		return fmt.Errorf("%+v: %w", h.huntKind, err)
	}
	if err := h.add(output, cpu); err != nil {
		return err
	}
	fmt.Fprintf(os.Stderr, "%+v: %d runs, %.0f s of CPU time\n", h.huntKind, h.Runs, h.CPU)
	return nil
}

var noticedLine = regexp.MustCompile(`noticed in run (\d+):`)

// noticed runs the tests whose disks ignore syncs, and returns how many runs each needed to notice that.
func (s *system) noticed(ctx context.Context, b *testBinary) (string, error) {
	if s.control == "" {
		return "uses no files", nil
	}
	output, _, err := b.runTest(ctx, s.control, false, "")
	var runs []string
	for _, match := range noticedLine.FindAllStringSubmatch(output, -1) {
		runs = append(runs, match[1])
	}
	if err == nil && runs == nil {
		err = fmt.Errorf("%s does not say when it noticed ignored syncs:\n%s", s.control, output)
	}
	return strings.Join(runs, ", "), err
}

var (
	heldLine  = regexp.MustCompile(`(\d+) seeds hold: `)
	knownLine = regexp.MustCompile(`seeds that fail as .* says: (\d+)`)
)

// add adds the runs that the output of a test reports.
func (h *hunted) add(output string, cpu time.Duration) error {
	match := heldLine.FindStringSubmatch(output)
	if match == nil {
		return fmt.Errorf("the hunt does not say how many seeds it ran:\n%s", output)
	}
	var known uint64
	held, err := strconv.ParseUint(match[1], 10, 64)
	if match := knownLine.FindStringSubmatch(output); match != nil && err == nil {
		known, err = strconv.ParseUint(match[1], 10, 64)
	}
	h.Runs, h.Known, h.CPU = h.Runs+held+known, h.Known+known, h.CPU+cpu.Seconds()
	return err
}

// lines counts the lines of code that only this system needs.
func (s *system) lines() (code int, err error) {
	for pattern := range strings.FieldsSeq(s.files) {
		files, err := filepath.Glob(filepath.Join(s.dir, pattern))
		if err != nil || len(files) == 0 {
			return 0, cmp.Or(err, fmt.Errorf("no file matches %s", pattern))
		}
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				return 0, err
			}
			for line := range strings.Lines(string(text)) {
				if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "//") {
					code++
				}
			}
		}
	}
	return code, nil
}
