package limits

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/server/v3/embed"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/released"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func TestLimits(t *testing.T) { released.Run(t, 30, world(nil), known) }

// known matches the failures of etcd#14685, and of other bugs of this release that change revisions. The message does
// not tell them apart; BenchmarkHunts does.
const known = "the sequence of revisions differs"

func TestKnownFailures(t *testing.T) {
	var seen *Evidence
	released.KnownFailures(t, world(&seen), "defragment.*")
	if seen != nil && len(seen.RepeatsAfterDefragment()) == 0 {
		t.Error("no server has repeated a write after a defragmentation and a restart")
	}
}

// world returns the world with etcd 3.5. If seen is not nil, each run puts its evidence there.
func world(seen **Evidence) func(w *sim.World) scenarios.Setup {
	return func(w *sim.World) scenarios.Setup {
		c := Cluster{Names: []string{"etcd1", "etcd2", "etcd3"}, Configure: configure, Evidence: new(Evidence)}
		if seen != nil {
			*seen = c.Evidence
		}
		return c.World(w)
	}
}

// isDefragmentBug reports whether replicas differ, and one of the two has the evidence of etcd#14685.
func isDefragmentBug(v checkers.Violation, seen *Evidence) bool {
	return v.Checker == "replicas" && slices.ContainsFunc(seen.RepeatsAfterDefragment(), func(server string) bool {
		return strings.Contains(v.Message, server)
	})
}

func configure(name string, names []string, s Settings) *embed.Config {
	reseedRaft()
	address := func(host string, port int) []url.URL {
		return []url.URL{{Scheme: "http", Host: fmt.Sprintf("%s:%d", host, port)}}
	}
	c := embed.NewConfig()
	c.Name, c.Dir, c.LogLevel, c.InitialCluster = name, "/var/lib/etcd", "error", ""
	c.LPUrls, c.APUrls = address("0.0.0.0", 2380), address(name, 2380)
	c.LCUrls, c.ACUrls = address("0.0.0.0", 2379), address(name, 2379)
	for _, other := range names {
		c.InitialCluster += fmt.Sprintf("%s=http://%s:2380,", other, other)
	}
	c.ExperimentalCompactionBatchLimit = s.CompactionBatchLimit
	c.ExperimentalWatchProgressNotifyInterval = s.ProgressInterval
	return c
}
