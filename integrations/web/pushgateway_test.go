package web

import (
	"testing"
	"time"

	"seedbed.example/internal/dev/released"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

func TestPushgateway(t *testing.T) {
	// A crash can empty the file, which is renamed without a sync.
	released.Run(t, 40, pushgateway().withPromises().world, `^durability: .*the creation of \w+ was acknowledged`)
}

// pushgateway keeps groups of metrics, and saves them a second after a change.
func pushgateway() service {
	return service{
		host: "pgw",
		command: sim.Command{
			Package: "github.com/prometheus/pushgateway@v1.11.5",
			Args:    []string{"--persistence.file=/var/lib/metrics", "--persistence.interval=1s"},
		},
		calls: web.Service{
			Create:      web.Request("PUT", "http://pgw:9091/metrics/job/{name}", "m 1\n"),
			List:        web.Request("GET", "http://pgw:9091/metrics", ""),
			SavesWithin: 3 * time.Second,
		},
		promises: func(s *web.Service) {
			s.Want = `m{instance="",job="{name}"} 1` // a push that is refused leaves a metric with the time of its failure
			s.ReadAfterWrite = true
			s.Idempotent = true
			s.Refusals = []int{400}
			// The second metric collides with a gauge of the Pushgateway itself.
			s.Invalid = web.Request("PUT", "http://pgw:9091/metrics/job/{name}", "m 1\n# TYPE go_threads counter\ngo_threads 1\n")
		},
	}
}
