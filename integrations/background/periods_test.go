package background

import (
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

// slowServices have their bugs in work that begins only after the span.
var slowServices = []service{
	{"rewards", rewards, "A job at each full minute marks the claims and adds their rewards in two transactions."},
	{"journal", journal, "A job at every fifth minute removes an entry before it has archived it."},
}

func rewards(w *sim.World, broken bool) scenarios.Setup {
	w.Program("rewards", command("rewards", broken))
	addPostgres(w, `
		create table claims (ref text primary key, granted boolean not null default false);
		create table rewards (ref text not null)`)
	setup := web.Service{
		Create: web.Request("POST", "http://rewards:8080/claims", `{"ref": "{name}"}`),
		List:   web.Request("GET", "http://rewards:8080/rewards", ""),
	}.Setup(w)
	setup.Bound = 3 * time.Minute
	return setup
}

func journal(w *sim.World, broken bool) scenarios.Setup {
	w.Program("journal", command("journal", broken))
	return web.Service{
		Create: web.Request("POST", "http://journal:8080/entries", `{"ref": "{name}"}`),
		List:   web.Request("GET", "http://journal:8080/entries", ""),
	}.Setup(w)
}
