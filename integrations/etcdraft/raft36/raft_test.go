package raft36

import (
	"testing"

	"seedbed.example/integrations/etcdraft"
	"seedbed.example/internal/dev/released"
	"seedbed.example/simtest"
)

func TestRaft(t *testing.T) {
	released.IgnoreKnown(t, "^linearizability: key")
	simtest.Run(t, 2000, etcdraft.World(Library{}))
}

func TestKnownFailures(t *testing.T) { released.KnownFailures(t, etcdraft.World(Library{}), "*") }
