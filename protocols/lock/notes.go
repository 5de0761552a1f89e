package lock

import (
	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/sim"
)

// The notes say in recorded runs what a server has decided. Each follows the server's name.

// noteGrant is called before a grant replaces the last one.
func (s *Server) noteGrant(name string, last *lock, to sim.NodeID) {
	if narrate.DiscardsLog(s.env) {
		return
	}
	if last.expires > 0 && last.holder != to.Node() {
		s.env.Log("finds that the lease of %s has expired", narrate.Name(s.env, last.holder))
	}
	kept := "and stores that on disk"
	if !s.options.Rules.PersistGrants {
		kept = "and keeps that only in memory"
	}
	s.env.Log("grants lock %s to %s with token %d, %s", name, narrate.Name(s.env, to), last.token+1, kept)
}

// noteLoad is called before the token of a load counts as seen.
func (r *Resource) noteLoad(m *Load, v *value) {
	switch {
	case narrate.DiscardsLog(r.env):
	case m.Token < v.newest:
		r.env.Log("reads %s for token %d, after it has seen token %d", m.Key, m.Token, v.newest)
	case r.rules.FenceLoads:
		r.env.Log("reads %s, and remembers token %d", m.Key, m.Token)
	default:
		r.env.Log("reads %s without remembering token %d", m.Key, m.Token)
	}
}

// noteStore is called before a store replaces the value.
func (r *Resource) noteStore(m *Store, v *value) {
	switch {
	case narrate.DiscardsLog(r.env):
	case m.Token < v.newest:
		r.env.Log("stores %s = %q with token %d, after it has seen token %d", m.Key, m.Value, m.Token, v.newest)
	default:
		r.env.Log("stores %s = %q with token %d", m.Key, m.Value, m.Token)
	}
}

func (r *Resource) noteRefusal(key string, token uint64, v *value) {
	if !narrate.DiscardsLog(r.env) {
		r.env.Log("refuses token %d for %s: it has seen token %d", token, key, v.newest)
	}
}
