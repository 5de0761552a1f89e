package web

import (
	"os"
	"testing"

	"seedbed.example/internal/dev/released"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

func TestCaddy(t *testing.T) {
	// A crash can leave autosave.json as it was before a change, or empty. Then the API listens only on localhost.
	released.Run(t, 40, caddy().world,
		`^durability: .*the creation of \S+ was acknowledged`, `^liveness: .*does not serve again.*connection refused`)
}

func TestCaddyWithoutCrashes(t *testing.T) { released.Run(t, 20, caddy().withPromises().world) }

// caddy keeps the routes that are added through its API, and resumes with them after a restart.
func caddy() service {
	const routes = "http://web:2019/config/apps/http/servers/srv0/routes"
	return service{
		host: "web",
		command: sim.Command{
			Package: "github.com/caddyserver/caddy/v2/cmd/caddy@v2.11.9",
			Args:    []string{"run", "--resume", "--config=/Caddyfile"},
			Files:   os.DirFS("testdata/caddy"),
		},
		calls: web.Service{
			Create: web.Request("POST", routes, `{"@id": "{name}"}`),
			Read:   web.Request("GET", "http://web:2019/id/{name}", ""),
		},
		promises: func(s *web.Service) {
			s.Survives = "stop"                                  // even a kill can come between the truncation of its file and the write
			s.Read, s.List = nil, web.Request("GET", routes, "") // which would show a duplicate
			s.ReadAfterWrite = true
			s.Idempotent = true          // an ID must be unique
			s.Refusals = []int{400, 500} // a configuration that does not load is rolled back
			s.Invalid = web.Request("POST", routes, `{"@id": "{name}", "handle": [{"handler": "unknown"}]}`)
			s.Batch = web.Request("POST", routes+"/...", `[{"@id": "{name.0}"}, {"@id": "{name.1}"}, {"@id": "{name.2}"}]`)
		},
	}
}
