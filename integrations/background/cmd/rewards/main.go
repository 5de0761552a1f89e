// Rewards takes claims, and grants them at each full minute. It needs nothing but its database.
package main

import (
	"context"
	"os"
	"time"

	"github.com/jackc/pgx/v5"

	"seedbed.example/integrations/background/internal/jsonapi"
	"seedbed.example/integrations/background/internal/pgenv"
	"seedbed.example/integrations/background/internal/poll"
)

var broken = os.Getenv("BUG") == "1"

var db = pgenv.Pool()

type claim struct {
	Ref string `json:"ref"`
}

func main() {
	jsonapi.Handle("POST /claims", create)
	jsonapi.Handle("GET /rewards", list)
	go func() {
		for {
			time.Sleep(time.Until(time.Now().Truncate(time.Minute).Add(time.Minute)))
			poll.Until("granting", grant)
		}
	}()
	jsonapi.Serve()
}

func create(ctx context.Context, _ string, c claim) (any, error) {
	_, err := db.Exec(ctx, "insert into claims (ref) values ($1) on conflict do nothing", c.Ref)
	return c, err
}

func list(ctx context.Context, _ string, _ struct{}) (any, error) {
	rows, err := db.Query(ctx, "select ref from rewards")
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, pgx.RowToStructByPos[claim])
}

func grant() error {
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	const take = "update claims set granted = true where not granted returning ref"
	if !broken {
		_, err := db.Exec(ctx, "with taken as ("+take+") insert into rewards select ref from taken")
		return err
	}

	// BUG: The claims are marked in one transaction, and their rewards are added in another.
	rows, err := db.Query(ctx, take)
	if err != nil {
		return err
	}
	refs, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		return err
	}
	_, err = db.Exec(ctx, "insert into rewards select unnest($1::text[])", refs)
	return err
}
