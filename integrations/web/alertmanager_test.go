package web

import (
	"net/http"
	"os"
	"testing"
	"time"

	"seedbed.example/internal/dev/released"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

func TestAlertmanager(t *testing.T) {
	// A deletion has no effect unless the wall clock is later than it was at the creation.
	released.Run(t, 30, alertmanager().withPromises().world, `^durability: .*the deletion of \w+ was acknowledged`)
}

// alertmanager keeps silences, and saves them at each maintenance. A silence that is deleted stays, as "expired".
func alertmanager() service {
	const silence = `{"matchers": [{"name": "job", "value": "{name}", "isRegex": false}], "createdBy": "test",
		"comment": "test", "startsAt": "2019-01-01T00:00:00Z", "endsAt": "2030-01-01T00:00:00Z"}`
	return service{
		host: "alertmanager",
		command: sim.Command{
			// Later releases embed a user interface that their module does not contain.
			Package: "github.com/prometheus/alertmanager/cmd/alertmanager@v0.31.1",
			Args: []string{"--config.file=/etc/alertmanager.yml", "--storage.path=/var/lib/alertmanager",
				"--data.maintenance-interval=1s", "--cluster.listen-address="},
			Files: os.DirFS("testdata/alertmanager"),
		},
		calls: web.Service{
			Create:      web.Request("POST", "http://alertmanager:9093/api/v2/silences", silence),
			Read:        web.Request("GET", "http://alertmanager:9093/api/v2/silence/{created.silenceID}", ""),
			Delete:      web.Request("DELETE", "http://alertmanager:9093/api/v2/silence/{created.silenceID}", ""),
			Want:        `"state":"active"`,
			SavesWithin: 3 * time.Second,
		},
		promises: func(s *web.Service) {
			s.ReadAfterWrite = true
			s.Refusals = []int{400, 404}
			s.Invalid = postInvalidSilence
		},
	}
}

// postInvalidSilence has a malformed regular expression. If it were valid, it would expire an existing silence and replace it.
func postInvalidSilence(c *http.Client, t web.Thing) (string, error) {
	id := ""
	if t.Created != "" {
		id = "{created.silenceID}"
	}
	silence := `{"id": "` + id + `", "matchers": [{"name": "job", "value": "({name}", "isRegex": true}], "createdBy": "test",
		"comment": "test", "startsAt": "2019-01-01T00:00:00Z", "endsAt": "2030-01-01T00:00:00Z"}`
	return web.Request("POST", "http://alertmanager:9093/api/v2/silences", silence)(c, t)
}
