package background

import (
	"encoding/json"
	"net/http"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

func uploads(w *sim.World, broken bool) scenarios.Setup {
	w.Program("uploads", command("uploads", broken))
	addPostgres(w, `create table uploads (id text primary key, state text not null default 'pending',
		started timestamptz not null default now())`)
	blobs := make(map[string]json.RawMessage)
	store := http.NewServeMux()
	store.HandleFunc("PUT /blobs/{id}", func(answer http.ResponseWriter, r *http.Request) {
		var blob json.RawMessage
		if err := json.NewDecoder(r.Body).Decode(&blob); err != nil {
			http.Error(answer, err.Error(), http.StatusBadRequest)
			return
		}
		blobs[r.PathValue("id")] = blob
	})
	store.HandleFunc("DELETE /blobs/{id}", func(_ http.ResponseWriter, r *http.Request) { delete(blobs, r.PathValue("id")) })
	store.HandleFunc("GET /blobs/{id}", func(answer http.ResponseWriter, r *http.Request) {
		blob, ok := blobs[r.PathValue("id")]
		if !ok {
			http.NotFound(answer, r)
			return
		}
		_, _ = answer.Write(blob)
	})
	web.API(w, "blobs.example", store)
	return web.Service{
		Create: web.Request("POST", "http://uploads:8080/uploads", `{"text": "{name}"}`),
		Read:   web.Request("GET", "http://blobs.example/blobs/{created.id}", ""),
	}.Setup(w)
}
