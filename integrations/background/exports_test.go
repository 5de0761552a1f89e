package background

import (
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
)

func exports(w *sim.World, broken bool) scenarios.Setup {
	hosts := addReplicas(w, "exports", broken)
	db := postgres.Add(w, databaseURL, postgres.Options{Settings: databaseSettings, Schema: `
		create table jobs (id text primary key, title text not null, state text not null default 'queued', token text,
			heartbeat timestamptz, run_at timestamptz not null default now());
		create table files (job text not null, title text not null)`})
	db.Never("a job has two files", "select title, job from files group by title, job having count(*) > 1")
	setup := web.Service{
		Hosts:  hosts,
		Create: web.Request("POST", "http://{host}:8080/exports", `{"title": "{name}"}`),
		Read:   web.Request("GET", "http://{host}:8080/exports/{created.id}", ""),
		Want:   `"state":"done"`,
	}.Setup(w)
	setup.Bound = 4 * time.Minute // The retry delay may begin while the clock is a minute ahead.
	return setup
}
