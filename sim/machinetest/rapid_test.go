//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"flag"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

func TestRapidRunsMachines(t *testing.T) {
	checks := flag.Lookup("rapid.checks").Value
	defer checks.Set(checks.String())
	checks.Set("5")
	simtest.Rapid(t, func(rt *rapid.T, w *sim.World) {
		f := &firstTest{address: ":80", url: "http://server/value", timeout: time.Second}
		w.Machine("server", f.serve)
		value := rapid.StringMatching("[a-z]+").Draw(rt, "value")
		var read history.Output
		w.Go("client", func(p *sim.Process) {
			for read.Value != value { // the server may not listen yet
				p.Sleep(time.Second)
				f.request(p, history.Input{F: history.Write, Value: value})
				read, _ = f.request(p, history.Input{F: history.Read})
			}
		})
		w.RunFor(time.Minute)
		if read.Value != value {
			rt.Fatalf("read %q, want %q", read.Value, value)
		}
	})
}
