package learner

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// One session in 100 is in use, so nearly every other order of the map hides the bug.
func TestMapOrder(t *testing.T) {
	simtest.Run(t, 2000, func(w *sim.World) scenarios.Setup {
		t.Cleanup(func() { t.Log("trace hash", w.Hash()) })
		w.Program("api", sim.Command{Package: "./server"})
		client := func(c *scenarios.Client) {
			c.Each(func(int) {
				var evicted string
				op := c.Invoke("evict")
				c.Run(func() { evicted = evict() })
				op.OK(evicted)
				w.Examined("evictions", 1)
				if strings.Contains(evicted, "00 and") {
					w.Violate("cache", "evicted in use", "the cache has evicted %s", evicted)
				}
			})
		}
		return scenarios.Setup{Faults: "calm", Workload: scenarios.Workload{Clients: 1, Operations: 2, Client: client}}
	})
}

func evict() string {
	response, err := http.Post("http://api/evict", "", nil)
	if err != nil {
		return err.Error()
	}
	defer response.Body.Close()
	text, _ := io.ReadAll(response.Body)
	return string(text)
}
