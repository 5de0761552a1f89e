package sim_test

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/internal/plugin/record"
	"seedbed.example/sim"
)

// takesRoles returns a node that takes roles[s], or gives up its role if that is
// empty, s seconds after it has started.
func takesRoles(roles map[int]string) func() sim.Node {
	return func() sim.Node {
		return &node{start: func(env sim.Env) {
			env.Log("became aware of %d peers", 3)
			for second := range 20 {
				if role, ok := roles[second]; ok {
					env.After(time.Duration(second)*time.Second, func() { env.Role("%s", role) })
				}
			}
		}}
	}
}

func TestRoleLastsUntilNodeGivesItUpTakesAnotherOrGoesDown(t *testing.T) {
	w := sim.NewWorld(sim.Options{Record: true, RestartAfter: time.Hour})
	w.AddNode("node 1", takesRoles(map[int]string{1: "leader of term 1", 3: "", 4: "", 5: "leader of term 3", 6: "leader of term 4"}))
	w.AddNode("node 2", takesRoles(map[int]string{2: "primary of view 2"}))
	w.Serve("node 3", func(p *sim.Process) {
		p.Sleep(7 * time.Second)
		p.Role("keeper of %q", "x")
		p.Sleep(2 * time.Second)
		p.Halt(nil)
	})
	w.At(8*time.Second, func() { w.Crash(1) })
	w.RunFor(10 * time.Second)
	var got []string
	for _, r := range record.Roles(w.Trace()) {
		got = append(got, fmt.Sprintf("%v: %s from %v to %v", r.Node, r.Name, r.Began, r.Ended))
		if e := w.Trace().Events[r.Event-1]; e.Kind != sim.RoleEvent || e.Node != r.Node || e.At != r.Began || e.Name != r.Name {
			t.Errorf("role %+v began with %v", r, e)
		}
	}
	expect(t, "roles", got, []string{
		"1: leader of term 1 from 1s to 3s",
		"2: primary of view 2 from 2s to 0s",
		"1: leader of term 3 from 5s to 6s",
		"1: leader of term 4 from 6s to 8s",
		`3: keeper of "x" from 7s to 9s`,
	})
}

func TestTraceDescribesChangesOfRole(t *testing.T) {
	w := sim.NewWorld(sim.Options{Record: true})
	w.AddNode("node 1", takesRoles(map[int]string{1: "leader of term 1", 3: "", 4: ""}))
	w.RunFor(10 * time.Second)
	var got []string
	for _, e := range w.Trace().Events {
		if e.Kind == sim.RoleEvent {
			got = append(got, e.String())
		}
	}
	expect(t, "lines", got, []string{
		"          1s  1  became leader of term 1",
		"          3s  1  steps down as leader of term 1",
	})
}

func TestUnrecordedRunHasNoRoles(t *testing.T) {
	w := sim.NewWorld(sim.Options{})
	w.AddNode("node 1", takesRoles(map[int]string{1: "leader of term 1"}))
	w.RunFor(10 * time.Second)
	if roles := record.Roles(w.Trace()); len(roles) > 0 {
		t.Errorf("got roles %v", roles)
	}
}
