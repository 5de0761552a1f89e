package background

import (
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/redis"
)

func mailer(w *sim.World, broken bool) scenarios.Setup {
	w.Program("mailer", command("mailer", broken))
	redis.Add(w, "redis", "appendonly yes", "appendfsync always")
	web.API(w, "mail.example", &inbox{})
	setup := web.Service{
		Create: web.Request("POST", "http://mailer:8080/mails", `{"ref": "{name}"}`),
		List:   web.Request("GET", "http://mail.example/messages", ""),
	}.Setup(w)
	setup.Without = append(setup.Without, "baddisk")
	setup.Without = append(setup.Without, "powerloss") // Redis may refuse to load a torn file.
	setup.Bound = time.Minute
	return setup
}
