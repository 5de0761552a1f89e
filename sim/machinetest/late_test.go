//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"bufio"
	"fmt"
	"net"
	"net/http"
	"os"
	"testing"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

// askUntilServed returns the workload of a client that needs an answer from a URL after the faults.
func askUntilServed(url string) scenarios.Workload {
	get := web.Request("GET", url, "")
	return scenarios.Workload{Clients: 1, Client: func(c *scenarios.Client) {
		client := web.Client(c.Process, time.Second)
		for c.AwaitHeal(); ; c.Sleep(2 * time.Second) {
			if _, err := get(client, web.Thing{}); err == nil {
				return
			}
		}
	}}
}

// waysToWait have a server that works from some time on, and a test that waits for it in its own way.
var waysToWait = map[string]func(w *sim.World, works func() bool) scenarios.Setup{
	"a client": func(w *sim.World, works func() bool) scenarios.Setup {
		w.Machine("api", func() {
			serveFunc(func(out http.ResponseWriter, _ *http.Request) {
				if !works() {
					out.WriteHeader(http.StatusServiceUnavailable)
				}
			})
		})
		return scenarios.Setup{Workload: askUntilServed("http://api/")}
	},
	"Done": func(w *sim.World, works func() bool) scenarios.Setup {
		w.Machine("api", func() {
			for range time.Tick(10 * time.Second) {
				os.Stat("/")
			}
		})
		return scenarios.Setup{Done: works}
	},
	"a crash loop": func(w *sim.World, works func() bool) scenarios.Setup {
		w.Machine("api", func() {
			time.Sleep(5 * time.Second)
			if !works() {
				os.Exit(1)
			}
			select {}
		})
		return scenarios.Setup{Span: 10 * time.Second}
	},
	"errors of a service": func(w *sim.World, works func() bool) scenarios.Setup {
		return lateService(w, works, func(out http.ResponseWriter) { out.WriteHeader(http.StatusServiceUnavailable) })
	},
	"things of a service": func(w *sim.World, works func() bool) scenarios.Setup {
		return lateService(w, works, func(http.ResponseWriter) {})
	},
}

// lateService gives another answer in place of its list, from its restart until it works.
func lateService(w *sim.World, works func() bool, meanwhile func(http.ResponseWriter)) scenarios.Setup {
	var names []string
	w.Machine("api", func() {
		restarted := w.Now() > 0
		serveFunc(func(out http.ResponseWriter, r *http.Request) {
			switch {
			case r.Method == "PUT":
				names = append(names, r.URL.Path)
			case restarted && !works():
				meanwhile(out)
			default:
				fmt.Fprint(out, names)
			}
		})
	})
	return putAndList.Setup(w)
}

func TestLateIsNotNever(t *testing.T) {
	for name, way := range waysToWait {
		t.Run(name, func(t *testing.T) {
			scenario := func(from, bound time.Duration) *runner.Scenario {
				return runner.Unwrap(scenarios.New("late", func(w *sim.World) scenarios.Setup {
					setup := way(w, func() bool { return w.Now() >= from })
					setup.Bound, setup.Rest = bound, -1
					return setup
				}))
			}
			config := runner.Config{Seed: 1, Plan: crashOf(1, 2500*time.Millisecond)}
			const from = 187 * time.Second

			r := mustRun(t, scenario(from, 0), config)
			mustEnd(t, r, "holds")
			took := r.Evidence().SlowestRecovery.Took
			if took < from/2 || took > from*3/2 {
				t.Errorf("the slowest recovery has taken %v, want about %v", took, from)
			}
			mustEnd(t, mustRun(t, scenario(from, 4*time.Minute), config), "holds")

			for _, s := range []*runner.Scenario{scenario(from, 30*time.Second), scenario(sim.MaxTime, 0)} {
				r = mustRun(t, s, config)
				if len(r.Violations) == 0 || r.Simulated > 2*from {
					t.Fatalf("the run %s after %v %s: want a violation at its deadline", r.Verdict, r.Simulated, r.Reason)
				}
				mustReplay(t, s, r)
			}
			contains(t, r.Violations[0].Message, "is no better")
			if store.NewRepro(r).Parameters["bound"] != "" {
				t.Error("the saved run states a bound")
			}
		})
	}
}

func TestHangThatOnlyTheKernelEndsIsAViolation(t *testing.T) {
	for timeout, want := range map[time.Duration]string{8 * time.Minute: "holds", 100 * time.Hour: "violated"} {
		s := runner.Unwrap(scenarios.New("hang", func(w *sim.World) scenarios.Setup {
			w.Machine("backend", func() { serveFunc(func(http.ResponseWriter, *http.Request) {}) })
			answered := time.Duration(0)
			w.Machine("worker", func() {
				client := http.Client{Timeout: timeout}
				for range time.Tick(time.Second) {
					if response, err := client.Post("http://backend/", "", nil); err == nil {
						response.Body.Close()
						answered = w.Now()
					}
				}
			})
			return scenarios.Setup{Done: func() bool { return answered > 5*time.Second }, Rest: -1}
		}))
		plan := readPlan(t, `{"at":"2.5s","fault":"blackhole","node":2,"when":"sends","times":1}`)
		r := mustRun(t, s, runner.Config{Seed: 1, Plan: plan})
		if string(r.Verdict) != want || r.Simulated < 5*time.Minute {
			t.Errorf("with a timeout of %v the run %s after %v: %v", timeout, r.Verdict, r.Simulated, r.Violations)
		}
	}
}

// failingSeeds returns how many of the first seeds fail if a server is down from some time to the end of the faults.
func failingSeeds(t *testing.T, s *runner.Scenario, server sim.NodeID, at time.Duration) (failing int) {
	t.Helper()
	for seed := range uint64(12) {
		plan := faults.Plan{{At: at, Fault: faults.Crash{Nodes: []sim.NodeID{server}}}}
		failing += len(mustRun(t, s, runner.Config{Seed: seed, Plan: plan}).Violations)
	}
	return failing
}

func TestTheOnlyStockServerIsAlwaysHealed(t *testing.T) {
	for _, isStock := range []bool{true, false} {
		s := runner.Unwrap(scenarios.New("stock", func(w *sim.World) scenarios.Setup {
			for _, name := range []string{"cache", "a", "b"} {
				w.Machine(name, func() { serveFunc(func(http.ResponseWriter, *http.Request) {}) })
			}
			if isStock {
				ability.Grant((*engine.World)(w), 1, ability.Stock)
			}
			return scenarios.Setup{Workload: askUntilServed("http://cache/"), Bound: 5 * time.Second, Rest: -1}
		}))
		failing := failingSeeds(t, s, 1, time.Second)
		if (failing == 0) != isStock {
			t.Errorf("%d runs fail if stock is %v", failing, isStock)
		}
	}
}

func TestClusterThatHasNeverFormedIsHealed(t *testing.T) {
	// The first server admits the others, which serve only as its members. They need it later too, which is a bug.
	s := runner.Unwrap(scenarios.New("join", func(w *sim.World) scenarios.Setup {
		w.Machine("seed", func() { serveFunc(func(http.ResponseWriter, *http.Request) {}) })
		for _, name := range []string{"a", "b"} {
			w.Machine(name, func() {
				time.Sleep(time.Second)
				reachesSeed()
				serveFunc(func(out http.ResponseWriter, _ *http.Request) {
					if !reachesSeed() {
						out.WriteHeader(http.StatusServiceUnavailable)
					}
				})
			})
		}
		return scenarios.Setup{Workload: askUntilServed("http://a/"), Bound: 10 * time.Second, Rest: -1}
	}))
	early, late := failingSeeds(t, s, 1, time.Millisecond), failingSeeds(t, s, 1, 3*time.Second)
	if early > 0 || late == 0 {
		t.Errorf("%d runs fail before the cluster has formed, and %d after that: want none, and some", early, late)
	}
}

func reachesSeed() bool {
	conn, err := net.DialTimeout("tcp", "seed:80", 100*time.Millisecond)
	if err != nil {
		return false
	}
	defer conn.Close()
	fmt.Fprint(conn, "GET / HTTP/1.0\r\n\r\n")
	_, err = bufio.NewReader(conn).ReadByte()
	return err == nil
}
