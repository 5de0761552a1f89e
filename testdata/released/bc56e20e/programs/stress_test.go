package learner

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// The second charge comes minutes after the client has finished, so only a run with a rest has it.
func TestLateRetry(t *testing.T) {
	simtest.Run(t, 500, func(w *sim.World) scenarios.Setup {
		t.Cleanup(func() { t.Log("trace hash", w.Hash()) })
		w.Program("api", sim.Command{Package: "./server"})
		charges := make(map[string]int)
		web.API(w, "payments.example", http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			order := r.FormValue("order")
			charges[order]++
			w.Always("a bill is charged once", charges[order] == 1)
		}))
		customer := func(c *scenarios.Client) {
			client := web.Client(c.Process, 2*time.Second)
			c.Each(func(i int) { client.Post(fmt.Sprint("http://api/bill/", i), "", nil) })
		}
		return scenarios.Setup{
			Workload: scenarios.Workload{Clients: 1, Operations: 10, Client: customer},
			Without:  []string{"reset", "outage"},
		}
	})
}

// Only a long name is lost, and only by a restart.
func TestLongValues(t *testing.T) {
	simtest.Run(t, 500, func(w *sim.World) scenarios.Setup {
		t.Cleanup(func() { t.Log("trace hash", w.Hash()) })
		w.Program("api", sim.Command{Package: "./server", Args: []string{"tags"}})
		return web.Service{
			Create: web.Request("PUT", "http://api/tags/{name}", ""),
			Read:   web.Request("GET", "http://api/tags/{name}", ""),
		}.Setup(w)
	})
}
