// Payouts pays each payout once through a bank. Its replicas share the work by leases.
package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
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

type payout struct {
	ID    string `json:"id"`
	Ref   string `json:"ref"`
	Cents int    `json:"cents"`
	State string `json:"state"`
}

func main() {
	jsonapi.Handle("POST /payouts", create)
	jsonapi.Handle("GET /payouts/{id}", read)
	go poll.Every("payer", 500*time.Millisecond, pay)
	jsonapi.Serve()
}

// create returns the existing payout if the reference is known.
func create(ctx context.Context, _ string, p payout) (any, error) {
	const insert = `insert into payouts (id, ref, cents) values ($1, $2, $3)
		on conflict (ref) do update set ref = excluded.ref returning id`
	err := db.QueryRow(ctx, insert, rand.Text(), p.Ref, p.Cents).Scan(&p.ID)
	return map[string]string{"id": p.ID}, err
}

func read(ctx context.Context, id string, _ struct{}) (any, error) {
	p := payout{ID: id}
	err := db.QueryRow(ctx, "select ref, cents, state from payouts where id = $1", id).Scan(&p.Ref, &p.Cents, &p.State)
	if errors.Is(err, pgx.ErrNoRows) {
		return nil, jsonapi.ErrNotFound
	}
	return p, err
}

// pay leases one payout and sends it to the bank. After any failure, the end of the lease causes the next attempt.
func pay(ctx context.Context) (bool, error) {
	const claim = `update payouts set attempts = attempts + 1, leased_until = now() + interval '1 minute'
		where id = (select id from payouts where state = 'pending' and leased_until < now()
			order by leased_until limit 1 for update skip locked)
		returning id, ref, cents, attempts`
	var p payout
	var attempt int
	err := db.QueryRow(ctx, claim).Scan(&p.ID, &p.Ref, &p.Cents, &attempt)
	if errors.Is(err, pgx.ErrNoRows) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	key := p.ID
	if broken {
		// BUG: The key names the attempt, so the bank takes a retry after the lease for a new transfer.
		key = fmt.Sprintf("%s-%d", p.ID, attempt)
	}
	transfer := map[string]any{"ref": p.Ref, "cents": p.Cents}
	if err := partner.Call(ctx, http.MethodPost, "https://bank.example/transfers", key, transfer); err != nil {
		return false, err
	}
	log.Printf("paid %s in attempt %d", p.Ref, attempt)
	_, err = db.Exec(ctx, "update payouts set state = 'paid' where id = $1", p.ID)
	return true, err
}
