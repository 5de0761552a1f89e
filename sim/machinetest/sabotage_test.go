//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"io"
	"net"
	"os"
	"testing"
	"testing/fstest"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/sabotage"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/judge"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// countConnections adds a byte to a file for each connection, and answers with the file. It needs its configuration.
func countConnections() {
	name, err := os.ReadFile("/etc/counter")
	if err != nil {
		panic(err)
	}
	file, _ := os.OpenFile(string(name), os.O_CREATE|os.O_APPEND|os.O_WRONLY|os.O_SYNC, 0o600)
	listener, _ := net.Listen("tcp", ":1")
	for {
		conn, _ := listener.Accept()
		file.WriteString("x")
		all, _ := os.ReadFile(string(name))
		conn.Write(all)
		conn.Close()
	}
}

func askForCount(c *scenarios.Client) (count int) {
	c.Run(func() {
		if conn, err := net.DialTimeout("tcp", "counter:1", time.Second); err == nil {
			defer conn.Close()
			conn.SetDeadline(time.Now().Add(time.Second))
			all, _ := io.ReadAll(conn)
			count = len(all)
		}
	})
	return count
}

func TestSabotageOfMachines(t *testing.T) {
	for _, checks := range []bool{true, false} {
		client := func(c *scenarios.Client) {
			sent, answered := 0, 0
			ask := func() bool {
				count := askForCount(c)
				sent++
				if count > 0 && checks {
					answered++
					c.Always("each request counts once", answered <= count && count <= sent)
				}
				return count > 0
			}
			c.Each(func(int) { ask() })
			c.AwaitHeal()
			for checks && !ask() {
			}
		}
		hunt := explore.Hunt{Seeds: 6, Scenario: runner.Unwrap(scenarios.New("counter", func(w *sim.World) scenarios.Setup {
			w.MachineWith("counter", countConnections, sim.Command{Files: fstest.MapFS{"etc/counter": {Data: []byte("/count")}}})
			return scenarios.Setup{Faults: "calm", Workload: scenarios.Workload{Client: client, Clients: 1, Operations: 20}}
		}))}
		want := map[bool]judge.Reaction{true: judge.Noticed, false: judge.Missed}[checks]
		for _, kind := range []sabotage.Kind{sabotage.Wipe, sabotage.Twice, sabotage.OldDisk, sabotage.Down} {
			hunt.Sabotage = kind
			report, err := hunt.Run(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			if got := report.Facts().Reaction(); got != want {
				t.Errorf("checks %v, %s: got the reaction %d, want %d: %v", checks, kind, got, want, report.Failures)
			}
		}
	}
}
