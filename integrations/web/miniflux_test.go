package web

import (
	"crypto/rand"
	"fmt"
	"net/http"
	"testing"

	"seedbed.example/internal/dev/released"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
)

func TestMiniflux(t *testing.T) { released.Run(t, 20, miniflux().withPromises().world) }

func TestMinifluxInCloud(t *testing.T) {
	// Miniflux does not begin to listen while it waits on a dead connection to its database.
	released.Run(t, 8, inCloud(miniflux().withPromises().world), `^liveness: .*does not serve again.*:8080: connect: connection refused`)
}

const (
	minifluxDatabase = "postgres://miniflux:secret@postgres:5432/miniflux?sslmode=disable"
	minifluxAPI      = "http://miniflux:8080/v1/"
	minifluxToken    = "X-Auth-Token: {login.token}"
)

// miniflux is a feed reader. A thing is a subscription, and is there if the article of its feed is.
func miniflux() service {
	return service{
		host: "miniflux",
		command: sim.Command{
			Package: "miniflux.app/v2@v2.3.6",
			Env: []string{"DATABASE_URL=" + minifluxDatabase, "LISTEN_ADDR=:8080", "FETCHER_ALLOW_PRIVATE_NETWORKS=1",
				"RUN_MIGRATIONS=1", "CREATE_ADMIN=1", "ADMIN_USERNAME=admin", "ADMIN_PASSWORD=secret"},
		},
		needs: func(w *sim.World, command sim.Command) {
			postgres.Add(w, minifluxDatabase, postgres.Options{MigrateWith: command})
			web.API(w, "blog.example", http.HandlerFunc(serveFeed))
		},
		calls: web.Service{
			Login:  createAPIKey,
			Create: subscribeAt("https://blog.example"),
			List:   web.Request("GET", minifluxAPI+"entries", "", minifluxToken),
			Delete: web.Request("DELETE", minifluxAPI+"feeds/{created.feed_id}", "", minifluxToken),
		},
		promises: func(s *web.Service) {
			s.ReadAfterWrite = true
			s.Idempotent = true // the URL of a feed must be unique
			s.Refusals = []int{400, 404}
			s.Invalid = web.Request("POST", minifluxAPI+"feeds",
				`{"feed_url": "https://blog.example/{name}", "blocklist_rules": "("}`, minifluxToken)
		},
	}
}

// createAPIKey gives each key another description, as Miniflux requires. A client may log in twice for the same thing.
func createAPIKey(c *http.Client, t web.Thing) (string, error) {
	return web.Request("POST", "http://admin:secret@miniflux:8080/v1/api-keys", `{"description": "`+rand.Text()+`"}`)(c, t)
}

func subscribeAt(blog string) web.Call {
	return web.Request("POST", minifluxAPI+"feeds", `{"feed_url": "`+blog+`/{name}"}`, minifluxToken)
}

// serveFeed answers with a feed of one article, whose title has the path of the request.
func serveFeed(w http.ResponseWriter, r *http.Request) {
	const feed = `<rss version="2.0"><channel><title>Blog</title><item><title>News of %s</title></item></channel></rss>`
	fmt.Fprintf(w, feed, r.URL.Path)
}
