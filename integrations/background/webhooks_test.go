package background

import (
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

func webhooks(w *sim.World, broken bool) scenarios.Setup {
	w.Program("webhooks", command("webhooks", broken))
	web.API(w, "subscriber.example", &inbox{})
	setup := web.Service{
		Create: web.Request("POST", "http://webhooks:8080/events", `{"ref": "{name}"}`),
		List:   web.Request("GET", "https://subscriber.example/hooks", ""),
	}.Setup(w)
	setup.Bound = 3 * time.Minute // The longest backoff is 75 seconds.
	return setup
}
