//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A slowOutbox keeps each order in a file, and has a job that mails those.
type slowOutbox struct {
	schedule  func(job func())
	broken    bool          // the job removes an order before it has mailed it
	heartbeat time.Duration // between two requests to another API, unless it is 0
	retry     time.Duration // after a failure; by default a second
	change    func(*scenarios.Setup)
}

func onTicker(period time.Duration) func(func()) {
	return func(job func()) {
		for range time.Tick(period) {
			job()
		}
	}
}

func betweenSleeps(pause func() time.Duration) func(func()) {
	return func(job func()) {
		for {
			job()
			time.Sleep(pause())
		}
	}
}

func untilNextMinute() time.Duration {
	return time.Until(time.Now().Truncate(time.Minute).Add(time.Minute))
}

func aboutHalfAMinute() time.Duration { return 20*time.Second + rand.N(20*time.Second) }

func (o slowOutbox) scenario() *runner.Scenario {
	return runner.Unwrap(scenarios.New("outbox", func(w *sim.World) scenarios.Setup {
		w.Machine("shop", o.serve)
		var mails []string
		web.API(w, "mail", http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
			if r.Method == "GET" {
				fmt.Fprint(out, mails)
			} else if !slices.Contains(mails, r.URL.Path) {
				mails = append(mails, r.URL.Path)
			}
		}))
		if o.heartbeat > 0 {
			web.API(w, "monitor", http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
		}
		service := web.Service{Create: web.Request("POST", "http://shop/{name}", ""), List: web.Request("GET", "http://mail/", "")}
		setup := service.Setup(w)
		setup.Bound = 11 * time.Minute
		if o.change != nil {
			o.change(&setup)
		}
		return setup
	}))
}

func (o slowOutbox) serve() {
	go o.schedule(o.mailOrders)
	go onTicker(o.heartbeat)(func() { posted("http://monitor/") })
	panic(http.ListenAndServe(":80", http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		if createDurably("/var"+r.URL.Path+".order") != nil {
			out.WriteHeader(http.StatusInternalServerError)
		}
	})))
}

func createDurably(path string) error {
	err := os.WriteFile(path, nil, 0o666)
	if err != nil {
		return err
	}
	directory, err := os.Open("/var")
	if err != nil {
		return err
	}
	defer directory.Close()
	return directory.Sync()
}

func (o slowOutbox) mailOrders() {
	files, _ := os.ReadDir("/var") // the next round tries again
	for _, file := range files {
		name, isOrder := strings.CutSuffix(file.Name(), ".order")
		if !isOrder {
			continue
		}
		if o.broken {
			os.Remove("/var/" + file.Name())
		}
		for !posted("http://mail/" + name) {
			time.Sleep(cmp.Or(o.retry, time.Second))
		}
		if !o.broken {
			os.Remove("/var/" + file.Name())
		}
	}
}

func posted(url string) bool {
	client := http.Client{Timeout: 2 * time.Second}
	answer, err := client.Post(url, "", nil)
	return err == nil && answer.Body.Close() == nil && answer.StatusCode == http.StatusOK
}

// watching returns a run of the default search that looks for late work.
func watching(seed uint64) runner.Config {
	key := choice.Key{Domain: "plan", Subject: "late work"}
	return runner.Config{Seed: seed, Mixed: true, Overrides: []choice.Override{{Key: key, Value: 1}}}
}

func isWaiting(e faults.Entry) bool { return faults.Waits(e) > 0 }

func searchService(t *testing.T, s *runner.Scenario, seeds uint64) *explore.Report {
	t.Helper()
	report, err := explore.Hunt{Scenario: s, Config: runner.Config{Mixed: true}, Seeds: seeds, Workers: 1}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return report
}

func TestLateWorkOnTheDiskMeetsAFault(t *testing.T) {
	s := runner.Unwrap(scenarios.New("rewrite", func(w *sim.World) scenarios.Setup {
		w.Machine("store", func() {
			go onTicker(time.Minute)(func() { os.WriteFile("/state", []byte("in place"), 0o666) })
			serveFunc(func(http.ResponseWriter, *http.Request) {})
		})
		client := func(c *scenarios.Client) { c.Run(func() { posted("http://store/") }) }
		return scenarios.Setup{Workload: scenarios.Workload{Clients: 1, Client: client}, Ready: func(*sim.Process) error { return nil }}
	}))
	for seed := range uint64(20) {
		r := mustRun(t, s, watching(seed))
		if slices.ContainsFunc(r.Plan, isWaiting) && !slices.ContainsFunc(r.NotInjected(), isWaiting) {
			return
		}
	}
	t.Error("no fault has struck the job")
}

func TestOnlyOneFaultOutlastsTheSpan(t *testing.T) {
	s := slowOutbox{schedule: onTicker(time.Minute)}.scenario()
	var cutShort int
	for seed := range uint64(20) {
		r := mustRun(t, s, watching(seed))
		if !slices.ContainsFunc(r.Plan, isWaiting) {
			continue
		}
		mustReplay(t, s, r)
		for _, e := range r.Plan {
			isCondition := slices.Contains([]string{"powerloss", "longvalues"}, string(faults.KindOf(e.Fault)))
			switch end := e.At + e.For; {
			case isWaiting(e), isCondition:
			case e.For == 0 || end > 5*time.Second:
				t.Errorf("seed %d: %v outlasts the span", seed, e)
			case end == 5*time.Second:
				cutShort++
			}
		}
	}
	if cutShort == 0 {
		t.Error("no fault had to end with the span")
	}
}

func TestFaultWaitsUntilItHasStruck(t *testing.T) {
	const send = `"fault":"place","node":1,"operation":"send","to":2,"times":1,"then":"reset"`
	// The faults begin at 61s, when the job has mailed the first order.
	for _, test := range []struct {
		fault    string
		from, to time.Duration
		strikes  bool
	}{
		{send, 66 * time.Second, 66 * time.Second, false},
		{send + `,"waits":"20s"`, 86 * time.Second, 86 * time.Second, false},
		{send + `,"waits":"5m"`, 120 * time.Second, 125 * time.Second, true},
		{`"fault":"api","node":2,"then":"503","times":1,"waits":"5m"`, 120 * time.Second, 125 * time.Second, true},
	} {
		o := slowOutbox{schedule: onTicker(time.Minute), heartbeat: time.Second}
		r := mustRun(t, o.scenario(), runner.Config{Plan: readPlan(t, `{"at":"4s",`+test.fault+`}`)})
		end, struck := r.Span(), len(r.NotInjected()) == 0
		if end < test.from || end > test.to || struck != test.strikes {
			t.Errorf("%v: the faults end at %v, and it has struck: %t", r.Plan, end, struck)
		}
	}
}

func TestLateFaultsNeedAnOpenSetup(t *testing.T) {
	type run struct {
		*scenarios.Setup
		*runner.Config
	}
	for name, change := range map[string]func(run){
		"":          func(run) {},
		"span":      func(r run) { r.Span = 4 * time.Second },
		"bound":     func(r run) { r.Bound = 29 * time.Second },
		"outage":    func(r run) { r.Without = append(r.Without, "outage") },
		"its kinds": func(r run) { r.Without = append(r.Without, "crash", "kill", "reset", "api", "diskfull") },
		"profile":   func(r run) { r.Faults = "crash" },
	} {
		o := slowOutbox{schedule: onTicker(10 * time.Second), change: func(s *scenarios.Setup) { change(run{s, new(runner.Config)}) }}
		hasWaited := false
		for seed := range uint64(5) {
			config := watching(seed)
			change(run{new(scenarios.Setup), &config})
			hasWaited = hasWaited || slices.ContainsFunc(mustRun(t, o.scenario(), config).Plan, isWaiting)
		}
		if hasWaited != (name == "" || name == "bound") {
			t.Errorf("%q: a fault has waited: %t", name, hasWaited)
		}
	}
}

func TestWaitHasABudget(t *testing.T) {
	o := slowOutbox{schedule: onTicker(time.Second), heartbeat: 10 * time.Millisecond}
	const never = `{"at":"4s","fault":"place","node":1,"operation":"rename","times":1,"then":"kill","lasts":"1ms","waits":"5m"}`
	r := mustRun(t, o.scenario(), runner.Config{Plan: readPlan(t, never)})
	end := r.Span()
	if end < 10*time.Second || end > 2*time.Minute {
		t.Errorf("the faults end at %v, after %d events", end, r.Counts.Events)
	}
}

func TestDelayedRetryMeetsAFault(t *testing.T) {
	s := slowOutbox{schedule: onTicker(100 * time.Millisecond), retry: 45 * time.Second}.scenario()
	for seed := range uint64(60) {
		r := mustRun(t, s, watching(seed))
		hasStruck := slices.ContainsFunc(r.Plan, isWaiting) && !slices.ContainsFunc(r.NotInjected(), isWaiting)
		if hasStruck && r.Span() > 45*time.Second {
			return
		}
	}
	t.Error("no fault has struck a retry")
}

// sweptNotes forgets all its notes at a period, and leaves a file when it does.
func sweptNotes(period time.Duration) *runner.Scenario {
	return runner.Unwrap(scenarios.New("swept", func(w *sim.World) scenarios.Setup {
		var texts []string
		w.Machine("notes", func() {
			go onTicker(period)(func() {
				texts = nil
				os.WriteFile("/var/swept", nil, 0o666)
			})
			panic(http.ListenAndServe(":80", http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
				if r.Method == "GET" {
					fmt.Fprint(out, texts)
				} else {
					texts = append(texts, r.URL.Path)
				}
			})))
		})
		return web.Service{Create: web.Request("PUT", "http://notes/{name}", ""), List: listNotes}.Setup(w)
	}))
}

func TestExpiryWhileAFaultWaitsIsNoLoss(t *testing.T) {
	s := lasting(20*time.Second, sweptNotes(time.Minute))
	hasWaited := false
	for seed := range uint64(10) {
		r := mustRun(t, s, watching(seed))
		hasWaited = hasWaited || slices.ContainsFunc(r.Plan, isWaiting)
		if r.Verdict != checkers.Holds {
			t.Errorf("seed %d: %v %s", seed, r.Violations, r.Reason)
		}
	}
	if !hasWaited {
		t.Error("no fault has waited")
	}
}
