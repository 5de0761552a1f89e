//go:build long || slow

package raft

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// A server may crash during any disk operation, and again during any disk operation of its
// recovery. It then has everything that it has acknowledged, whatever the disk does to
// unsynced writes.
func TestDurableStateSurvivesCrashInAnyDiskOperation(t *testing.T) {
	disks := map[string]storage.Conditions{
		"keeps all":  {},
		"loses all":  protocoltest.LoseUnsynced,
		"tears":      {Lose: choice.Always / 3, Tear: choice.Always / 3},
		"in any way": {Lose: choice.Always / 3, Tear: choice.Always / 3, Reorder: true},
	}
	ends := writes(t)
	if len(ends) < 30 {
		t.Fatalf("only %d disk operations", len(ends))
	}
	for name, conditions := range disks {
		t.Run(name, func(t *testing.T) {
			for i, end := range ends {
				for again := range 10 {
					crash := end - time.Millisecond/2
					p := newRecoveryTest(t, conditions, choice.Seed(i*10+again))
					p.CrashAt(crash, 1)
					if again > 0 {
						// The restart comes at the end of the step's 50 ms.
						p.CrashAt(crash.Truncate(50*time.Millisecond)+50*time.Millisecond+time.Duration(2*again-1)*time.Millisecond/2, 1)
					}
					for _, s := range steps() {
						p.perform(s)
					}
					p.Crash(1)
					p.Restart(1)
					p.RunFor(50 * time.Millisecond)
					p.check(p.acknowledged)
					expect(t, "state at the end", fmt.Sprint(p.node().currentTerm, p.node().votedFor), "6 2")
					if t.Failed() {
						t.Fatalf("crash in disk operation %d, and %d of the recovery", i, again)
					}
				}
			}
		})
	}
}
