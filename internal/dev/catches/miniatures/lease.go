package miniatures

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/http"
	"sync"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

// noFencing lets a holder write after its lease has ended, as the lock of examples/redis does without its tokens.
const noFencing Bug = "no-fencing"

// leaseWorld has two servers that add names to one document of an outside API. Each takes a lease for every change.
func leaseWorld(w *sim.World, bug Bug) scenarios.Setup {
	hosts := []string{"api1", "api2"}
	for _, host := range hosts {
		w.Machine(host, func() {
			editor := &editor{}
			serveNames(editor.add, func() string { return "" })
		})
	}
	web.API(w, "documents.example", &documents{fences: bug != noFencing})
	return web.Service{
		Hosts:  hosts,
		Create: web.Request("PUT", "http://{host}/names/{name}", ""),
		List:   web.Request("GET", "http://documents.example/document", ""),
	}.Setup(w)
}

// A leaseMessage is a request to the API, or its answer.
type leaseMessage struct {
	Holder   string // a random name for one change
	Document string
}

// An editor makes one change at a time.
type editor struct{ mu sync.Mutex }

func (e *editor) add(name string) error {
	const timeout = 500 * time.Millisecond
	e.mu.Lock()
	defer e.mu.Unlock()

	request := leaseMessage{Holder: rand.Text()}
	var granted leaseMessage
	if err := call("http://documents.example/acquire", request, &granted, timeout); err != nil {
		return err
	}
	time.Sleep(200 * time.Millisecond) // the work for which it has the lease
	request.Document = granted.Document + name + "\n"
	return call("http://documents.example/save", request, new(leaseMessage), timeout)
}

// documents is the API. Saving the document ends the lease.
type documents struct {
	fences   bool // only the latest holder may save
	holder   string
	until    time.Time
	document string
}

func (d *documents) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	const lease = 3 * time.Second
	if r.Method == http.MethodGet {
		fmt.Fprint(w, d.document)
		return
	}
	var request leaseMessage
	if err := json.NewDecoder(r.Body).Decode(&request); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}

	switch {
	case r.URL.Path == "/acquire" && time.Now().After(d.until):
		d.holder = request.Holder
		d.until = time.Now().Add(lease)
	case r.URL.Path == "/save" && (request.Holder == d.holder || !d.fences):
		d.document = request.Document
		d.holder = ""
		d.until = time.Time{}
	default:
		http.Error(w, "another server has the lease", http.StatusConflict)
		return
	}
	respond(w, leaseMessage{Holder: d.holder, Document: d.document})
}
