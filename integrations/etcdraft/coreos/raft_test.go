package coreos

import (
	"testing"

	"seedbed.example/integrations/etcdraft"
	"seedbed.example/internal/dev/released"
)

func TestRaft(t *testing.T) {
	released.Run(t, 500, etcdraft.World(Library{}), "^(liveness|linearizability: key)")
}

func TestKnownFailures(t *testing.T) { released.KnownFailures(t, etcdraft.World(Library{}), "*") }
