package background

import (
	"net/http"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/redis"
)

func monitors(w *sim.World, broken bool) scenarios.Setup {
	hosts := addReplicas(w, "monitors", broken)
	redis.Add(w, "redis", "appendonly yes", "appendfsync always")
	web.API(w, "site.example", http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	setup := web.Service{
		Hosts:  hosts,
		Create: web.Request("POST", "http://{host}:8080/monitors", `{"page": "{name}"}`),
		Read:   web.Request("GET", "http://{host}:8080/monitors/{created.id}", ""),
		Delete: web.Request("DELETE", "http://{host}:8080/monitors/{created.id}", ""),
	}.Setup(w)
	setup.Without = append(setup.Without, "baddisk")
	setup.Without = append(setup.Without, "powerloss") // Redis may refuse to load a torn file.
	setup.Bound = time.Minute
	return setup
}
