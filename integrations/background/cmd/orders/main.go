// Orders takes orders, and tells the warehouse of each through a transactional outbox.
package main

import (
	"context"
	"crypto/rand"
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

type order struct {
	Ref string `json:"ref"`
}

type event struct {
	Seq int64
	ID  string
	Ref string
}

func main() {
	jsonapi.Handle("POST /orders", create)
	go poll.Every("relay", 250*time.Millisecond, relay)
	jsonapi.Serve()
}

// create commits an order together with its event. A repeated request changes nothing.
func create(ctx context.Context, _ string, o order) (any, error) {
	err := pgx.BeginFunc(ctx, db, func(tx pgx.Tx) error {
		tag, err := tx.Exec(ctx, "insert into orders (ref) values ($1) on conflict do nothing", o.Ref)
		if err != nil || tag.RowsAffected() == 0 {
			return err
		}
		_, err = tx.Exec(ctx, "insert into outbox (id, ref) values ($1, $2)", rand.Text(), o.Ref)
		return err
	})
	return o, err
}

// relay publishes a batch of events. The warehouse drops repetitions by the ID of the event.
func relay(ctx context.Context) (bool, error) {
	query := "select seq, id, ref from outbox where not published order by seq limit 20"
	if broken {
		// BUG: Numbers are drawn at the insert, not at the commit. An event that commits after one with a higher number has
		// been published is skipped for ever.
		query = `select seq, id, ref from outbox
			where seq > (select coalesce(max(seq), 0) from outbox where published) order by seq limit 20`
	}
	rows, err := db.Query(ctx, query)
	if err != nil {
		return false, err
	}
	events, err := pgx.CollectRows(rows, pgx.RowToStructByPos[event])
	if err != nil {
		return false, err
	}
	for _, e := range events {
		if err := partner.Call(ctx, http.MethodPost, "http://warehouse.example/events", e.ID, order{e.Ref}); err != nil {
			return false, err
		}
		if _, err := db.Exec(ctx, "update outbox set published = true where id = $1", e.ID); err != nil {
			return false, err
		}
	}
	return len(events) > 0, nil
}
