package background

import (
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/redis"
)

func points(w *sim.World, broken bool) scenarios.Setup {
	hosts := addReplicas(w, "points", broken)
	managed := redis.Add(w, "redis", "appendonly yes", "appendfsync always")
	setup := web.Service{
		Hosts:      hosts,
		Create:     web.Request("POST", "http://{host}:8080/purchases", `{"ref": "{name}"}`),
		List:       web.Request("GET", "http://{host}:8080/credits", ""),
		Idempotent: true,
	}.Setup(w)
	setup.Reliable = append(setup.Reliable, managed)
	setup.Bound = 4 * time.Minute // A message is reclaimed after 90 seconds, on a clock that may jump by a minute.
	return setup
}
