package background

import (
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

func spool(w *sim.World, broken bool) scenarios.Setup {
	w.Program("spool", command("spool", broken))
	web.API(w, "collector.example", &inbox{})
	setup := web.Service{
		Create: web.Request("POST", "http://spool:8080/events", `{"ref": "{name}"}`),
		List:   web.Request("GET", "http://collector.example/events", ""),
	}.Setup(w)
	setup.Bound = time.Minute
	return setup
}
