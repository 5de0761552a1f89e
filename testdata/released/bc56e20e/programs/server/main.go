// Server has five bugs: it evicts sessions that are in use, does not sync its notes, pays orders twice, pays bills again
// after minutes, and forgets long tags when it starts.
package main

import (
	"bufio"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"sync"
	"time"
)

// evict returns the first key of a map that is large enough to have several tables.
func evict[K comparable](key func(int) K) (first K) {
	cache := make(map[K]bool)
	for i := range 3000 {
		cache[key(i)] = true
	}
	for first = range cache {
		break
	}
	return first
}

func putNote(w http.ResponseWriter, r *http.Request) {
	text, err := io.ReadAll(r.Body)
	if err == nil {
		err = os.WriteFile(r.PathValue("name"), text, 0o666)
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
	}
}

// pay asks the provider again if it gets no answer.
func pay(w http.ResponseWriter, r *http.Request) {
	for range 2 {
		response, err := http.Post("http://payments.example/?order="+r.PathValue("order"), "", nil)
		if err == nil {
			response.Body.Close()
			return
		}
	}
	w.WriteHeader(http.StatusBadGateway)
}

// bill tries again after five minutes if the provider does not answer.
func bill(w http.ResponseWriter, r *http.Request) {
	address := "http://payments.example/?order=" + r.PathValue("order")
	charge := func() error {
		response, err := http.Post(address, "", nil)
		if err != nil {
			return err
		}
		return response.Body.Close()
	}
	if err := charge(); err != nil {
		time.AfterFunc(5*time.Minute, func() { charge() })
	}
	w.WriteHeader(http.StatusAccepted)
}

// serveTags keeps a set in a synced log. After a restart, it reads the log only up to the first line of 128 bytes.
func serveTags() {
	check := func(err error) {
		if err != nil {
			log.Fatal(err)
		}
	}
	file, err := os.OpenFile("tags.log", os.O_RDWR|os.O_CREATE|os.O_APPEND|os.O_SYNC, 0o666)
	check(err)
	dir, err := os.Open(".")
	check(err)
	check(dir.Sync())

	var tags sync.Map
	lines := bufio.NewScanner(file)
	lines.Buffer(nil, 128)
	for lines.Scan() {
		tags.Store(lines.Text(), true)
	}
	http.HandleFunc("PUT /tags/{name}", func(_ http.ResponseWriter, r *http.Request) {
		_, err := fmt.Fprintf(file, "\n%s\n", r.PathValue("name"))
		check(err)
		tags.Store(r.PathValue("name"), true)
	})
	http.HandleFunc("GET /tags/{name}", func(w http.ResponseWriter, r *http.Request) {
		if _, ok := tags.Load(r.PathValue("name")); !ok {
			http.NotFound(w, r)
			return
		}
		fmt.Fprint(w, r.PathValue("name"))
	})
}

func main() {
	if len(os.Args) > 1 && os.Args[1] == "tags" {
		serveTags()
	}
	http.HandleFunc("POST /bill/{order}", bill)
	http.HandleFunc("POST /evict", func(w http.ResponseWriter, _ *http.Request) {
		session := evict(func(i int) string { return fmt.Sprintf("session-%04d", i) })
		user := evict(func(i int) int { return i })
		fmt.Fprintf(w, "%s and user %d", session, user)
	})
	http.HandleFunc("PUT /notes/{name}", putNote)
	http.HandleFunc("GET /notes/{name}", func(w http.ResponseWriter, r *http.Request) {
		http.ServeFile(w, r, r.PathValue("name"))
	})
	http.HandleFunc("POST /pay/{order}", pay)
	log.Fatal(http.ListenAndServe(":80", nil))
}
