package background

import (
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

func payouts(w *sim.World, broken bool) scenarios.Setup {
	hosts := addReplicas(w, "payouts", broken)
	addPostgres(w, `create table payouts (id text primary key, ref text not null unique, cents int not null,
		state text not null default 'pending', attempts int not null default 0, leased_until timestamptz not null default 'epoch')`)
	transfers := make(map[string]int)
	web.API(w, "bank.example", &inbox{accepted: func(ref string) {
		transfers[ref]++
		w.Always("a payout is transferred once", transfers[ref] == 1)
	}})
	setup := web.Service{
		Hosts:  hosts,
		Create: web.Request("POST", "http://{host}:8080/payouts", `{"ref": "{name}", "cents": 1250}`),
		Read:   web.Request("GET", "http://{host}:8080/payouts/{created.id}", ""),
		Want:   `"state":"paid"`,
	}.Setup(w)
	setup.Bound = 4 * time.Minute // A lease of a minute may begin while the clock is a minute ahead.
	return setup
}
