package web

import (
	"io"
	"net/http"
	"testing"

	"github.com/klauspost/compress/zstd"

	"seedbed.example/internal/dev/released"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

// SIGTERM during a start makes vlagent panic, or lose what it has acknowledged. The loss takes thousands of runs, and a
// pattern for it would hide every other loss, so it has none.
const vlagentPanic = `^panic: .*BUG: there is no server at`

func TestVlagent(t *testing.T) { released.Run(t, 40, vlagentWorld, vlagentPanic) }

func TestVlagentInCloud(t *testing.T) { released.Run(t, 15, inCloud(vlagentWorld), vlagentPanic) }

// vlagent queues lines of logs, in memory and on its disk, until their destination takes them. A line is there if it
// has been delivered. That happens later, and may happen twice, so it makes no further promise.
func vlagent() service {
	return service{
		host: "vlagent",
		command: sim.Command{
			Package: "github.com/VictoriaMetrics/VictoriaLogs/app/vlagent@v1.52.2",
			Args: []string{"-tmpDataPath=/var/lib/vlagent", "-remoteWrite.url=http://logs.example/",
				"-remoteWrite.format=jsonline", "-remoteWrite.sendTimeout=5s", "-remoteWrite.retryMaxTime=5s"},
		},
		calls: web.Service{
			Create:   web.Request("POST", "http://vlagent:9429/insert/jsonline", `{"_msg": "{name}"}`),
			List:     web.Request("GET", "http://logs.example/", ""),
			Survives: "stop",
		},
	}
}

func vlagentWorld(w *sim.World) scenarios.Setup {
	web.API(w, "logs.example", new(destination))
	return vlagent().world(w)
}

// A destination takes compressed lines, and answers GET with all that it has taken.
type destination struct{ lines []byte }

func (d *destination) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method == "GET" {
		w.Write(d.lines)
		return
	}
	body, err := io.ReadAll(r.Body)
	if err == nil {
		body, err = zstd.DecodeTo(nil, body)
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	d.lines = append(d.lines, body...)
}
