package page

import (
	"time"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// A span is a period in which a node had a role, was down or paused, or a fault lasted.
type span struct {
	Kind  string        `json:"kind"`
	Node  sim.NodeID    `json:"node"`
	Text  string        `json:"text"`
	Began time.Duration `json:"began"`
	Ended time.Duration `json:"ended"` // 0 without Last if it lasted until the end

	// The events with which a role or a time of being down begins and ends, since many steps can have the same time.
	First uint64 `json:"first,omitempty"`
	Last  uint64 `json:"last,omitempty"`
}

func spansOf(r *runner.Result) []span {
	spans := []span{}
	for _, e := range explain.Episodes(r) {
		s := span{Kind: string(e.Kind), Node: e.Node, Text: e.Text, Began: e.Began, Ended: e.Ended}
		if e.Kind == explain.RoleEpisode || e.Kind == explain.DownEpisode {
			s.First, s.Last = e.First, e.Last
		}
		spans = append(spans, s)
	}
	return spans
}
