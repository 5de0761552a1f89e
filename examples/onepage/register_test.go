package onepage

import (
	"encoding/json"
	"testing"
	"time"

	"seedbed.example/invariant"
	"seedbed.example/protocols/wal"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

type Version struct {
	N     int
	Value string
}

func (v Version) Less(w Version) bool { return v.N < w.N || v.N == w.N && v.Value < w.Value }

type server struct {
	env    sim.Env
	latest Version
}

func (s *server) Start(env sim.Env) {
	s.env = env
	data, err := wal.Load(env.Disk(), "latest")
	if err == nil && data != nil {
		err = json.Unmarshal(data, &s.latest)
	}
	if err != nil {
		env.Halt(err)
	}
}

func (s *server) Receive(from sim.NodeID, m sim.Message) {
	if offered := m.(Version); s.latest.Less(offered) {
		data, _ := json.Marshal(offered)
		if err := wal.Save(s.env.Disk(), "latest", data); err != nil {
			s.env.Halt(err)
		}
		s.latest = offered
	}
	s.env.Send(from, s.latest)
}

type client struct {
	p       *sim.Process
	servers []sim.NodeID
}

// offer returns the latest version of a majority.
func (c client) offer(v Version) (Version, error) {
	latest, answers := v, 0
	for _, id := range c.servers {
		answer, err := c.p.Call(id, v, 50*time.Millisecond)
		if err != nil {
			continue
		}
		if latest.Less(answer.(Version)) {
			latest = answer.(Version)
		}
		answers++
	}
	if answers <= len(c.servers)/2 {
		return latest, sim.ErrTimeout
	}
	return latest, nil
}

func (c client) Do(in history.Input) (history.Output, error) {
	v, err := c.offer(Version{})
	if err != nil {
		return history.Output{}, err
	}
	if in.F == history.Write {
		v = Version{v.N + 1, in.Value}
	}
	_, err = c.offer(v)
	return history.Output{Value: v.Value, Found: v.N > 0}, err
}

func TestRegister(t *testing.T) { simtest.Run(t, 500, world) }

func world(w *sim.World) scenarios.Setup {
	for _, name := range []string{"a", "b", "c"} {
		w.AddNode(name, func() sim.Node { return &server{} })
	}
	invariant.Durable(invariant.Of[*server](w), "an answer is on disk",
		func(m Version, _, kept *server) bool { return !kept.latest.Less(m) })
	return scenarios.Setup{
		Workload: scenarios.Workload{Store: func(p *sim.Process) scenarios.Store { return client{p, w.Servers()} }},
		Check:    scenarios.Linearizable(w, "register"),
	}
}
