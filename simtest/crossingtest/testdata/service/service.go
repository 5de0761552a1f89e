// Package service has the servers of the pairs of real code. Each runs on a machine, or as a program.
package service

import (
	"bytes"
	"flag"
	"fmt"
	"log"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"time"

	"seedbed.example/sim/buggify"
)

// A server says which one to run, and how.
type server struct {
	broken        bool
	furtherFields bool
}

// Main runs the server that the arguments of a command name.
func Main(args []string) {
	var s server
	flags := flag.NewFlagSet("service", flag.PanicOnError)
	flags.BoolVar(&s.broken, "broken", false, "have the bug")
	flags.BoolVar(&s.furtherFields, "fields", false, "say more in an answer that acknowledges")
	_ = flags.Parse(args) // it panics
	map[string]func(){"notes": s.notes, "form": s.form, "queue": s.queue, "scrubber": s.scrubber}[flags.Arg(0)]()
}

func (s server) acknowledge(w http.ResponseWriter) {
	w.WriteHeader(http.StatusCreated)
	if s.furtherFields {
		fmt.Fprint(w, `{"ok": true, "errors": ["indexing is delayed"], "message": "error budget is low"}`)
	} else {
		fmt.Fprint(w, `{"ok": true}`)
	}
}

// save makes a file with these contents durable.
func save(path string, data []byte) error {
	temporary := path + ".new"
	if err := os.WriteFile(temporary, data, 0o600); err != nil {
		return err
	}
	if err := syncPath(temporary); err != nil {
		return err
	}
	if err := os.Rename(temporary, path); err != nil {
		return err
	}
	return syncPath(filepath.Dir(path))
}

func syncPath(path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	return file.Sync()
}

// listen serves notes, which are files. It leaves their creation to a handler.
func listen(create http.HandlerFunc) {
	mux := http.NewServeMux()
	mux.HandleFunc("PUT /notes/{name}", create)
	mux.HandleFunc("GET /notes/{name}", func(w http.ResponseWriter, r *http.Request) {
		_, err := os.Stat("/" + r.PathValue("name"))
		switch {
		case os.IsNotExist(err):
			http.NotFound(w, r)
		case err != nil:
			http.Error(w, err.Error(), http.StatusInternalServerError)
		default:
			fmt.Fprint(w, r.PathValue("name"))
		}
	})
	mux.HandleFunc("GET /page/{title}", func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, r.PathValue("title")) })
	log.Fatal(http.ListenAndServe(":80", mux))
}

// store saves the note of a request, unless the search makes that fail.
func store(r *http.Request) bool {
	return !buggify.Offer("the note can't be saved") && save("/"+r.PathValue("name"), nil) == nil
}

// notes answers in JSON. The broken server acknowledges a note that it could not save.
func (s server) notes() {
	listen(func(w http.ResponseWriter, r *http.Request) {
		if store(r) || s.broken {
			s.acknowledge(w)
		} else {
			fmt.Fprint(w, `{"ok": false, "errors": ["not saved"]}`)
		}
	})
}

// form answers with a redirect. The broken server sends the client to the page of success in any case.
func (s server) form() {
	listen(func(w http.ResponseWriter, r *http.Request) {
		page := "/page/sorry"
		if store(r) || s.broken {
			page = "/page/thanks"
		}
		http.Redirect(w, r, page, http.StatusSeeOther)
	})
}

// queue saves notes in jobs, and takes up the failed ones at each heartbeat. The broken server does so only if the heartbeats
// have stopped for a minute, which they never do.
func (s server) queue() {
	var mutex sync.Mutex
	var failed []string
	go func() {
		last := time.Now()
		for range time.Tick(time.Second) {
			mutex.Lock()
			for len(failed) > 0 && (!s.broken || time.Since(last) > time.Minute) && save("/"+failed[0], nil) == nil {
				failed = failed[1:]
			}
			last = time.Now()
			mutex.Unlock()
		}
	}()
	listen(func(w http.ResponseWriter, r *http.Request) {
		mutex.Lock()
		defer mutex.Unlock()
		if !store(r) {
			failed = append(failed, r.PathValue("name"))
		}
		s.acknowledge(w)
	})
}

// scrubber writes its segment again whenever that is damaged. The broken server first counts the repair in a nil map.
func (s server) scrubber() {
	segment := bytes.Repeat([]byte("a segment "), 2000)
	var repairs map[string]int
	if !s.broken {
		repairs = make(map[string]int)
	}
	for ; ; time.Sleep(200 * time.Millisecond) {
		data, err := os.ReadFile("/segment")
		if err == nil && bytes.Equal(data, segment) {
			continue
		}
		if err == nil {
			repairs["segment"]++
		}
		_ = save("/segment", segment) // the next round tries again
	}
}
