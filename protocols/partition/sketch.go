package partition

import (
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/internal/plugin/record/sketch"
)

// sketch shows the values that the server owns, those of which it only has a copy, and the shard that it gives away.
func (s *Server) sketch(k *sketch.Sketch) {
	served, copies := make(map[string]string), make(map[string]string)
	for _, r := range s.records {
		switch {
		case !r.Found:
		case s.owned.Owner(r.position) != 0:
			served[r.Key] = r.Value
		default:
			copies[r.Key] = r.Value
		}
	}
	if s.owner {
		k.Role("owner of shards")
	} else {
		k.Role("owns no shard")
	}
	k.Values("serves", served)
	k.Values("copy of", copies)
	k.Field("owns", "%s", prose.Count(s.shards(), "shard"))
	if s.move.Number == 0 {
		k.Field("moves", "nothing")
	} else {
		k.Short("moves", "a shard to %s", narrate.Name(s.env, s.move.To))
	}
	k.Field("map", "version %d", s.known.Version)
}

// sketch shows the coordinator's map, and the shard that moves.
func (c *Coordinator) sketch(k *sketch.Sketch) {
	k.Field("map", "version %d", c.known.Version)
	k.Field("shards", "%d", len(c.known.Shards))
	if c.Settled() {
		k.Field("moves", "nothing")
		k.Field("from", "nobody")
		k.Field("to", "nobody")
		return
	}
	k.Short("moves", "%v", c.move.Span)
	k.Short("from", "%s", narrate.Name(c.env, c.move.From))
	k.Short("to", "%s", narrate.Name(c.env, c.move.To))
}
