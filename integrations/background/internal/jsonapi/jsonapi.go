// Package jsonapi serves HTTP endpoints that take and return JSON.
package jsonapi

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"log"
	"net/http"
	"time"
)

// ErrNotFound makes an endpoint answer with the status 404.
var ErrNotFound = errors.New("not found")

// Handle adds an endpoint, whose context has a deadline. The body of a POST is decoded into in.
func Handle[In any](pattern string, endpoint func(ctx context.Context, id string, in In) (any, error)) {
	http.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		var in In
		if r.Method == http.MethodPost {
			if err := json.NewDecoder(io.LimitReader(r.Body, 1<<20)).Decode(&in); err != nil {
				http.Error(w, err.Error(), http.StatusBadRequest)
				return
			}
		}
		ctx, cancel := context.WithTimeout(r.Context(), 3*time.Second)
		defer cancel()
		out, err := endpoint(ctx, r.PathValue("id"), in)
		if errors.Is(err, ErrNotFound) {
			http.Error(w, err.Error(), http.StatusNotFound)
			return
		}
		if err != nil {
			log.Printf("%s: %v", pattern, err)
			http.Error(w, "try again later", http.StatusServiceUnavailable)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		if err := json.NewEncoder(w).Encode(out); err != nil {
			log.Printf("%s: writing the answer: %v", pattern, err)
		}
	})
}

// Serve serves the endpoints and a health check on port 8080, and does not return.
func Serve() {
	http.HandleFunc("GET /health", func(http.ResponseWriter, *http.Request) {})
	server := &http.Server{Addr: ":8080", ReadTimeout: 10 * time.Second, WriteTimeout: 10 * time.Second, IdleTimeout: time.Minute}
	log.Fatal(server.ListenAndServe())
}
