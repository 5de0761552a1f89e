package simhttp_test

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/history"
	"seedbed.example/sim/simhttp"
	"seedbed.example/simtest"
	"seedbed.example/storage"
)

// register is an HTTP server that keeps a value.
type register struct {
	disk storage.Disk
	lazy bool // it answers before the value is on the disk
	text string
}

func newRegister(p *sim.Process, lazy bool) http.Handler {
	disk := p.Disk()
	r := &register{disk: disk, lazy: lazy}
	if file, err := disk.Open("value"); err == nil {
		value, err := storage.ReadAll(file)
		if err == nil {
			err = disk.SyncDir() // the last process may have been killed before it did that
		}
		if err != nil {
			p.Halt(err)
		}
		r.text = string(value)
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /value", r.get)
	mux.HandleFunc("PUT /value", r.put)
	return mux
}

func (r *register) get(w http.ResponseWriter, _ *http.Request) {
	if r.text == "" {
		http.Error(w, "no value", http.StatusNotFound)
		return
	}
	fmt.Fprint(w, r.text)
}

func (r *register) put(w http.ResponseWriter, request *http.Request) {
	value, _ := io.ReadAll(request.Body)
	if !r.lazy {
		if _, err := storage.ReplaceFile(r.disk, "value", value); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
	}
	r.text = string(value)
}

// connection is a client's connection to the register.
type connection struct{ *http.Client }

func (c connection) Do(in history.Input) (history.Output, error) {
	if in.F == history.Write {
		request, err := http.NewRequest(http.MethodPut, "http://store/value", strings.NewReader(in.Value))
		if err != nil {
			return history.Output{}, err
		}
		response, err := c.Client.Do(request)
		if err == nil && response.StatusCode != http.StatusOK {
			err = errors.New(response.Status)
		}
		return history.Output{}, err
	}
	response, err := c.Get("http://store/value")
	if err != nil {
		return history.Output{}, err
	}
	if response.StatusCode == http.StatusNotFound {
		return history.Output{}, nil
	}
	value, err := io.ReadAll(response.Body)
	return history.Output{Value: string(value), Found: true}, err
}

func storeWorld(lazy bool) simtest.World {
	return func(w *sim.World) scenarios.Setup {
		w.Serve("store", simhttp.Serve(func(p *sim.Process) http.Handler { return newRegister(p, lazy) }))
		return scenarios.Setup{
			Workload: scenarios.Workload{Store: func(p *sim.Process) scenarios.Store {
				return connection{simhttp.Client(p, 50*time.Millisecond)}
			}},
			Check: scenarios.Linearizable(w, "register"),
		}
	}
}

func TestStoreIsLinearizable(t *testing.T) { simtest.Run(t, 300, storeWorld(false)) }

// A delayed or duplicated request must not take effect after a restart.
func TestRequestsDoNotOutliveConnections(t *testing.T) {
	plan := faults.Plan{
		{Fault: faults.Duplicate{Rate: choice.Always / 2}},
		{Fault: faults.Delay{Rate: choice.Always / 2, By: faults.Duration(300 * time.Millisecond)}},
		{Fault: faults.CrashLoop{Node: 1, Up: faults.Duration(200 * time.Millisecond), Down: faults.Duration(10 * time.Millisecond)}},
	}
	for seed := range uint64(100) {
		r, err := scenarios.New("store", storeWorld(false)).Run(t.Context(), scenarios.Config{Seed: seed, Plan: plan})
		if err != nil || r.Verdict != checkers.Holds {
			t.Fatalf("seed %d: %v, %v", seed, err, r)
		}
	}
}

func TestStoreWithoutDiskIsNot(t *testing.T) {
	s := scenarios.New("lazy", storeWorld(true))
	for seed := range uint64(100) {
		if r, err := s.Run(t.Context(), scenarios.Config{Seed: seed}); err != nil {
			t.Fatal(err)
		} else if r.Verdict == checkers.Violated {
			return
		}
	}
	t.Error("a store that loses its value in a crash has passed")
}

// A gateway asks another server while it handles a request.
func TestHandlersCanBeClients(t *testing.T) {
	w := sim.NewWorld(sim.Options{})
	defer w.Close()
	w.Serve("backend", simhttp.Serve(func(*sim.Process) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("X-Path", r.URL.Path)
			w.WriteHeader(http.StatusTeapot)
			fmt.Fprintf(w, "%s %s %s", r.Host, r.Method, r.URL.Query().Get("q"))
		})
	}))
	w.Serve("gateway", simhttp.Serve(func(p *sim.Process) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			response, err := simhttp.Client(p, time.Second).Get("http://backend:8080" + r.RequestURI)
			if err != nil {
				http.Error(w, err.Error(), http.StatusBadGateway)
				return
			}
			w.WriteHeader(response.StatusCode)
			io.Copy(w, response.Body)
			fmt.Fprint(w, " ", response.Header.Get("X-Path"))
		})
	}))
	var got, failed string
	w.Go("client", func(p *sim.Process) {
		client := simhttp.Client(p, time.Second)
		response, err := client.Get("http://gateway/a/b?q=7")
		if err != nil {
			got = err.Error()
			return
		}
		body, _ := io.ReadAll(response.Body)
		got = response.Status + ": " + string(body)
		_, err = client.Get("http://nowhere/")
		failed = fmt.Sprint(err)
	})
	if !w.RunFor(time.Minute) {
		t.Fatal(w.Violations())
	}
	if want := "418 I'm a teapot: backend:8080 GET 7 /a/b"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if !strings.Contains(failed, `there is no server "nowhere"`) {
		t.Errorf("got error %q for a server that does not exist", failed)
	}
}

// A request that times out fails with an error that says so, on the clock of the simulation.
func TestTimeout(t *testing.T) {
	w := sim.NewWorld(sim.Options{})
	defer w.Close()
	w.Serve("silent", func(p *sim.Process) { p.Sleep(sim.MaxTime) })
	var err error
	w.Go("client", func(p *sim.Process) { _, err = simhttp.Client(p, time.Hour).Get("http://silent/") })
	w.RunFor(2 * time.Hour)
	if !errors.Is(err, sim.ErrTimeout) {
		t.Errorf("got error %v, want a timeout", err)
	}
}
