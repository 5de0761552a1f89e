// Server has three bugs: it evicts sessions that are in use, does not sync its notes, and pays orders twice.
package main

import (
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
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

func main() {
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
