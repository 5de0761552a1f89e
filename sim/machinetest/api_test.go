//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

func TestFaultsOfAnAPI(t *testing.T) {
	for fault, want := range map[string]string{
		`"then":"503","times":2`:                   "200 HTTP/2.0 1, 503 HTTP/2.0 1, 200 HTTP/2.0 2",
		`"then":"500","times":2`:                   "200 HTTP/2.0 1, 500 HTTP/2.0 1, 200 HTTP/2.0 2",
		`"then":"504","times":2,"handled":true`:    "200 HTTP/2.0 1, 504 HTTP/2.0 2, 200 HTTP/2.0 3",
		`"then":"429"`:                             "429 HTTP/2.0 0, 429 HTTP/2.0 0, 429 HTTP/2.0 0",
		`"then":"unanswered","times":1`:            "error 1, 200 HTTP/2.0 2, 200 HTTP/2.0 3",
		`"then":"unanswered","times":3,"by":"10s"`: "200 HTTP/2.0 1, 200 HTTP/2.0 2, error 3",
		`"then":"slow","times":1,"by":"1.1s"`:      "error 0, 200 HTTP/2.0 2, 200 HTTP/2.0 3",
	} {
		var got []string
		s := runner.Unwrap(scenarios.New("api", func(w *sim.World) scenarios.Setup {
			got = nil
			handled := 0
			w.Machine("shop", func() {
				for range 3 {
					// This is the default transport, which trusts only what the machine trusts.
					response, err := (&http.Client{Timeout: time.Second}).Post("https://pay.example/charges", "", nil)
					if err != nil {
						got = append(got, fmt.Sprint("error ", handled))
					} else {
						got = append(got, fmt.Sprint(response.StatusCode, " ", response.Proto, " ", handled))
					}
					time.Sleep(500 * time.Millisecond)
				}
			})
			web.API(w, "pay.example", http.HandlerFunc(func(http.ResponseWriter, *http.Request) { handled++ }))
			return scenarios.Setup{}
		}))
		r := mustRun(t, s, runner.Config{Plan: readPlan(t, `{"at":"0s","fault":"api","node":2,`+fault+`}`)})
		if strings.Join(got, ", ") != want || r.Verdict != checkers.Holds || len(r.NotInjected()) > 0 {
			t.Errorf("%s:\ngot  %s, %v\nwant %s", fault, strings.Join(got, ", "), r.Violations, want)
		}
	}
}

func TestSearchFindsARetryWithoutAKeyAndSparesTheAPI(t *testing.T) {
	s := runner.Unwrap(scenarios.New("charges", func(w *sim.World) scenarios.Setup {
		charged := make(map[string]bool)
		api := web.API(w, "http://pay.example:8080", http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			w.Never("a second charge", charged[r.URL.Path])
			charged[r.URL.Path] = true
		}))
		w.Machine("idle", idle)
		return scenarios.Setup{Without: faults.KindsExcept("api", "crash"), Workload: scenarios.Workload{Clients: 1, Operations: 10, Client: func(c *scenarios.Client) {
			client := web.Client(c.Process, time.Second)
			c.Each(func(i int) {
				for range 2 {
					if _, err := client.Post(fmt.Sprint("http://pay.example:8080/", i), "", nil); err == nil {
						break
					}
				}
			})
			c.AwaitHeal()
			c.Never("the API has crashed", len(w.Endings(api)) > 0)
		}}}
	}))
	r := huntAndShrink(t, s, 30)
	if len(r.Plan) != 1 || faults.KindOf(r.Plan[0].Fault) != "api" || kindOf(r) != "a second charge" {
		t.Errorf("got %v\n%v", r.Violations, r.Plan)
	}
}

// payOrders has a client that pays each order once more if the status calls for that. Otherwise it takes it as paid.
func payOrders(withKey bool, retries func(status int) bool) *runner.Scenario {
	return runner.Unwrap(scenarios.New("orders", func(w *sim.World) scenarios.Setup {
		charged := make(map[string]bool)
		web.API(w, "pay.example", http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			w.Never("a second charge", charged[r.URL.Path] && !withKey)
			charged[r.URL.Path] = true
		}))
		customer := func(c *scenarios.Client) {
			client := web.Client(c.Process, time.Second)
			c.Each(func(i int) {
				order := fmt.Sprint("/", i)
				for range 2 {
					response, err := client.Post("http://pay.example"+order, "", nil)
					if err != nil {
						return
					}
					if !retries(response.StatusCode) {
						c.Never("an unpaid order", !charged[order])
						return
					}
				}
			})
		}
		return scenarios.Setup{Without: faults.KindsExcept("api"), Workload: scenarios.Workload{Clients: 1, Operations: 10, Client: customer}}
	}))
}

func TestErrorOfAnAPISaysNothingAboutItsEffect(t *testing.T) {
	anyError := func(status int) bool { return status != 200 }
	r := huntAndShrink(t, payOrders(false, anyError), 100)
	contains(t, fmt.Sprint(kindOf(r), r.Plan), "a second charge", "carry out the", "but answer it with 50")

	r = huntAndShrink(t, payOrders(true, func(status int) bool { return status == 503 || status == 429 }), 100)
	contains(t, fmt.Sprint(kindOf(r), r.Plan), "an unpaid order", "answer the")

	for seed := range uint64(30) {
		r = mustRun(t, payOrders(true, anyError), runner.Config{Seed: seed})
		if r.Verdict != checkers.Holds {
			t.Errorf("with a key, seed %d: %v", seed, r.Violations)
		}
	}
}

func TestSearchDrawsAmbiguousStatuses(t *testing.T) {
	s := payOrders(true, func(int) bool { return false })
	for seed := range uint64(30) {
		plan := mustRun(t, s, runner.Config{Seed: seed, EventLimit: 1}).Plan
		if strings.Contains(fmt.Sprint(plan), "but answer it with 50") {
			return
		}
	}
	t.Error("no plan has one")
}

func serveStatuses() {
	panic(http.ListenAndServe(":80", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/moved":
			http.Redirect(w, r, "/echo", http.StatusTemporaryRedirect)
		case "/echo":
			io.Copy(w, r.Body)
		case "/broken":
			w.WriteHeader(http.StatusBadGateway)
		case "/stuck":
			time.Sleep(time.Hour)
		default:
			http.NotFound(w, r)
		}
	})))
}

func TestRequestsOfAClientAreOperations(t *testing.T) {
	var bodies []string
	s := runner.Unwrap(scenarios.New("client", func(w *sim.World) scenarios.Setup {
		bodies = nil
		w.Machine("a", serveStatuses)
		w.Go("client", func(p *sim.Process) {
			client := web.Client(p, time.Second)
			post := func(url string) {
				if response, err := client.Post(url, "", strings.NewReader("hello")); err == nil && response.StatusCode == 200 {
					body, _ := io.ReadAll(response.Body)
					bodies = append(bodies, string(body))
				}
			}
			for _, url := range []string{"http://a/moved?key=secret", "http://a/missing", "http://a/broken", "http://a/stuck", "http://a:81/"} {
				post(url)
			}
			p.Run(func() { post("http://a/echo") })
			op := p.Invoke("own")
			post("http://a/echo")
			op.OK(nil)
		})
		return scenarios.Setup{Faults: "calm"}
	}))
	r := mustRun(t, s, runner.Config{})
	var got []string
	for _, op := range r.World.History().Operations() {
		got = append(got, fmt.Sprint(op.Input, ": ", op.Outcome, " after ", (op.Return-op.Call).Round(time.Second)))
	}
	equal(t, got, "POST http://a/moved: ok after 0s", "POST http://a/echo: ok after 0s", "POST http://a/missing: fail after 0s",
		"POST http://a/broken: unknown after 0s", "POST http://a/stuck: unknown after 1s", "POST http://a:81/: fail after 0s",
		"POST http://a/echo: ok after 0s", "own: ok after 0s")
	equal(t, bodies, "hello", "hello", "hello")
	if all := r.Evidence(); all.Count(evidence.Requests) != 3 {
		t.Errorf("the evidence is: %s", all.Summary())
	}
}

func TestPollingIsNoProgress(t *testing.T) {
	s := runner.Unwrap(scenarios.New("poll", func(w *sim.World) scenarios.Setup {
		w.Machine("a", serveStatuses)
		w.Go("client", func(p *sim.Process) {
			for client := web.Client(p, time.Second); ; p.Sleep(time.Second) {
				client.Get("http://a/echo")
				client.Get("http://a/missing")
			}
		})
		return scenarios.Setup{Faults: "calm"}
	}))
	r := mustRun(t, s, runner.Config{EventLimit: 10_000})
	contains(t, fmt.Sprint(r.Violations), "30s later some clients still had not finished")
}

func TestErrorsOfAClientExplainATestOfNothing(t *testing.T) {
	s := runner.Unwrap(scenarios.New("wrong path", func(w *sim.World) scenarios.Setup {
		w.Machine("a", serveStatuses)
		w.Go("client", func(p *sim.Process) { web.Client(p, time.Second).Get("http://a/missing") })
		return scenarios.Setup{Faults: "calm"}
	}))
	all := mustRun(t, s, runner.Config{}).Evidence()
	contains(t, all.CommonError(), `GET http://a/missing: "404 Not Found"`)
}

func TestFaultsOfServicesRepeat(t *testing.T) {
	s := runner.Unwrap(scenarios.New("all", func(w *sim.World) scenarios.Setup {
		w.MachineWith("notes", func() { serveNotes("synced") }, sim.Command{})
		web.API(w, "pay.example", http.NotFoundHandler())
		setup := web.Service{
			Login: web.Request("POST", "http://notes/login", ""), List: listNotes,
			Create: web.Request("POST", "http://notes/notes", "{name}"),
		}.Setup(w)
		setup.With = []string{"clockstep"}
		setup.Actions = map[string]func(*sim.Process){
			"pay": func(p *sim.Process) { web.Client(p, time.Second).Get("https://pay.example/") },
		}
		return setup
	}))
	injected := make(map[string]int)
	for i, profile := range []string{"restart", "network"} {
		for seed := range uint64(4) {
			seed += 4 * uint64(i)
			config := runner.Config{Seed: seed, Parameters: map[string]string{"faults": profile}}
			first := mustRun(t, s, config)
			config.Record = true
			if second := mustRun(t, s, config); second.Hash != first.Hash || first.Verdict != checkers.Holds {
				t.Errorf("%s, seed %d: the hashes are %v and %v; %v", profile, seed, first.Hash, second.Hash, first.Violations)
			}
			for kind, n := range first.Injected {
				injected[kind] += n
			}
		}
	}
	for _, kind := range []string{"api", "slowstart", "clockstep", "action", "place"} {
		if injected[kind] == 0 {
			t.Errorf("no run has a fault of kind %s", kind)
		}
	}
}
