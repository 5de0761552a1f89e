package web

import (
	"fmt"
	"net/http"
	"testing"

	"seedbed.example/internal/dev/released"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
)

func TestMiniflux(t *testing.T) { released.Run(t, 20, minifluxWorld) }

const minifluxDatabase = "postgres://miniflux:secret@postgres:5432/miniflux?sslmode=disable"

// miniflux is a feed reader. A thing is a subscription, and is there if the article of its feed is.
func miniflux() service {
	const api, token = "http://miniflux:8080/v1/", "X-Auth-Token: {login.token}"
	return service{
		host: "miniflux",
		command: sim.Command{
			Package: "miniflux.app/v2@v2.3.6",
			Env: []string{"DATABASE_URL=" + minifluxDatabase, "LISTEN_ADDR=:8080", "FETCHER_ALLOW_PRIVATE_NETWORKS=1",
				"RUN_MIGRATIONS=1", "CREATE_ADMIN=1", "ADMIN_USERNAME=admin", "ADMIN_PASSWORD=secret"},
		},
		calls: web.Service{
			Login:  web.Request("POST", "http://admin:secret@miniflux:8080/v1/api-keys", `{"description": "key {name}"}`),
			Create: web.Request("POST", api+"feeds", `{"feed_url": "https://blog.example/{name}"}`, token),
			List:   web.Request("GET", api+"entries", "", token),
			Delete: web.Request("DELETE", api+"feeds/{created.feed_id}", "", token),
		},
	}
}

func minifluxWorld(w *sim.World) scenarios.Setup {
	postgres.Add(w, minifluxDatabase, postgres.Options{})
	web.API(w, "blog.example", http.HandlerFunc(serveFeed))
	return miniflux().world(w)
}

// serveFeed answers with a feed of one article, whose title has the path of the request.
func serveFeed(w http.ResponseWriter, r *http.Request) {
	const feed = `<rss version="2.0"><channel><title>Blog</title><item><title>News of %s</title></item></channel></rss>`
	fmt.Fprintf(w, feed, r.URL.Path)
}
