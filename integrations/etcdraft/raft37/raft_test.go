package raft37

import (
	"testing"

	"seedbed.example/integrations/etcdraft"
	"seedbed.example/internal/dev/released"
)

func TestRaft(t *testing.T) {
	// See docs/findings/etcdraft-lease-reads.md, etcdraft-learner-term.md and etcdraft-demoted-voter.md.
	released.Run(t, 2000, etcdraft.World(Library{}),
		"reads by lease|still had not finished(?s:.*)a learner that others count as a voter")
}

func TestKnownFailures(t *testing.T) { released.KnownFailures(t, etcdraft.World(Library{}), "*") }

func TestIgnoredSyncsAreNoticed(t *testing.T) { released.IgnoredSyncs(t, etcdraft.World(Library{})) }
