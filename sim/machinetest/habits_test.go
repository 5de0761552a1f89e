//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

// These tests have services with habits that a simple workload would misjudge. Variables of the test stand in for disks.

func serveFunc(handler http.HandlerFunc) { panic(http.ListenAndServe(":80", handler)) }

func crashOf(node sim.NodeID, at time.Duration) faults.Plan {
	return faults.Plan{{At: at, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{node}}}}
}

func runWorld(t *testing.T, plan faults.Plan, build func(w *sim.World) scenarios.Setup) *runner.Result {
	t.Helper()
	return mustRun(t, runner.Unwrap(scenarios.New("habits", build)), runner.Config{Seed: 1, Plan: plan})
}

func mustKeep(t *testing.T, r *runner.Result, atLeast uint64) {
	t.Helper()
	if all := r.Evidence(); r.Verdict != checkers.Holds || all.Count(evidence.Kept) < atLeast {
		t.Errorf("got %v, %s", r.Violations, all.Summary())
	}
}

var putAndList = web.Service{Create: web.Request("PUT", "http://api/{name}", ""), List: web.Request("GET", "http://api/", "")}

func TestQueueGivesOneMessageAtATime(t *testing.T) {
	for _, loses := range []bool{false, true} {
		r := runWorld(t, crashOf(1, 0), func(w *sim.World) scenarios.Setup {
			var queue []string
			taken := 0
			w.Machine("api", func() {
				serveFunc(func(out http.ResponseWriter, r *http.Request) {
					switch {
					case r.Method == "PUT":
						if taken++; !loses || taken != 15 || len(w.Endings(1)) == 0 {
							queue = append(queue, r.URL.Path)
						}
						if taken > 2 && taken < 12 { // these are in the way of those that were acknowledged
							queue = append(queue, r.URL.Path)
							out.WriteHeader(http.StatusGatewayTimeout)
						}
					case len(queue) > 0:
						io.WriteString(out, queue[0])
						queue = queue[1:]
					}
				})
			})
			return putAndList.Setup(w)
		})
		if !loses {
			mustKeep(t, r, 11)
		} else if kindOf(r) != "lost creation" {
			t.Errorf("a queue that loses a message: %s", kindOf(r))
		}
	}
}

func TestEachHostMustListItsThings(t *testing.T) {
	r := runWorld(t, crashOf(2, 4990*time.Millisecond), func(w *sim.World) scenarios.Setup {
		var all []string
		for _, host := range []string{"a", "b"} {
			w.Machine(host, func() {
				from, to := len(all)/2, len(all) // what it has lost
				serveFunc(func(out http.ResponseWriter, r *http.Request) {
					if r.Method == "PUT" {
						all = append(all, r.URL.Path)
					} else {
						fmt.Fprint(out, all[:from], all[to:])
					}
				})
			})
		}
		return web.Service{Hosts: []string{"a", "b"},
			Create: web.Request("PUT", "http://{host}/{name}", ""), List: web.Request("GET", "http://{host}/", "")}.Setup(w)
	})
	if kindOf(r) != "lost creation" {
		t.Errorf("got %s", kindOf(r))
	}
	// Most runs look a second time, and then find the loss even if the list of the other host has hidden it at first.
	if strings.Contains(fmt.Sprint(r.Violations), "come to rest") {
		t.Errorf("the first look has missed the loss: %v", r.Violations)
	}
}

func TestAnswerThatEchoesTheNameIsAMistake(t *testing.T) {
	r := runWorld(t, faults.Plan{}, func(w *sim.World) scenarios.Setup {
		w.Machine("api", func() {
			serveFunc(func(out http.ResponseWriter, r *http.Request) { fmt.Fprint(out, "no hits for ", r.FormValue("q")) })
		})
		return web.Service{Create: putAndList.Create, Read: web.Request("GET", "http://api/?q={name}", "")}.Setup(w)
	})
	contains(t, fmt.Sprint(r.Violations), "neveritem was never created", "set Service.Want")
}

func TestLoginPageIsNoAcknowledgement(t *testing.T) {
	withLanding := func(landing string) *runner.Result {
		return runWorld(t, crashOf(1, 2*time.Second), func(w *sim.World) scenarios.Setup {
			things := ""
			w.Machine("api", func() {
				session := fmt.Sprint(time.Now().UnixNano())
				serveFunc(func(out http.ResponseWriter, r *http.Request) {
					cookie, err := r.Cookie("session")
					switch {
					case r.URL.Path == "/login" && r.Method == "POST":
						http.SetCookie(out, &http.Cookie{Name: "session", Value: session})
					case r.URL.Path == "/login":
					case err != nil || cookie.Value != session:
						http.Redirect(out, r, "/login", http.StatusFound)
					case r.Method == "PUT":
						things += r.URL.Path
						http.Redirect(out, r, landing, http.StatusSeeOther)
					default:
						io.WriteString(out, things)
					}
				})
			})
			s := putAndList
			s.Login = web.Request("POST", "http://api/login", "")
			return s.Setup(w)
		})
	}
	mustKeep(t, withLanding("/"), 15)
	contains(t, fmt.Sprint(withLanding("/login").Violations), "the creation is redirected to /login, with a login and without one")
}

func TestServiceGetsReadyWithRightClocks(t *testing.T) {
	behind := faults.Plan{{Fault: faults.ClockOffset{Node: 2, By: faults.Duration(-10 * time.Second)}}}
	refused := 0
	r := runWorld(t, behind, func(w *sim.World) scenarios.Setup {
		things := ""
		w.Machine("auth", func() {
			serveFunc(func(out http.ResponseWriter, _ *http.Request) { fmt.Fprint(out, time.Now().Unix()) })
		})
		w.Machine("api", func() {
			serveFunc(func(out http.ResponseWriter, r *http.Request) {
				if issued, _ := strconv.ParseInt(r.FormValue("token"), 10, 64); issued > time.Now().Unix()+5 {
					refused++
					out.WriteHeader(http.StatusUnauthorized)
					return
				}
				things += r.URL.Path
				io.WriteString(out, things)
			})
		})
		s := putAndList
		s.Login, s.Create = web.Request("POST", "http://auth/", ""), web.Request("PUT", "http://api/{name}?token={login}", "")
		return s.Setup(w)
	})
	if r.Verdict != checkers.Holds || refused == 0 || r.Injected["clockoffset"] != 1 {
		t.Errorf("got %v, %d refusals, %v", r.Violations, refused, r.Injected)
	}
}

func TestServiceMayTakeItsWholeGracePeriod(t *testing.T) {
	stop := readPlan(t, `{"at":"4.5s","for":"1ms","fault":"stop","node":1,"grace":"30s"}`)
	for _, test := range []struct {
		drain       time.Duration
		saves       bool
		ending, end string
	}{{20 * time.Second, true, "stop", "holds"}, {20 * time.Second, false, "stop", "lost creation"}, {time.Hour, false, "kill", "lost creation"}} {
		r := runWorld(t, stop, func(w *sim.World) scenarios.Setup {
			saved := ""
			w.Machine("api", func() {
				things, signals := saved, make(chan os.Signal, 1)
				signal.Notify(signals, syscall.SIGTERM)
				go serveFunc(func(out http.ResponseWriter, r *http.Request) {
					things += r.URL.Path
					io.WriteString(out, things)
				})
				<-signals
				time.Sleep(test.drain)
				if test.saves {
					saved = things
				}
			})
			s := putAndList
			s.Survives = "stop"
			return s.Setup(w)
		})
		if endings := life.Of(r.World, 1).Endings(); kindOf(r) != test.end || len(endings) != 1 || endings[0].How != test.ending {
			t.Errorf("%+v: got %s, %v, %+v", test, kindOf(r), r.Violations, endings)
		}
	}
}

func TestRequestsThatDifferOrWriteAreProgress(t *testing.T) {
	r := runWorld(t, faults.Plan{}, func(w *sim.World) scenarios.Setup {
		w.Machine("api", func() { serveFunc(func(http.ResponseWriter, *http.Request) { time.Sleep(time.Second) }) })
		w.Go("client", func(p *sim.Process) {
			client := web.Client(p, 2*time.Second)
			for i := range 40 {
				client.Get(fmt.Sprint("http://api/order?id=", i))
			}
			for range 40 {
				client.Post("http://api/orders", "", nil)
			}
		})
		return scenarios.Setup{}
	})
	if r.Verdict != checkers.Holds || r.Answered != 80 {
		t.Errorf("got %v after %d answers", r.Violations, r.Answered)
	}
}
