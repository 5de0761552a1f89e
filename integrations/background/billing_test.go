package background

import (
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
)

func billing(w *sim.World, broken bool) scenarios.Setup {
	hosts := addReplicas(w, "billing", broken)
	db := postgres.Add(w, databaseURL, postgres.Options{Settings: databaseSettings, Schema: `
		create table accounts (id text primary key, name text not null, billed_period timestamptz not null default 'epoch');
		create table invoices (account text not null, name text not null, period timestamptz not null)`})
	db.Never("a period is billed twice", "select name, period from invoices group by name, account, period having count(*) > 1")
	setup := web.Service{
		Hosts:  hosts,
		Create: web.Request("POST", "http://{host}:8080/accounts", `{"name": "{name}"}`),
		Read:   web.Request("GET", "http://{host}:8080/accounts/{created.id}", ""),
		Want:   `"billed":true`,
	}.Setup(w)
	setup.Bound = time.Minute
	return setup
}
