package invariant_test

import (
	"errors"
	"fmt"
	"hash/crc32"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/judge"
	"seedbed.example/invariant"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/storage"
)

// The toy is a leader, the first server, that raises a number and has the others store it.
type (
	raise     struct{}
	store     struct{ N int }
	stored    struct{ N int }
	committed struct{ N int }
)

// A bug is a way in which the toy differs from the correct one.
type bug struct {
	noSync, noChecksum, noQuorum, noWrite bool
	lateRecovery                          bool
	onStart                               func(*server)
}

type server struct {
	bug
	env     sim.Env
	all     []sim.NodeID
	n       int
	waiting map[int]sim.NodeID
}

func (s *server) Start(env sim.Env) {
	s.env, s.waiting = env, make(map[int]sim.NodeID)
	if s.lateRecovery {
		env.After(time.Microsecond, s.recover)
	} else {
		s.recover()
	}
	if s.onStart != nil {
		s.onStart(s)
	}
}

func (s *server) check(err error) {
	if err != nil {
		s.env.Halt(err)
	}
}

func (s *server) recover() {
	s.check(s.env.Disk().SyncDir())
	file, err := s.env.Disk().Open("n")
	if err != nil {
		return
	}
	data, err := storage.ReadAll(file)
	s.check(err)
	var sum uint32
	_, _ = fmt.Sscan(string(data), &s.n, &sum)
	if !s.noChecksum && string(data) != encode(s.n) {
		s.env.Halt(errors.New("damaged"))
	}
}

func encode(n int) string { return fmt.Sprint(n, crc32.ChecksumIEEE([]byte(fmt.Sprint(n)))) }

func (s *server) save(n int) {
	s.n = max(s.n, n)
	switch {
	case s.noWrite:
	case s.noSync:
		file, err := s.env.Disk().Create("n")
		s.check(err)
		_, err = file.Write([]byte(encode(s.n)))
		s.check(err)
	default:
		_, err := storage.ReplaceFile(s.env.Disk(), "n", []byte(encode(s.n)))
		s.check(err)
	}
}

func (s *server) Receive(from sim.NodeID, message sim.Message) {
	switch m := message.(type) {
	case raise:
		s.save(s.n + 1)
		s.waiting[s.n] = from
		for _, id := range s.all[1:] {
			s.env.Send(id, store{s.n})
		}
		if s.noQuorum {
			s.env.Send(from, committed{s.n})
		}
	case store:
		s.save(m.N)
		s.env.Send(from, stored(m))
	case stored:
		client, ok := s.waiting[m.N]
		if ok {
			delete(s.waiting, m.N)
			s.env.Send(client, committed(m))
		}
	}
}

type declaration func(w *sim.World, servers *invariant.Group[*server])

func toyWorld(w *sim.World, b bug, declare declaration) scenarios.Setup {
	for _, name := range []string{"a", "b", "c"} {
		w.AddNode(name, func() sim.Node { return &server{bug: b, all: w.Servers()} })
	}
	declare(w, invariant.Of[*server](w))
	return scenarios.Setup{Workload: scenarios.Workload{Clients: 1, Operations: 10, Client: func(c *scenarios.Client) {
		c.Each(func(int) {
			op := c.Invoke(raise{})
			answer, err := c.Call(1, raise{}, 50*time.Millisecond)
			if err == nil {
				op.OK(answer)
			}
		})
	}}}
}

func toy(b bug, declare declaration, changes ...func(*scenarios.Setup)) *runner.Scenario {
	return runner.Unwrap(scenarios.New("toy", func(w *sim.World) scenarios.Setup {
		setup := toyWorld(w, b, declare)
		for _, change := range changes {
			change(&setup)
		}
		return setup
	}))
}

func durable(_ *sim.World, g *invariant.Group[*server]) {
	invariant.Durable(g, "it is kept", func(m stored, _, kept *server) bool { return kept.n >= m.N })
}

func majority(_ *sim.World, g *invariant.Group[*server]) {
	invariant.Majority(g, "a majority has it", func(m committed, _, kept *server) bool { return kept.n >= m.N })
}

func roundTrip(w *sim.World, _ *invariant.Group[*server]) { invariant.RoundTrip(w, 2) }

func allRules(w *sim.World, g *invariant.Group[*server]) {
	durable(w, g)
	majority(w, g)
	roundTrip(w, g)
}

func without(kinds ...string) func(*scenarios.Setup) {
	return func(s *scenarios.Setup) { s.Without = kinds }
}

// noFaults is a run that checks every message.
var noFaults = runner.Config{Plan: faults.Plan{}, Mixed: true}

func run(t *testing.T, s *runner.Scenario, config runner.Config) *runner.Result {
	t.Helper()
	result, err := s.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

func mustHold(t *testing.T, r *runner.Result) *judge.Facts {
	t.Helper()
	if r.Verdict != checkers.Holds {
		t.Fatalf("seed %d: %s: %s%v", r.Config.Seed, r.Verdict, r.Reason, r.Violations)
	}
	return judge.FactsOf(r)
}

func examined(r *runner.Result, what string) uint64 {
	all := r.Evidence()
	return all.Count(what)
}
