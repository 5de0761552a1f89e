package failover

import (
	"os"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
	"seedbed.example/simtest"
)

// With BUG=oldprimary, the pool of the service stays on the old primary after a failover, and this test fails.
func TestFailover(t *testing.T) { simtest.Run(t, 500, world) }

const url = "postgres://notes:secret@postgres:5432/notes?sslmode=disable"

func world(w *sim.World) scenarios.Setup {
	w.Program("notes", sim.Command{
		Package: "./cmd/notes", Args: []string{"-bug=" + os.Getenv("BUG")}, Env: []string{"DATABASE_URL=" + url},
	})
	postgres.Add(w, url, postgres.Options{Schema: "create table notes (name text primary key)"})
	setup := web.Service{
		Create: web.Request("PUT", "http://notes:8080/notes/{name}", ""),
		Read:   web.Request("GET", "http://notes:8080/notes/{name}", ""),
	}.Setup(w)
	setup.Faults = "cloud"
	return setup
}
