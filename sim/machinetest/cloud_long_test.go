//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/guests"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/machinetest/testdata/peer"
)

// A backendCall returns the function with which one start of a service calls its backend.
type backendCall func() func() error

// frontOf returns a service that needs a backend for each change, under the profile "cloud".
func frontOf(outside bool, newCall backendCall) *runner.Scenario {
	return runner.Unwrap(scenarios.New("front", func(w *sim.World) scenarios.Setup {
		healthy := http.HandlerFunc(func(http.ResponseWriter, *http.Request) {})
		if outside {
			web.API(w, "backend", healthy)
		} else {
			w.Machine("backend", func() { panic(http.ListenAndServe(":80", healthy)) })
		}
		w.Machine("front", func() {
			call := newCall()
			panic(http.ListenAndServe(":80", http.HandlerFunc(func(answer http.ResponseWriter, _ *http.Request) {
				if call() != nil {
					answer.WriteHeader(http.StatusServiceUnavailable)
				}
			})))
		})
		w.Go("client", func(p *sim.Process) {
			client := web.Client(p, time.Second)
			for served := false; !served || w.Now() < 6*time.Second; {
				p.Sleep(min(max(w.Now()/10, time.Second/4), time.Minute)) // a longer pause would let an idle connection be closed
				answer, err := client.Get(fmt.Sprint("http://front/?at=", w.Now().Milliseconds()))
				served = err == nil && answer.StatusCode == http.StatusOK
			}
		})
		return scenarios.Setup{Faults: "cloud"}
	}))
}

func getWith(client *http.Client, url string) func() error {
	return func() error {
		answer, err := client.Get(url)
		if err != nil {
			return err
		}
		return answer.Body.Close()
	}
}

func withTimeout(url string) backendCall {
	return func() func() error { return getWith(&http.Client{Timeout: time.Second}, url) }
}

// backendAddress exits if the name does not exist, as many programs do when they start.
func backendAddress() string {
	addresses, err := net.DefaultResolver.LookupIP(context.Background(), "ip4", "backend")
	if err != nil {
		os.Exit(1)
	}
	return addresses[0].String()
}

func resolvesOnce() func() error { return withTimeout("http://" + backendAddress())() }

func TestCloudFindsAndExplains(t *testing.T) {
	panics := func() func() error {
		return func() error {
			_, err := net.LookupHost("backend")
			if err != nil {
				panic(err)
			}
			return nil
		}
	}
	for name, test := range map[string]struct {
		scenario *runner.Scenario
		want     []string
	}{
		"resolves a server once": {frontOf(false, resolvesOnce),
			[]string{"backend has the new address 10.0.200.1", "front connects to 10.0.0.1, the former address of backend"}},
		"resolves an API once": {frontOf(true, resolvesOnce), []string{"the former address of backend"}},
		"panics without a name": {frontOf(false, panics),
			[]string{"front looks up backend, whose name does not exist while it is down"}},
		// A timeout of net/http ends only the stream of a request.
		"has no pings in HTTP/2": {frontOf(true, withTimeout("https://backend")),
			[]string{"has died for good, without a reset", "front sends in vain on its dead connection to backend"}},
	} {
		t.Run(name, func(t *testing.T) {
			text := explain.Run(huntAndShrink(t, test.scenario, 100)).String()
			contains(t, text, test.want...)
			if strings.Count(text, "\n") > 60 {
				t.Errorf("the report repeats itself:\n%s", text)
			}
		})
	}
}

func TestDefaultSearchKillsConnectionsWithAnyBound(t *testing.T) {
	const deadConnectionsStyle = 23
	for _, bound := range []time.Duration{0, 20 * time.Second} {
		lacksPings := frontOf(true, withTimeout("https://backend"))
		inCloud := lacksPings.Build
		lacksPings.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
			inCloud(w, values, mistake)
			return runner.Setup{Bound: bound}
		}
		found := false
		for seed := range uint64(5) {
			r := mustRun(t, lacksPings, inStyle(deadConnectionsStyle, seed))
			found = found || hasKind(r.Plan, "blackhole") && r.Verdict == checkers.Violated
		}
		if !found {
			t.Errorf("with the bound %v, no dead connection fails the service", bound)
		}
	}
}

// holdsInCloud also checks that the faults have had an effect.
func holdsInCloud(t *testing.T, s *runner.Scenario) {
	t.Helper()
	struck := false
	for _, seed := range slow.Seeds(15, 300) {
		r := mustRun(t, s, runner.Config{Seed: seed})
		if r.Verdict != checkers.Holds {
			t.Fatalf("seed %d: %s %v under\n%v", seed, r.Verdict, r.Violations, r.Plan)
		}
		struck = struck || guests.Of((*engine.World)(r.World)).NeedsTimeouts()
	}
	if !struck {
		t.Error("no connection has died, and no address has changed")
	}
}

func TestCorrectServicesHoldInCloud(t *testing.T) {
	pings := func() func() error {
		transport := &http.Transport{HTTP2: &http.HTTP2Config{SendPingTimeout: 30 * time.Second}}
		return getWith(&http.Client{Timeout: time.Second, Transport: transport}, "https://backend")
	}
	cachesForAMinute := func() func() error {
		address, resolved := backendAddress(), time.Now()
		return func() error {
			if time.Since(resolved) > time.Minute {
				address, resolved = backendAddress(), time.Now()
			}
			return withTimeout("http://" + address)()()
		}
	}
	for name, s := range map[string]*runner.Scenario{
		"timeout":         frontOf(false, withTimeout("http://backend")),
		"outside API":     frontOf(true, withTimeout("http://backend")),
		"pings":           frontOf(true, pings),
		"literal address": frontOf(false, withTimeout("http://10.0.0.1")),
		"cache and exits": frontOf(false, cachesForAMinute),
	} {
		t.Run(name, func(t *testing.T) { holdsInCloud(t, s) })
	}
}

func TestClientsNeedNotCopeWithCloud(t *testing.T) {
	holdsInCloud(t, runner.Unwrap(scenarios.New("clients", func(w *sim.World) scenarios.Setup {
		w.Machine("server", func() { peer.Main("count") })
		web.API(w, "secure", http.NotFoundHandler())
		w.Go("resolves once and has no deadline", func(p *sim.Process) {
			p.Run(func() {
				address, err := net.ResolveTCPAddr("tcp", "server:7000")
				if err != nil {
					panic(err)
				}
				for answers := 0; answers < 30; time.Sleep(100 * time.Millisecond) {
					conn, err := net.DialTCP("tcp", nil, address)
					for err == nil && answers < 30 {
						time.Sleep(200 * time.Millisecond)
						fmt.Fprintln(conn)
						if _, err = conn.Read(make([]byte, 10)); err == nil {
							answers++
						}
					}
				}
			})
		})
		w.Go("speaks HTTP/2", func(p *sim.Process) {
			get := getWith(web.Client(p, time.Second), "https://secure")
			for get() != nil || w.Now() < 6*time.Second {
				p.Sleep(300 * time.Millisecond)
			}
		})
		return scenarios.Setup{Faults: "cloud", Bound: 25 * time.Second}
	})))
}
