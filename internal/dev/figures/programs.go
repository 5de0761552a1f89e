package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"go/version"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"time"
)

// servers are the tests in integrations/programs.
var servers = []struct{ name, test string }{
	{"etcd", "TestEtcd"},
	{"nats-server", "TestNATS"},
	{"nsqd", "TestNSQ"},
	{"dragonboat", "TestDragonboat"},
	{"mochi-mqtt", "TestMQTT"},
	{"quic-go", "TestQUIC"},
}

// realBinaries is like machines for servers that run as child processes, with as many seeds as processes. It returns an
// error too if a row is not as it should be.
func realBinaries(ctx context.Context, n int, match string) (string, error) {
	selected, err := regexp.Compile(match)
	if err != nil {
		return "", err
	}
	dir, err := os.MkdirTemp("", "programs")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(dir)
	rows := table{{
		"program", fmt.Sprint("same seed, ", n), fmt.Sprint("other seeds, ", n),
		"operations answered", "CPU time of a run",
	}}
	var wrong error
	for _, toolchain := range []string{"", otherGo} {
		b := &testBinary{dir: "integrations/programs", tests: ".", overlay: true, version: toolchain,
			flags: []string{"-ldflags=-s=false"}, env: []string{"CGO_ENABLED=0"}}
		for _, s := range servers {
			name := s.name + ", Go " + strings.TrimPrefix(version.Lang(cmp.Or(toolchain, runtime.Version())), "go")
			if !selected.MatchString(name) {
				continue
			}
			if b.path == "" {
				b.path = filepath.Join(dir, "test"+toolchain)
				if err := b.build(ctx); err != nil {
					return rows.String(), err
				}
			}
			m, err := measureServer(ctx, b, s.test, n)
			if err != nil {
				return rows.String(), errors.Join(wrong, err)
			}
			row := []string{name, fmt.Sprint(m.same), fmt.Sprint(m.other), fmt.Sprint(m.answered, " of ", m.operations),
				m.each.Round(time.Millisecond).String()}
			fmt.Fprintln(os.Stderr, row)
			rows = append(rows, row)
			if m.same != 1 || m.other != n || 2*m.answered <= m.operations {
				wrong = errors.Join(wrong, fmt.Errorf("%q: want 1 run, %d runs, and most operations answered", row, n))
			}
		}
	}
	if len(rows) == 1 {
		return "", fmt.Errorf("no program matches %q: want a name such as %q or %q", match, servers[0].name, "Go 1.27")
	}
	return rows.String(), wrong
}

type serverFigures struct {
	same, other          int // different runs
	operations, answered int
	each                 time.Duration
}

func measureServer(ctx context.Context, b *testBinary, test string, n int) (m serverFigures, err error) {
	if m.same, err = runMachines(ctx, b, test, n); err != nil {
		return m, err
	}
	// The doctor compares runs, but does not judge them. Both of these use one core.
	var judged error
	var running sync.WaitGroup
	running.Go(func() { judged = m.hunt(ctx, b, test, n) })
	runs, _, err := countRuns(ctx, b, test, nil, 0, n)
	running.Wait()
	m.other = len(runs)
	return m, errors.Join(err, judged)
}

var huntSummary = regexp.MustCompile(`seeds hold: .* (\d+) operations(?: \((\d+) answered\))?`)

// hunt runs seeds, which must hold. The CPU time is without that of a process with one seed, most of which the go
// command needs to find that the binary is up to date.
func (m *serverFigures) hunt(ctx context.Context, b *testBinary, test string, seeds int) error {
	_, first, err := b.runTest(ctx, test, false, "", "GOMAXPROCS=1", "SEEDBED_SEEDS=1")
	if err != nil {
		return err
	}
	output, all, err := b.runTest(ctx, test, false, "", "GOMAXPROCS=1", fmt.Sprint("SEEDBED_SEEDS=", seeds))
	if err != nil {
		return err
	}
	summary := huntSummary.FindStringSubmatch(output)
	if summary == nil {
		return fmt.Errorf("%s has printed no summary:\n%s", test, output)
	}
	m.operations, _ = strconv.Atoi(summary[1])
	m.answered, _ = strconv.Atoi(cmp.Or(summary[2], summary[1]))
	m.each = max(0, all-first) / time.Duration(max(1, seeds-1))
	return nil
}
