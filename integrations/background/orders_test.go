package background

import (
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

func orders(w *sim.World, broken bool) scenarios.Setup {
	w.Program("orders", command("orders", broken))
	addPostgres(w, `
		create table orders (ref text primary key);
		create table outbox (seq bigserial primary key, id text not null unique, ref text not null,
			published boolean not null default false)`)
	web.API(w, "warehouse.example", &inbox{})
	setup := web.Service{
		Create:     web.Request("POST", "http://orders:8080/orders", `{"ref": "{name}"}`),
		List:       web.Request("GET", "http://warehouse.example/events", ""),
		Idempotent: true,
	}.Setup(w)
	setup.Bound = time.Minute
	return setup
}
