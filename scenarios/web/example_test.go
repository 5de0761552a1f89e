package web_test

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// A service with a login, which gives its things IDs of its own.
func ExampleService() {
	var t *testing.T // of the test
	simtest.Run(t, 100, func(w *sim.World) scenarios.Setup {
		w.Program("api", sim.Command{Package: "./cmd/server"})
		const token = "Authorization: Bearer {login.token}"
		setup := web.Service{
			Login:  web.Request("POST", "http://api:8080/login", `{"user": "admin", "password": "secret"}`),
			Create: web.Request("POST", "http://api:8080/notes", `{"title": "{name}"}`, token),
			Read:   web.Request("GET", "http://api:8080/notes/{created.id}", "", token),
			Delete: web.Request("DELETE", "http://api:8080/notes/{created.id}", "", token),
		}.Setup(w)
		setup.Workload.Operations = 50
		return setup
	})
}

// A service must not charge an order again when the answer of its provider is lost.
func ExampleAPI() {
	var t *testing.T // of the test
	simtest.Run(t, 100, func(w *sim.World) scenarios.Setup {
		w.Program("api", sim.Command{Package: "./cmd/server"})
		charges := make(map[string]int)
		web.API(w, "api.payments.example", http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			order := r.FormValue("order")
			charges[order]++
			w.Always("an order is charged once", charges[order] == 1)
		}))
		return web.Service{
			Create: web.Request("PUT", "http://api:8080/notes/{name}", "{name}"),
			Read:   web.Request("GET", "http://api:8080/notes/{name}", ""),
		}.Setup(w)
	})
}

// An operator backs up and restores the disk of the server, which must lose nothing.
func ExampleService_actions() {
	var t *testing.T // of the test
	simtest.Run(t, 100, func(w *sim.World) scenarios.Setup {
		server := w.Program("api", sim.Command{Package: "./cmd/server"})
		setup := web.Service{
			Create: web.Request("PUT", "http://api:8080/notes/{name}", "{name}"),
			Read:   web.Request("GET", "http://api:8080/notes/{name}", ""),
		}.Setup(w)
		setup.Actions = map[string]func(*sim.Process){
			"backup and restore": func(p *sim.Process) {
				admin := func(args ...string) error { return p.ExecOn(server, sim.Command{Package: "./cmd/admin", Args: args}) }
				if admin("backup", "/backup") == nil {
					p.Sometimes("a backup is restored", admin("restore", "/backup") == nil)
				}
			},
		}
		return setup
	})
}

// A client with a check of its own.
func ExampleClient() {
	var t *testing.T // of the test
	simtest.Run(t, 100, func(w *sim.World) scenarios.Setup {
		server := w.Program("api", sim.Command{Package: "./cmd/server"})
		return scenarios.Setup{
			Ready: func(p *sim.Process) error {
				_, err := web.Client(p, time.Second).Get("http://api:8080/health")
				return err
			},
			Workload: scenarios.Workload{Clients: 1, Client: func(c *scenarios.Client) {
				client := web.Client(c.Process, 2*time.Second)
				c.Each(func(int) {
					response, err := client.Get("http://api:8080/health")
					crashed := slices.ContainsFunc(w.Endings(server), func(e sim.Ending) bool { return e.How == "crash" })
					c.Never("an internal error without a crash", err == nil && response.StatusCode == 500 && !crashed)
				})
			}},
		}
	})
}
