//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"net/http"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/judge"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/machinetest/testdata/web"
)

// verdictOf returns the verdict of a run with all that explains it.
func verdictOf(t *testing.T, plan faults.Plan, build func(w *sim.World)) string {
	t.Helper()
	result, err := runner.Unwrap(scenarios.New("outcome", func(w *sim.World) scenarios.Setup {
		build(w)
		return scenarios.Setup{Faults: "calm", Bound: 3 * time.Second}
	})).Run(t.Context(), runner.Config{Plan: append(faults.Plan{}, plan...)})
	if err != nil {
		t.Fatal(err)
	}
	text := fmt.Sprint(result.Verdict, ": ", result.Reason)
	for _, v := range result.Violations {
		text += v.Checker + ": " + v.Message + "\n"
	}
	shown := result.Evidence()
	return text + strings.Join(append([]string{shown.Summary()}, judge.FactsOf(result).NotTested()...), "\n")
}

func matches(t *testing.T, name, got, pattern string) {
	t.Helper()
	if !regexp.MustCompile("(?s)" + pattern).MatchString(got) {
		t.Errorf("%s: got\n%s\nwant %s", name, got, pattern)
	}
}

var failingSyncs = faults.Plan{{For: time.Second, Fault: faults.SyncFailure{Node: 1, Rate: choice.Always}}}

func TestPanicsOfAMachine(t *testing.T) {
	testPanics(t, func(w *sim.World) { w.Machine("web", web.Main) })
}

func testPanics(t *testing.T, addServer func(w *sim.World)) {
	const (
		nilMap    = `assignment to entry in nil map\n  \S+web.writeToNilMap\n    web.go:\d+\n`
		recovered = `^violated: recovered panic: at \S+ a handler of web \(node 1\) panicked: `
		died      = `^violated: panic: at \S+ web \(node 1\) panicked: `
		silent    = `^holds: only that the system kept running[^;]*$`
		excused   = `^holds: .*; 1 panic was excused.*whether a panic of web is a bug.*out of order.*, in \S+web\..*Without.*"syncfailure"`
	)
	for path, want := range map[string]string{
		"/nil":         recovered + nilMap,
		"/middleware":  recovered + nilMap,
		"/timeout":     recovered + nilMap,
		"/itself":      recovered + nilMap,
		"/framework":   recovered + nilMap,
		"/error":       recovered + `out of order\n  \S+web.panicWithError\n`,
		"/deep":        recovered + nilMap,
		"/limit":       recovered + "http: request body too large",
		"/nilerror":    recovered + `a value of type \*url.Error`,
		"/abort":       silent,
		"/status":      silent,
		"/libraries":   silent,
		"/sync/panic":  excused,
		"/sync/logged": excused,
		"/sync/other":  recovered + "out of order",
		"/sync/exit":   excused,
		"/sync/nil":    recovered + nilMap,
		"/sync/die":    died + nilMap,
		"/sync/again":  died + "fatal: assignment to entry in nil map",
	} {
		for _, http2 := range []bool{false, true} {
			got := verdictOf(t, failingSyncs, func(w *sim.World) {
				addServer(w)
				w.Go("client", func(p *sim.Process) { p.Run(func() { post("http://web"+path, http2) }) })
			})
			matches(t, fmt.Sprint(path, " with HTTP/2 ", http2), got, want)
		}
	}
}

func post(url string, http2 bool) {
	transport := &http.Transport{Protocols: new(http.Protocols)}
	transport.Protocols.SetHTTP1(!http2)
	transport.Protocols.SetUnencryptedHTTP2(http2)
	client := &http.Client{Transport: transport, Timeout: time.Second}
	if response, err := client.Post(url, "", nil); err == nil {
		response.Body.Close()
	}
}

func TestCorruptDataExcusesAnExitButNoPanic(t *testing.T) {
	rot := faults.Plan{{For: time.Second, Fault: faults.BitRot{Node: 1, Rate: choice.Always}}}
	for want, onDamage := range map[string]func(index byte){
		`^violated: panic: .*index out of range`: func(index byte) { _ = []string{"the only entry"}[index] },
		`^violated: panic: .*checksum mismatch`:  func(byte) { panic("checksum mismatch") },
		`^violated: recovered panic: .*no use`: func(byte) {
			go http.ListenAndServe(":80", http.HandlerFunc(func(http.ResponseWriter, *http.Request) { giveUp() }))
			time.Sleep(time.Millisecond)
			post("http://localhost/", false)
		},
		`^holds: `: func(byte) { os.Exit(1) },
	} {
		got := verdictOf(t, rot, func(w *sim.World) {
			w.Machine("reader", func() {
				file, _ := os.Create("/index")
				file.Write([]byte{0})
				file.Sync()
				index, _ := os.ReadFile("/index")
				if index[0] != 0 {
					onDamage(index[0])
				}
			})
		})
		matches(t, "bit rot", got, want)
	}
}

// Package sync recovers a panic and panics again, which would give all such bugs one name.
func TestPanicUnderPackageSyncIsNamedAfterItsFunction(t *testing.T) {
	for name, main := range map[string]func(){
		"WaitGroup.Go": func() {
			var group sync.WaitGroup
			group.Go(giveUp)
			group.Wait()
		},
		"OnceFunc": func() { sync.OnceFunc(giveUp)() },
	} {
		r := mustRun(t, runner.Unwrap(scenarios.New(name, func(w *sim.World) scenarios.Setup {
			w.Machine("a", main)
			return scenarios.Setup{Faults: "calm"}
		})), runner.Config{})
		matches(t, name, kindOf(r), `machinetest\.giveUp$`)
	}
}

func giveUp() { panic("no use") }
