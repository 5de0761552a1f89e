//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// A replicaHook is how a server tells its test what it has at a position.
type replicaHook func(replica string, position uint64, value string)

// electingServer returns a server that asks kv3 for the one vote of term 1. Whoever leads, it applies the same command.
func electingServer(votesTwice bool) func(name string, onApply, onLeader replicaHook) {
	return func(name string, onApply, onLeader replicaHook) {
		onApply(name, 1, "x=1")
		if name == "kv3" {
			var voted atomic.Bool
			serveFunc(func(out http.ResponseWriter, _ *http.Request) {
				if voted.Swap(true) && !votesTwice {
					out.WriteHeader(http.StatusConflict)
				}
			})
		}
		time.Sleep(100 * time.Millisecond)
		response, err := http.Get("http://kv3/vote")
		if err == nil && response.StatusCode == http.StatusOK {
			onLeader(name, 1, name) // as a leader does with each heartbeat
			onLeader(name, 1, name)
		}
		idle()
	}
}

// The guide for services shows the body of the world.
func TestReplicasNoticeADoubleVote(t *testing.T) {
	for _, votesTwice := range []bool{false, true} {
		serve := electingServer(votesTwice)
		r := runWorld(t, faults.Plan{}, func(w *sim.World) scenarios.Setup {
			log := scenarios.NewReplicas(w, "the log")
			leaders := scenarios.NewReplicas(w, "the leader of each term")
			for _, name := range []string{"kv1", "kv2", "kv3"} {
				w.Machine(name, func() { serve(name, log.Applied, leaders.Applied) })
			}
			return scenarios.Setup{Span: time.Second}
		})
		if votesTwice {
			contains(t, fmt.Sprint(r.Violations), "the leader of each term differs at position 1")
		} else if r.Verdict != checkers.Holds {
			t.Errorf("got %s: %s%v", r.Verdict, r.Reason, r.Violations)
		}
	}
}

func TestSummaryCountsMixedVersionsOfPrograms(t *testing.T) {
	s := runner.Unwrap(scenarios.New("versions", func(w *sim.World) scenarios.Setup {
		for _, name := range []string{"a", "b"} {
			w.Program(name, binary("peer", "count"), binary("peer", "count"))
		}
		return scenarios.Setup{Span: time.Second}
	}))
	const moment = faults.Duration(100 * time.Millisecond)
	upgrade := faults.Entry{At: 100 * time.Millisecond, Fault: faults.Upgrade{Nodes: []sim.NodeID{2}, Version: 1, Every: 2 * moment, Grace: moment}}
	for words, plan := range map[string]faults.Plan{"no run had servers with mixed versions": {}, "1 run had servers with mixed versions": {upgrade}} {
		examined := mustRun(t, s, runner.Config{Plan: plan}).Evidence()
		contains(t, examined.Summary(), words)
	}
}
