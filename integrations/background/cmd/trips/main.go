// Trips books a trip as a saga: it reserves a room, charges a card, and releases the room if the card is declined.
package main

import (
	"context"
	"crypto/rand"
	"errors"
	"log"
	"net/http"
	"os"
	"time"

	"github.com/jackc/pgx/v5"

	"seedbed.example/integrations/background/internal/jsonapi"
	"seedbed.example/integrations/background/internal/partner"
	"seedbed.example/integrations/background/internal/pgenv"
	"seedbed.example/integrations/background/internal/poll"
)

var broken = os.Getenv("BUG") == "1"

var db = pgenv.Pool()

type trip struct {
	ID    string `json:"id"`
	Ref   string `json:"ref"`
	Card  string `json:"card"`
	State string `json:"state"`
}

func main() {
	jsonapi.Handle("POST /trips", create)
	jsonapi.Handle("GET /trips/{id}", read)
	go poll.Every("saga", 300*time.Millisecond, advance)
	jsonapi.Serve()
}

func create(ctx context.Context, _ string, t trip) (any, error) {
	const insert = `insert into trips (id, ref, card) values ($1, $2, $3)
		on conflict (ref) do update set ref = excluded.ref returning id, state`
	err := db.QueryRow(ctx, insert, rand.Text(), t.Ref, t.Card).Scan(&t.ID, &t.State)
	return t, err
}

func read(ctx context.Context, id string, _ struct{}) (any, error) {
	t := trip{ID: id}
	err := db.QueryRow(ctx, "select ref, card, state from trips where id = $1", id).Scan(&t.Ref, &t.Card, &t.State)
	if errors.Is(err, pgx.ErrNoRows) {
		return nil, jsonapi.ErrNotFound
	}
	return t, err
}

// advance takes one step of one saga. A step that fails is repeated when its lease has ended.
func advance(ctx context.Context) (bool, error) {
	const claim = `update trips set run_at = now() + interval '15 seconds'
		where id = (select id from trips where state not in ('confirmed', 'canceled') and run_at <= now()
			order by run_at limit 1 for update skip locked)
		returning id, ref, card, state`
	var t trip
	err := db.QueryRow(ctx, claim).Scan(&t.ID, &t.Ref, &t.Card, &t.State)
	if errors.Is(err, pgx.ErrNoRows) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	next, err := step(ctx, t)
	if err != nil {
		return false, err
	}
	_, err = db.Exec(ctx, "update trips set state = $3, run_at = now() where id = $1 and state = $2", t.ID, t.State, next)
	return true, err
}

// step makes the call that the state asks for, and returns the next state. Each call may be repeated.
func step(ctx context.Context, t trip) (string, error) {
	room := "http://hotel.example/rooms/" + t.Ref
	switch t.State {
	case "new":
		return "reserved", partner.Call(ctx, http.MethodPut, room, "", nil)
	case "reserved":
		err := partner.Call(ctx, http.MethodPut, "http://cards.example/charges/"+t.Ref+"?card="+t.Card, "", nil)
		if errors.Is(err, partner.StatusError(http.StatusPaymentRequired)) {
			return "declined", nil
		}
		return "confirmed", err
	default:
		err := partner.Call(ctx, http.MethodDelete, room, "", nil)
		if broken && err != nil {
			// BUG: The compensation is tried only once, so the trip ends as canceled while its room stays reserved.
			log.Printf("could not release the room of %s: %v", t.Ref, err)
			return "canceled", nil
		}
		return "canceled", err
	}
}
