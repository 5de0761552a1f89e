// These tests are for .ci/containers.
package simulation

import (
	"io"
	"net"
	"os"
	"os/signal"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
	"seedbed.example/simtest"
)

func idle() scenarios.Setup {
	client := func(c *scenarios.Client) { c.Never("the impossible", false) }
	return scenarios.Setup{Faults: "calm", Workload: scenarios.Workload{Clients: 1, Client: client}}
}

func TestFails(t *testing.T) {
	simtest.Run(t, 1, func(w *sim.World) scenarios.Setup {
		w.Program("server", sim.Command{Dir: "..", Package: "."})
		client := func(c *scenarios.Client) {
			var answer []byte
			c.Run(func() { answer = ask() })
			c.Never("the server answers with a bug", string(answer) == "a bug")
		}
		return scenarios.Setup{Faults: "calm", Workload: scenarios.Workload{Clients: 1, Client: client}}
	})
}

func ask() []byte {
	time.Sleep(time.Second) // of simulated time, in which the server starts
	conn, err := net.Dial("tcp", "server:80")
	if err != nil {
		return nil
	}
	defer conn.Close()
	answer, _ := io.ReadAll(conn)
	return answer
}

func TestPostgres(t *testing.T) {
	simtest.Run(t, 1, func(w *sim.World) scenarios.Setup {
		postgres.Add(w, "postgres://shop@db/shop", postgres.Options{Schema: "create table t (n int)"})
		return idle()
	})
}

func TestWithoutMachines(t *testing.T) {
	simtest.Run(t, 1, func(*sim.World) scenarios.Setup { return idle() })
}

func TestWaits(t *testing.T) {
	interrupted := make(chan os.Signal, 1)
	signal.Notify(interrupted, os.Interrupt)
	t.Log("waiting")
	t.Fatal("got", <-interrupted)
}
