//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A firstTest is a beginner's test of a register that is served over HTTP. Each mistake changes a part of it.
type firstTest struct {
	w       *sim.World
	address string           // on which the server listens
	url     string           // to which clients send
	timeout time.Duration    // of their requests
	handle  http.HandlerFunc // replaces the server's handler, unless it is nil
	main    func()           // replaces the server, unless it is nil
	do      func(*sim.Process, history.Input) (history.Output, error)
	scenarios.Setup
}

func (f *firstTest) serve() {
	if f.main != nil {
		f.main()
		return
	}
	var value []byte
	handle := func(w http.ResponseWriter, r *http.Request) {
		if r.Method == "PUT" {
			value, _ = io.ReadAll(r.Body)
			return
		}
		w.Write(value)
	}
	if f.handle != nil {
		handle = f.handle
	}
	mux := http.NewServeMux()
	mux.HandleFunc("/value", handle)
	log.Fatal(http.ListenAndServe(f.address, mux))
}

func (f *firstTest) request(p *sim.Process, in history.Input) (out history.Output, err error) {
	method := map[history.Function]string{history.Read: "GET", history.Write: "PUT"}[in.F]
	p.Run(func() {
		request, _ := http.NewRequest(method, f.url, strings.NewReader(in.Value))
		var response *http.Response
		response, err = (&http.Client{Timeout: f.timeout}).Do(request)
		if err != nil {
			return
		}
		defer response.Body.Close()
		body, _ := io.ReadAll(response.Body)
		if response.StatusCode != http.StatusOK {
			err = errors.New(response.Status)
			return
		}
		out = history.Output{Value: string(body), Found: len(body) > 0}
	})
	return out, err
}

type firstStore struct {
	test    *firstTest
	process *sim.Process
}

func (s firstStore) Do(in history.Input) (history.Output, error) { return s.test.do(s.process, in) }

// ownClient replaces the store and the check by a client that passes the result of each of its writes to a function.
func (f *firstTest) ownClient(then func(c *scenarios.Client, err error)) {
	f.Check, f.Workload.Store = nil, nil
	f.Workload.Client = func(c *scenarios.Client) {
		c.Each(func(int) {
			_, err := f.request(c.Process, history.Input{F: history.Write, Value: "1"})
			then(c, err)
		})
	}
}

func TestNoMistakeOfABeginnerPassesWithoutAWord(t *testing.T) {
	holds := func() (checkers.Verdict, []checkers.Violation) { return checkers.Holds, nil }
	const (
		noAnswer  = `^unknown the service does not start or can't be reached.*the clients got these errors.*`
		noReads   = `^unknown.*no read returned what a write had written`
		noHistory = `^unknown.*the history is empty`
	)
	for _, test := range []struct {
		mistake string
		make    func(f *firstTest)
		want    string
	}{
		{"none", func(*firstTest) {}, `^holds +checked: \d+ reads returned a written value[^;]* not tested: \[\]$`},
		{"a wrong port", func(f *firstTest) { f.url = "http://kv:81/value" }, noAnswer + "connection refused"},
		{"a wrong host", func(f *firstTest) { f.url = "http://vk/value" }, noAnswer + "lookup vk"},
		{"a wrong path", func(f *firstTest) { f.url = "http://kv/values" }, noAnswer + "404"},
		{"https for http", func(f *firstTest) { f.url = "https://kv:80/value" }, noAnswer + "HTTP response to HTTPS"},
		{"it listens on loopback", func(f *firstTest) { f.address = "127.0.0.1:80" }, noAnswer + "connection refused"},
		{"a timeout without a unit", func(f *firstTest) { f.timeout = 50 }, noAnswer + "Timeout"},
		{"main does not wait", func(f *firstTest) { f.main = func() {} }, noAnswer},
		{"the server lacks a setting", func(f *firstTest) { f.main = func() { log.Fatal("no TOKEN") } }, `^unknown.*no TOKEN`},
		{"the handler panics", func(f *firstTest) {
			f.handle = func(http.ResponseWriter, *http.Request) { panic("no database") }
		}, `^violated.*recovered panic.*no database`},
		{"each write is refused", func(f *firstTest) {
			f.handle = func(w http.ResponseWriter, r *http.Request) {
				if r.Method == "PUT" {
					w.WriteHeader(http.StatusUnauthorized)
				}
			}
		}, noAnswer + "401"},
		{"errors are swallowed", func(f *firstTest) {
			f.url = "http://kv:81/value"
			f.do = func(p *sim.Process, in history.Input) (history.Output, error) {
				out, _ := f.request(p, in)
				return out, nil
			}
		}, `^unknown.*kv:81 are refused`},
		{"only writes", func(f *firstTest) {
			f.Workload.Store = nil
			f.Workload.Client = func(c *scenarios.Client) { c.Invoke(history.Input{F: history.Write}).OK(history.Output{}) }
		}, noReads},
		{"only reads", func(f *firstTest) { f.Workload.Functions = []history.Function{history.Read} }, noReads},
		{"no workload", func(f *firstTest) { f.Workload = scenarios.Workload{} }, noHistory},
		{"a workload without a store", func(f *firstTest) { f.Workload.Store = nil }, `^unknown.*neither Store nor Client`},
		{"no Invoke", func(f *firstTest) {
			f.ownClient(func(*scenarios.Client, error) {})
			f.Check = scenarios.Linearizable(f.w, "register")
		}, noHistory},
		{"no check", func(f *firstTest) { f.Check = nil }, `^unknown nothing has judged the answers`},
		{"a check that checks nothing", func(f *firstTest) { f.Check = holds }, `^holds.*does not say what it has examined`},
		{"a check of an empty list", func(f *firstTest) {
			f.Check = func() (checkers.Verdict, []checkers.Violation) {
				f.w.Examined("orders were compared", 0)
				return holds()
			}
		}, `^unknown.*"orders were compared" has examined nothing`},
		{"an assertion that is never reached", func(f *firstTest) {
			f.ownClient(func(c *scenarios.Client, err error) {
				if err != nil {
					c.Always("it is a timeout", false)
				}
			})
		}, `^holds.*only that the system kept running`},
		{"an assertion that holds without a server", func(f *firstTest) {
			f.url = "http://kv:81/value"
			f.ownClient(func(c *scenarios.Client, _ error) { c.Always("the count is not too high", true) })
		}, `^unknown.*kv:81 are refused`},
		{"a node that is made only once", func(f *firstTest) {
			node := new(rememberingNode)
			id := f.w.AddNode("node", func() sim.Node { return node })
			f.w.At(time.Second/2, func() { f.w.Crash(id); f.w.Restart(id) })
		}, `^holds.*not tested: \[that a crash loses the memory of node`},
	} {
		hunt := explore.Hunt{Seeds: 2, Scenario: runner.Unwrap(scenarios.New("first", func(w *sim.World) scenarios.Setup {
			f := &firstTest{w: w, address: ":80", url: "http://kv/value", timeout: time.Second}
			f.do = f.request
			store := func(p *sim.Process) scenarios.Store { return firstStore{f, p} }
			f.Setup = scenarios.Setup{
				Workload: scenarios.Workload{Store: store, Clients: 1, Operations: 8},
				Check:    scenarios.Linearizable(w, "register"),
				Faults:   "calm", Span: time.Second, Bound: time.Second / 10,
			}
			w.Machine("kv", f.serve)
			test.make(f)
			return f.Setup
		}))}
		report, err := hunt.Run(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		facts := report.Facts()
		said := fmt.Sprint(report.Verdict(), " ", report.Reason())
		for _, failure := range report.Failures {
			said += failure.Violations[0].Checker + ": " + failure.Violations[0].Message
		}
		said += fmt.Sprintf(" checked: %s not tested: %v", facts.Basis.Evidence.Summary(), facts.NotTested())
		matches(t, test.mistake, said, test.want)
	}
}

type rememberingNode struct{ starts int }

func (n *rememberingNode) Start(sim.Env)                   { n.starts++ }
func (n *rememberingNode) Receive(sim.NodeID, sim.Message) {}
