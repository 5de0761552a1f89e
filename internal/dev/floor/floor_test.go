//go:build linux && slow

package floor_test

import (
	"context"
	"net"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"seedbed.example/internal/dev/floor"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/search/executor"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// measure logs the real time of a run, after some that build and start what the others use again.
func measure(t *testing.T, name string, run func()) {
	const warming, measured = 3, 50
	for range warming {
		run()
	}
	began := time.Now()
	for range measured {
		run()
	}
	t.Logf("%s: %v for each run", name, (time.Since(began) / measured).Round(100*time.Microsecond))
}

// pipes is a listener without a kernel.
type pipes chan net.Conn

func (p pipes) Accept() (net.Conn, error) {
	if conn, open := <-p; open {
		return conn, nil
	}
	return nil, net.ErrClosed
}

func (p pipes) Close() error   { return nil }
func (p pipes) Addr() net.Addr { return &net.TCPAddr{} }

func (p pipes) dial(context.Context, string, string) (net.Conn, error) {
	client, server := net.Pipe()
	p <- server
	return client, nil
}

func TestSynctest(t *testing.T) {
	measure(t, "testing/synctest", func() {
		synctest.Test(t, func(t *testing.T) {
			listener := make(pipes)
			defer close(listener)
			go floor.Serve(listener)
			if err := floor.Ask(&http.Transport{DialContext: listener.dial}); err != nil {
				t.Fatal(err)
			}
		})
	})
}

func TestSimulated(t *testing.T) {
	defer executor.KeepProcesses()()
	for _, kind := range []string{"machine", "program"} {
		scenario := scenarios.New(kind, func(w *sim.World) scenarios.Setup {
			if kind == "machine" {
				w.Machine("server", floor.Main)
			} else {
				w.Program("server", sim.Command{Package: "./server"})
			}
			w.Go("client", func(p *sim.Process) {
				var err error
				p.Run(func() { err = floor.Ask(new(http.Transport)) })
				p.Always("all answers are right", err == nil)
			})
			return scenarios.Setup{Faults: "calm", Rest: -1}
		})
		measure(t, kind, func() {
			r, err := scenario.Run(t.Context(), scenarios.Config{Plan: faults.Plan{}})
			if err != nil || len(r.Violations) > 0 {
				t.Fatal(r, err)
			}
		})
	}
}
