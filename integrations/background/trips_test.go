package background

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

func trips(w *sim.World, broken bool) scenarios.Setup {
	w.Program("trips", command("trips", broken))
	addPostgres(w, `create table trips (id text primary key, ref text not null unique, card text not null,
		state text not null default 'new', run_at timestamptz not null default now())`)

	// The hotel remembers releases, so that a delayed request can't reserve a room again.
	reserved := make(map[string]bool)
	released := make(map[string]bool)
	hotel := http.NewServeMux()
	hotel.HandleFunc("PUT /rooms/{ref}", func(_ http.ResponseWriter, r *http.Request) { reserved[r.PathValue("ref")] = true })
	hotel.HandleFunc("DELETE /rooms/{ref}", func(_ http.ResponseWriter, r *http.Request) { released[r.PathValue("ref")] = true })
	web.API(w, "hotel.example", hotel)

	charged := make(map[string]bool)
	cards := http.NewServeMux()
	cards.HandleFunc("PUT /charges/{ref}", func(answer http.ResponseWriter, r *http.Request) {
		if r.FormValue("card") == "expired" {
			answer.WriteHeader(http.StatusPaymentRequired)
			return
		}
		charged[r.PathValue("ref")] = true
	})
	web.API(w, "cards.example", cards)

	outcomes := make(map[string]string)
	count := 0
	customer := func(c *scenarios.Client) {
		client := web.Client(c.Process, 2*time.Second)
		var booked []resource
		book := func(card string) bool {
			count++
			trip, ok := request(client, "http://trips:8080/trips", fmt.Sprintf(`{"ref": "trip%d", "card": %q}`, count, card))
			if ok {
				booked = append(booked, trip)
			}
			return ok
		}
		c.Each(func(int) { book([]string{"valid", "expired"}[c.Rand("card").N(2)]) })
		c.AwaitHeal()
		for !book("valid") {
			c.Sleep(time.Second)
		}
		for _, trip := range booked {
			outcomes[trip.Ref] = awaitState(c, client, "http://trips:8080/trips/"+trip.ID, "confirmed", "canceled")
		}
	}
	check := func() (checkers.Verdict, []checkers.Violation) {
		for _, ref := range slices.Sorted(maps.Keys(outcomes)) {
			held := reserved[ref] && !released[ref]
			confirmed := outcomes[ref] == "confirmed"
			if held != confirmed || charged[ref] != confirmed {
				message := fmt.Sprintf("%s is %s, with room held = %t and card charged = %t", ref, outcomes[ref], held, charged[ref])
				return checkers.Violated, []checkers.Violation{{Checker: "trips", Message: message}}
			}
		}
		w.Examined("trips were compared with their rooms and charges", len(outcomes))
		return checkers.Holds, nil
	}
	return scenarios.Setup{
		Ready:    healthy("trips"),
		Workload: scenarios.Workload{Clients: 2, Operations: 20, Client: customer},
		Bound:    3 * time.Minute, // A lease may begin while the clock is a minute ahead.
		Check:    check,
	}
}
