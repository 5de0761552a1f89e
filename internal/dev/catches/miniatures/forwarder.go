package miniatures

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

const (
	noTimeout        Bug = "no-timeout"        // it waits on a dead connection, as in the finding miniflux-start-hangs
	givesUp          Bug = "gives-up"          // its worker ends after a series of errors, as in river-stopped-queue
	fullBatch        Bug = "full-batch"        // what does not fit into a request is dropped, as in memberlist-lost-broadcasts
	forgottenRetries Bug = "forgotten-retries" // what waits for a retry is only in memory, as in dbos-lost-dequeue
)

// forwarderWorld has a service that keeps names in a journal, and forwards each to an outside API at least once.
func forwarderWorld(w *sim.World, bug Bug) scenarios.Setup {
	w.Machine("api", func() {
		j := openJournal(Fixed)
		go forward(j, bug)
		serveNames(j.append, func() string { return "" })
	})

	var collected strings.Builder
	web.API(w, "collector.example", http.HandlerFunc(func(answer http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet {
			fmt.Fprint(answer, collected.String())
			return
		}
		if names, err := io.ReadAll(r.Body); err == nil {
			fmt.Fprintf(&collected, "%s\n", names)
		}
	}))
	return web.Service{Create: createName, List: web.Request("GET", "http://collector.example/names", "")}.Setup(w)
}

// forward sends the new records of a journal once in a second. After a restart it begins again with the first.
func forward(j *journal, bug Bug) {
	const (
		largestBatch = 20
		mostErrors   = 25 // in a row
	)
	timeout := 2 * time.Second
	if bug == noTimeout {
		timeout = 0
	}
	sent, errorsInARow := 0, 0
	if bug == forgottenRetries {
		sent = len(j.all())
	}

	for bug != givesUp || errorsInARow < mostErrors {
		pending := j.all()[sent:]
		if len(pending) == 0 {
			time.Sleep(time.Second)
			continue
		}
		batch := pending[:min(len(pending), largestBatch)]
		if _, err := post("http://collector.example/names", []byte(strings.Join(batch, "\n")), timeout); err != nil {
			errorsInARow++
			time.Sleep(time.Second)
			continue
		}
		errorsInARow = 0
		if bug == fullBatch {
			sent += len(pending)
		} else {
			sent += len(batch)
		}
	}
}
