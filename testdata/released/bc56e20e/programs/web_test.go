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

func TestNotes(t *testing.T) {
	simtest.Run(t, 100, func(w *sim.World) scenarios.Setup {
		w.Program("api", sim.Command{Package: "./server"})
		return web.Service{
			Create: web.Request("PUT", "http://api/notes/{name}", "{name}"),
			Read:   web.Request("GET", "http://api/notes/{name}", ""),
		}.Setup(w)
	})
}

func TestPayments(t *testing.T) {
	simtest.Run(t, 500, func(w *sim.World) scenarios.Setup {
		w.Program("api", sim.Command{Package: "./server"})
		charges := make(map[string]int)
		web.API(w, "payments.example", http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			order := r.FormValue("order")
			charges[order]++
			w.Always("an order is charged once", charges[order] == 1)
		}))
		customer := func(c *scenarios.Client) {
			client := web.Client(c.Process, 2*time.Second)
			c.Each(func(i int) { client.Post(fmt.Sprint("http://api/pay/", i), "", nil) })
		}
		return scenarios.Setup{
			Workload: scenarios.Workload{Clients: 1, Operations: 10, Client: customer},
			Without:  []string{"reset"}, // so that it takes a fault of the API
		}
	})
}
