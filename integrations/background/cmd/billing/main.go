// Billing is a cron job that runs on each replica, and writes at most one invoice for each account and minute.
package main

import (
	"context"
	"crypto/rand"
	"errors"
	"log"
	"os"
	"time"

	"github.com/jackc/pgx/v5"

	"seedbed.example/integrations/background/internal/jsonapi"
	"seedbed.example/integrations/background/internal/pgenv"
	"seedbed.example/integrations/background/internal/poll"
)

var broken = os.Getenv("BUG") == "1"

var db = pgenv.Pool()

type account struct {
	ID     string `json:"id"`
	Name   string `json:"name"`
	Billed bool   `json:"billed"`
}

func main() {
	jsonapi.Handle("POST /accounts", create)
	jsonapi.Handle("GET /accounts/{id}", read)
	go poll.Every("cron", 2*time.Second, bill)
	jsonapi.Serve()
}

func create(ctx context.Context, _ string, a account) (any, error) {
	id := rand.Text()
	_, err := db.Exec(ctx, "insert into accounts (id, name) values ($1, $2)", id, a.Name)
	return account{ID: id, Name: a.Name}, err
}

func read(ctx context.Context, id string, _ struct{}) (any, error) {
	const query = "select name, exists (select from invoices where account = $1) from accounts where id = $1"
	a := account{ID: id}
	err := db.QueryRow(ctx, query, id).Scan(&a.Name, &a.Billed)
	if errors.Is(err, pgx.ErrNoRows) {
		return nil, jsonapi.ErrNotFound
	}
	return a, err
}

// bill writes the invoices of the current period. The locks on the accounts keep the replicas apart.
func bill(ctx context.Context) (bool, error) {
	period := time.Now().Truncate(time.Minute)
	due := "billed_period < $1"
	if broken {
		// BUG: Any other period counts as a new one. When a clock steps back, or the replicas disagree about the time, the
		// mark moves backwards and a period is billed again.
		due = "billed_period <> $1"
	}
	tag, err := db.Exec(ctx, `
		with billed as (
			update accounts set billed_period = $1
			where id in (select id from accounts where `+due+` for update skip locked) returning id, name)
		insert into invoices (account, name, period) select id, name, $1 from billed`, period)
	if err != nil {
		return false, err
	}
	if tag.RowsAffected() > 0 {
		log.Printf("wrote %d invoices for %s", tag.RowsAffected(), period.Format(time.RFC3339))
	}
	return false, nil
}
