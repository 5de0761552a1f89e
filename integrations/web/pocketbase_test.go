package web

import (
	"os"
	"strings"
	"testing"

	"seedbed.example/internal/dev/released"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

func TestPocketBase(t *testing.T) { released.Run(t, 20, pocketBaseWorld) }

// pocketBase keeps records in SQLite. A migration makes their collection and the superuser, and allows batches.
func pocketBase() service {
	const api, token = "http://pocketbase:8090/api/collections/", "Authorization: {login.token}"
	return service{
		host: "pocketbase",
		command: sim.Command{
			Package: "github.com/pocketbase/pocketbase/examples/base@v0.36.8", // the main package of its releases
			Args:    []string{"serve", "--http=:8090", "--dir=/pb/pb_data"},
			Files:   os.DirFS("testdata/pocketbase"),
		},
		calls: web.Service{
			Login: web.Request("POST", api+"_superusers/auth-with-password",
				`{"identity": "admin@example.com", "password": "a long secret"}`),
			Create:   web.Request("POST", api+"notes/records", `{"title": "{name}"}`, token),
			Read:     web.Request("GET", api+"notes/records/{created.id}", "", token),
			Delete:   web.Request("DELETE", api+"notes/records/{created.id}", "", token),
			Survives: "kill", // with synchronous(NORMAL), SQLite does not sync a commit
		},
		promises: func(s *web.Service) {
			s.Read = web.Request("GET", api+"notes/records?filter=title='{name}'", "", token)
			s.ReadAfterWrite = true
			s.Idempotent = true // titles have a unique index
			s.Refusals = []int{400, 404}
			const batch = "http://pocketbase:8090/api/batch"
			s.Batch = web.Request("POST", batch, batchOfNotes("{name.0}", "{name.1}", "{name.2}"), token)
			s.Invalid = web.Request("POST", batch, batchOfNotes("{name.0}", "{name.1}", ""), token)
		},
	}
}

// Clients must log in again when an operator has set the password, or a step of the clock has made their token expire.
func pocketBaseWorld(w *sim.World) scenarios.Setup {
	s := pocketBase().withPromises()
	server := w.Program(s.host, s.command)
	tool := s.command
	tool.Args = []string{"superuser", "upsert", "admin@example.com", "a long secret", "--dir=/pb/pb_data"}

	setup := s.calls.Setup(w)
	setup.With = append(setup.With, "clockstep")
	setup.Actions = map[string]func(*sim.Process){
		"set the password": func(p *sim.Process) { p.Sometimes("the password is set", p.ExecOn(server, tool) == nil) },
	}
	return setup
}

func batchOfNotes(titles ...string) string {
	var requests []string
	for _, title := range titles {
		requests = append(requests, `{"method": "POST", "url": "/api/collections/notes/records", "body": {"title": "`+title+`"}}`)
	}
	return `{"requests": [` + strings.Join(requests, ", ") + `]}`
}
