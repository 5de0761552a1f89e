//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"bufio"
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
	"seedbed.example/sim/machinetest/testdata/peer"
)

// An addPeer adds a server that runs a program of package peer.
type addPeer func(w *sim.World, name, program string) sim.NodeID

// bothWays runs a test with machines and with binaries.
func bothWays(t *testing.T, test func(t *testing.T, add addPeer)) {
	t.Run("machine", func(t *testing.T) {
		test(t, func(w *sim.World, name, program string) sim.NodeID {
			return w.Machine(name, func() { peer.Main(program) })
		})
	})
	t.Run("program", func(t *testing.T) {
		test(t, func(w *sim.World, name, program string) sim.NodeID { return w.Program(name, binary("peer", program)) })
	})
}

// ask sends a line to the program "count", and returns the answer or the error.
func ask(conn net.Conn) string {
	fmt.Fprintln(conn)
	line, err := bufio.NewReader(conn).ReadString('\n')
	if err != nil {
		return errors.Unwrap(err).Error()
	}
	return strings.TrimSpace(line)
}

func dial() net.Conn {
	conn, err := net.Dial("tcp", "server:7000")
	if err != nil {
		panic(err)
	}
	return conn
}

func TestResetComesBeforeOrAfterTheEffect(t *testing.T) {
	const reset = "read: connection reset by peer"
	bothWays(t, func(t *testing.T, add addPeer) {
		for when, next := range map[string]string{"receives": "2", "sends": "3"} {
			var answers []string
			server := run(t, time.Second, func(w *sim.World) sim.NodeID {
				id := add(w, "server", "count")
				w.Go("client", func(p *sim.Process) {
					p.Sleep(time.Millisecond)
					p.Run(func() {
						first, other := dial(), dial()
						answers = []string{ask(first), ask(first), ask(other)}
					})
				})
				faults.Inject(w, w.Servers(), faults.Plan{{Fault: faults.Reset{Node: id, When: when, Times: 2}}})
				return id
			})
			equal(t, answers, "1", reset, next)
			equal(t, server, reset)
		}
	})
}

func TestStallHoldsOnlyOneConnection(t *testing.T) {
	bothWays(t, func(t *testing.T, add addPeer) {
		var answers []string
		run(t, 3*time.Second, func(w *sim.World) sim.NodeID {
			answers = nil
			id := add(w, "server", "count")
			w.Go("client", func(p *sim.Process) {
				p.Sleep(time.Millisecond)
				p.Run(func() {
					timed := func() { answers = append(answers, ask(dial())+time.Now().Format(" at 05.0")) }
					time.AfterFunc(500*time.Millisecond, timed)
					answer := ask(dial())
					answers = append(answers, answer+time.Now().Format(" at 05.0"))
				})
			})
			stall := faults.Stall{Node: id, When: "receives", Times: 1, Clients: true}
			faults.Inject(w, w.Servers(), faults.Plan{{For: 2 * time.Second, Fault: stall}})
			return id
		})
		equal(t, answers, "1 at 00.5", "2 at 02.0")
	})
}

func TestLookupsFailWhileTheFaultLasts(t *testing.T) {
	bothWays(t, func(t *testing.T, add addPeer) {
		for silent, during := range map[bool]string{
			false: "<nil> server misbehaving true false",
			true:  "<nil> 2 [server.] 5s", // the resolver asks again after its timeout
		} {
			lines := run(t, 8*time.Second, func(w *sim.World) sim.NodeID {
				add(w, "server", "count")
				id := add(w, "asker", "resolve")
				lookup := faults.Lookup{Nodes: w.Servers(), Silent: silent}
				faults.Inject(w, w.Servers(), faults.Plan{{At: time.Second, For: time.Second, Fault: lookup}})
				return id
			})
			equal(t, lines, "<nil> 2 [server.] 0s", during, "<nil> 2 [server.] 0s", "the program has ended")
		}
	})
}

func TestRepeatedRequestIsFoundAndExplained(t *testing.T) {
	bothWays(t, func(t *testing.T, add addPeer) {
		s := runner.Unwrap(scenarios.New("retry", func(w *sim.World) scenarios.Setup {
			add(w, "server", "count")
			w.Go("client", func(p *sim.Process) {
				for _, want := range []string{"1", "2", "3", "4", "5"} {
					p.Sleep(150 * time.Millisecond)
					answer := ""
					p.Run(func() {
						for answer == "" || strings.Contains(answer, "reset") {
							answer = ask(dial())
						}
					})
					p.Always("a request counts once", answer == want)
				}
			})
			return scenarios.Setup{Faults: "connection", Without: faults.KindsExcept("reset"), Span: time.Second}
		}))
		shrunk := huntAndShrink(t, s, 100)
		if text := explain.Run(shrunk).String(); len(shrunk.Plan) != 1 ||
			!strings.Contains(text, "does not receive 2 bytes from port 7000 of server: their connection is reset") {
			t.Errorf("got\n%v\n%s", shrunk.Plan, text)
		}
	})
}

// huntAndShrink returns the recorded smallest run of the first failure.
func huntAndShrink(t *testing.T, s *runner.Scenario, seeds uint64) *runner.Result {
	t.Helper()
	for seed := range seeds {
		shrunk, err := shrinker.Shrink{Scenario: s, Workers: 1, Runs: 60}.Run(t.Context(), runner.Config{Seed: seed})
		if errors.Is(err, shrinker.ErrNothing) {
			continue
		}
		if err != nil {
			t.Fatal(err)
		}
		replay, err := replayer.Exact(t.Context(), store.NewRepro(shrunk.Result), s, true)
		if err != nil || !replay.SameViolation || !replay.SameTrace {
			t.Fatalf("the replay is %+v, error %v", replay, err)
		}
		return replay.Result
	}
	t.Fatalf("%d seeds hold", seeds)
	return nil
}

func TestPauseAtARareSiteIsOneChoice(t *testing.T) {
	var keys []choice.Key
	bothWays(t, func(t *testing.T, add addPeer) {
		s := runner.Unwrap(scenarios.New("lease", func(w *sim.World) scenarios.Setup {
			add(w, "server", "lease")
			return scenarios.Setup{
				Faults: "clock", Without: faults.KindsExcept("preempt"), With: []string{"preempt"}, Span: 2 * time.Second,
			}
		}))
		shrunk := huntAndShrink(t, s, 1000)
		if o := shrunk.Config.Overrides; len(o) != 1 || o[0].Domain != "rare pause" || len(shrunk.Plan) != 1 {
			t.Fatalf("got the choices %v and the plan %v", o, shrunk.Plan)
		}
		keys = append(keys, shrunk.Config.Overrides[0].Key)
		const want = "ms in peer.lock (peer.go:104), called by peer.act (peer.go:101), called by peer.lease (peer.go:95)"
		if text := explain.Run(shrunk).String(); !strings.Contains(text, want) {
			t.Errorf("got\n%s\nwant %q", text, want)
		}
	})
	// Repro files have this key, so it must be the same in every binary and release.
	want := choice.Key{Domain: "rare pause", Subject: "server, life 0, site f559faaa435b7919"}
	if !slices.Equal(keys, []choice.Key{want, want}) {
		t.Errorf("the keys are %v, want %v twice", keys, want)
	}
}

// sitesOnly answers only the choices of the salts, and counts those of pauses.
type sitesOnly struct {
	salted bool
	asked  int
}

func (s *sitesOnly) Choose(topic *choice.Topic, index, n uint64) uint64 {
	if topic.Domain == "rare pause" {
		s.asked++
	} else if topic.Domain != "rare sites" || s.salted {
		return choice.Seed(1).Choose(topic, index, n)
	}
	return 0
}

// Shrinking removes the salt, which must not change the run.
func TestQuestionsAboutSitesChangeNothing(t *testing.T) {
	bothWays(t, func(t *testing.T, add addPeer) {
		s := runner.Unwrap(scenarios.New("questions", func(w *sim.World) scenarios.Setup {
			add(w, "server", "count")
			return scenarios.Setup{Span: time.Second, Workload: scenarios.Workload{Client: func(c *scenarios.Client) {
				c.Sleep(time.Millisecond)
				c.Run(func() { ask(dial()); ask(dial()) })
			}}}
		}))
		plan := faults.Plan{{Fault: faults.Preempt{Nodes: []sim.NodeID{1}, By: faults.Duration(time.Second)}}}
		few, all := &sitesOnly{salted: true}, &sitesOnly{}
		var hashes []sim.Hash
		for _, source := range []*sitesOnly{few, all} {
			r, err := s.Run(t.Context(), runner.Config{Source: source, Plan: plan})
			if err != nil || r.Verdict != checkers.Holds || len(r.NotInjected()) != 1 {
				t.Fatalf("got %+v, error %v", r, err)
			}
			hashes = append(hashes, r.Hash)
		}
		if hashes[0] != hashes[1] || all.asked < 20+few.asked {
			t.Errorf("the hashes are %v after %d and %d questions", hashes, few.asked, all.asked)
		}
	})
}

func TestBusyRunWithoutProgressEndsEarly(t *testing.T) {
	s := runner.Unwrap(scenarios.New("busy", func(w *sim.World) scenarios.Setup {
		w.Machine("server", func() {
			for {
				time.Sleep(10 * time.Microsecond)
				os.Stat("/") // an idle timer would cost nothing
			}
		})
		w.Go("client", func(p *sim.Process) {
			p.Invoke(history.Input{F: history.Read})
			p.Sleep(sim.MaxTime)
		})
		return scenarios.Setup{Faults: "calm", Span: time.Millisecond, Bound: 10 * time.Second}
	}))
	r, err := s.Run(t.Context(), runner.Config{})
	if err != nil || r.Verdict != checkers.Unknown || !strings.Contains(r.Reason, "seems to loop") {
		t.Fatalf("got %+v, error %v", r, err)
	}
	whole, err := s.Run(t.Context(), runner.Config{Plan: faults.Plan{}})
	if err != nil || whole.Verdict != checkers.Violated || whole.Simulated <= r.Simulated {
		t.Errorf("with a plan: got %+v, error %v", whole, err)
	}
}

func TestReplicasAreAskedUntilTheyHaveCaughtUp(t *testing.T) {
	bothWays(t, func(t *testing.T, add addPeer) {
		s := runner.Unwrap(scenarios.New("asked", func(w *sim.World) scenarios.Setup {
			add(w, "server", "count")
			add(w, "other", "count")
			counter := scenarios.NewReplicas(w, "the counter")
			counter.Applied("other", 3, "3")
			counter.Ask = func(p *sim.Process, replica string) (position uint64, value string, err error) {
				p.Run(func() {
					var conn net.Conn
					if conn, err = net.Dial("tcp", replica+":7000"); err == nil {
						value = ask(conn) // which counts
					}
				})
				fmt.Sscan(value, &position)
				return position, value, err
			}
			return scenarios.Setup{Faults: "calm", Span: time.Second, CatchUp: []*scenarios.Replicas{counter}}
		}))
		r, err := s.Run(t.Context(), runner.Config{})
		if err != nil || r.Verdict != checkers.Holds || r.Simulated.Truncate(100*time.Millisecond) != 1200*time.Millisecond {
			t.Errorf("got %+v, error %v; want it to hold after three answers", r, err)
		}
	})
}
