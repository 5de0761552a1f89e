package background

import (
	"fmt"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

func texts(w *sim.World, broken bool) scenarios.Setup {
	w.Program("texts", command("texts", broken))
	received := make(map[string]int)
	web.API(w, "gateway.example", &inbox{accepted: func(ref string) {
		received[ref]++
		w.Always("a text is sent at most once", received[ref] == 1)
	}})
	count := 0
	sender := func(c *scenarios.Client) {
		client := web.Client(c.Process, 2*time.Second)
		submit := func() (resource, bool) {
			count++
			return request(client, "http://texts:8080/messages", fmt.Sprintf(`{"ref": "text%d"}`, count))
		}
		c.Each(func(int) { submit() })
		c.AwaitHeal()

		// The first texts after the faults may use up stale connections to the gateway, and so end as unknown.
		for unknown := 0; ; unknown++ {
			c.Never("no text gets through after the faults", unknown > 5)
			text, ok := submit()
			for !ok {
				c.Sleep(time.Second)
				text, ok = submit()
			}
			if awaitState(c, client, "http://texts:8080/messages/"+text.ID, "sent", "unknown") == "sent" {
				c.Never("a text is reported as sent, but the gateway has not got it", received[text.Ref] == 0)
				return
			}
		}
	}
	return scenarios.Setup{
		Ready:    healthy("texts"),
		Workload: scenarios.Workload{Clients: 2, Operations: 20, Client: sender},
		Without:  []string{"baddisk"},
		Bound:    4 * time.Minute, // The longest backoff is two and a half minutes.
	}
}
