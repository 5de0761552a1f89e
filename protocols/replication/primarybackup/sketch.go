package primarybackup

import (
	"slices"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/sim"
)

// sketch describes the replica for the picture of the cluster.
func (n *Replica) sketch(s *sketch.Sketch) {
	if slices.Contains(n.view.members(), n.id) {
		s.Role(n.role.String())
	} else {
		s.Role("not in the view")
	}
	sketch.ReplicatedLog(s, "view", n.log.Base().Index, n.log.LastIndex(), n.commit, n.log.Term)
	s.Values("values", n.machine.values)
	n.view.sketch(s, n.env)
}

// sketch describes the view service for the picture of the cluster.
func (s *ViewService) sketch(k *sketch.Sketch) {
	s.view.sketch(k, s.env)
	if s.acknowledged {
		k.Field("acknowledged", "yes")
	} else {
		k.Field("acknowledged", "not yet")
	}
	k.List("silent", narrate.NamesOf(s.env, slices.DeleteFunc(slices.Clone(s.options.Replicas), s.alive)))
}

func (v View) sketch(s *sketch.Sketch, env sim.Env) {
	s.Field("view", "%d", v.Number)
	s.Short("primary", "%s", narrate.Name(env, v.Primary))
	s.List("backups", narrate.NamesOf(env, v.Backups))
}
