package quorum

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/sketch"
)

// sketch shows the replica's version of the last key that it was asked about, and the phase that it carries out.
func (r *Replica) sketch(s *sketch.Sketch) {
	key := r.latest
	if key == "" && len(r.data.versions) > 0 { // it has restarted
		key = slices.Sorted(maps.Keys(r.data.versions))[0]
	}
	version := r.data.versions[key]
	value, timestamp := sketch.None, sketch.None
	if version.written() {
		value, timestamp = sketch.Quote(version.Value, 16), r.describeTimestamp(version.Timestamp)
	}
	role, answers := "replica", "nobody"
	if len(r.phases) > 0 && !r.phases[len(r.phases)-1].done {
		p := r.phases[len(r.phases)-1]
		role = "queries a quorum"
		answers = fmt.Sprintf("%d of %s", p.quorum-p.answered.Len(), prose.Count(p.quorum, "answer"))
		if _, propagates := p.request.(*Put); propagates {
			role = "writes to a quorum"
		}
	}
	s.Role(role)
	s.Short("key", "%s", cmp.Or(key, sketch.None))
	s.Short("value", "%s", value)
	s.Short("version", "%s", timestamp)
	s.Field("quorums", "read %d, write %d of %d", r.options.R, r.options.W, len(r.options.Replicas))
	s.Field("waits for", "%s", answers)
}
