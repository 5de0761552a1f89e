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
	released.Run(t, 40, pushgateway().world, `^durability: .*the creation of \w+ was acknowledged`)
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
	}
}
