package main

import (
	"encoding/json"
	"io"
	"log/slog"
	"net/http"
)

const maxValue = 1 << 20

// routes returns the API: /keys for clients, and /records for the other replicas.
func routes(db database, replicas cluster) http.Handler {
	mux := http.NewServeMux()
	handle := func(pattern string, handler func(w http.ResponseWriter, r *http.Request, key string) error) {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			if err := handler(w, r, r.PathValue("key")); err != nil {
				slog.Warn("request failed", "method", r.Method, "path", r.URL.Path, "err", err)
				http.Error(w, err.Error(), http.StatusServiceUnavailable)
			}
		})
	}
	handle("GET /keys/{key}", func(w http.ResponseWriter, r *http.Request, key string) error {
		newest, err := replicas.read(key)
		if err != nil {
			return err
		}
		if newest.Revision == 0 {
			http.NotFound(w, r)
			return nil
		}
		_, err = w.Write(newest.Value)
		return err
	})
	handle("PUT /keys/{key}", func(w http.ResponseWriter, r *http.Request, key string) error {
		value, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxValue))
		if err != nil {
			return err
		}
		return replicas.write(key, value)
	})
	handle("GET /keys", func(w http.ResponseWriter, _ *http.Request, _ string) error {
		keys, err := db.keys()
		if err != nil {
			return err
		}
		return json.NewEncoder(w).Encode(keys)
	})
	handle("GET /records/{key}", func(w http.ResponseWriter, _ *http.Request, key string) error {
		stored, err := db.get(key)
		if err != nil {
			return err
		}
		return json.NewEncoder(w).Encode(encode(stored))
	})
	handle("PUT /records/{key}", func(w http.ResponseWriter, r *http.Request, key string) error {
		var m message
		if err := json.NewDecoder(r.Body).Decode(&m); err != nil {
			return err
		}
		return db.put(key, decode(m))
	})
	return mux
}
