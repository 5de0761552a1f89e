// Broken is the seedbed command for a world whose server listens on loopback. Its tests have the same world.
package main

import (
	"log"
	"net/http"
	"time"

	"seedbed.example/cli"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func world(w *sim.World) scenarios.Setup {
	w.Machine("api", func() { log.Fatal(http.ListenAndServe("localhost:80", nil)) })
	w.Go("client", func(p *sim.Process) {
		for failed := true; failed; p.Sleep(time.Second) {
			p.Run(func() {
				_, err := http.Get("http://api/")
				failed = err != nil
			})
		}
	})
	return scenarios.Setup{}
}

func main() { cli.Main(scenarios.New("broken", world)) }
