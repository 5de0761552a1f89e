package web

import (
	"os"
	"testing"

	"seedbed.example/internal/dev/released"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

func TestCaddy(t *testing.T) {
	// After a crash has emptied autosave.json, the API listens only on localhost.
	released.Run(t, 40, caddy().world, `^liveness: .*does not serve again.*connection refused`)
}

// caddy keeps the routes that are added through its API, and resumes with them after a restart.
func caddy() service {
	return service{
		host: "web",
		command: sim.Command{
			Package: "github.com/caddyserver/caddy/v2/cmd/caddy@v2.11.9",
			Args:    []string{"run", "--resume", "--config=/Caddyfile"},
			Files:   os.DirFS("testdata/caddy"),
		},
		calls: web.Service{
			Create: web.Request("POST", "http://web:2019/config/apps/http/servers/srv0/routes", `{"@id": "{name}"}`),
			Read:   web.Request("GET", "http://web:2019/id/{name}", ""),
		},
	}
}
