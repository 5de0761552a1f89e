// Exports renders one file for each request. Workers hold a job by heartbeats, and a reaper frees those of dead workers.
package main

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"log"
	"os"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib"

	"seedbed.example/integrations/background/internal/jsonapi"
	"seedbed.example/integrations/background/internal/poll"
)

var broken = os.Getenv("BUG") == "1"

var db *sql.DB

type export struct {
	ID    string `json:"id"`
	Title string `json:"title"`
	State string `json:"state"`
}

func main() {
	var err error
	db, err = sql.Open("pgx", os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	db.SetMaxOpenConns(8)
	db.SetConnMaxLifetime(5 * time.Minute)
	jsonapi.Handle("POST /exports", create)
	jsonapi.Handle("GET /exports/{id}", read)
	go poll.Every("worker", 500*time.Millisecond, work)
	go poll.Every("reaper", 2*time.Second, reap)
	jsonapi.Serve()
}

func create(ctx context.Context, _ string, e export) (any, error) {
	id := rand.Text()
	_, err := db.ExecContext(ctx, "insert into jobs (id, title) values ($1, $2)", id, e.Title)
	return export{id, e.Title, "queued"}, err
}

func read(ctx context.Context, id string, _ struct{}) (any, error) {
	e := export{ID: id}
	err := db.QueryRowContext(ctx, "select title, state from jobs where id = $1", id).Scan(&e.Title, &e.State)
	if errors.Is(err, sql.ErrNoRows) {
		return nil, jsonapi.ErrNotFound
	}
	return e, err
}

func work(ctx context.Context) (bool, error) {
	const claim = `update jobs set state = 'running', token = $1, heartbeat = now()
		where id = (select id from jobs where state = 'queued' and run_at <= now() order by run_at limit 1 for update skip locked)
		returning id, title`
	token := rand.Text()
	var e export
	err := db.QueryRowContext(ctx, claim, token).Scan(&e.ID, &e.Title)
	if errors.Is(err, sql.ErrNoRows) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	if err := render(ctx, e, token); err != nil {
		return false, errors.Join(err, retryLater(e.ID, token))
	}
	return true, nil
}

// render stores the file in the transaction that ends the job, and only while the job is still this worker's.
func render(ctx context.Context, e export, token string) error {
	for range 2 {
		time.Sleep(100 * time.Millisecond) // This stands for the rendering of a page.
		if _, err := db.ExecContext(ctx, "update jobs set heartbeat = now() where id = $1 and token = $2", e.ID, token); err != nil {
			return err
		}
	}
	tx, err := db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	const finish = "update jobs set state = 'done' where id = $1 and state = 'running' and token = $2 returning id"
	err = tx.QueryRowContext(ctx, finish, e.ID, token).Scan(&e.ID)
	if errors.Is(err, sql.ErrNoRows) {
		log.Printf("job %s has been taken away", e.ID)
		return nil
	}
	if err != nil {
		return err
	}
	if _, err := tx.ExecContext(ctx, "insert into files (job, title) values ($1, $2)", e.ID, e.Title); err != nil {
		return err
	}
	return tx.Commit()
}

// retryLater has a context of its own, because that of the job may have expired.
func retryLater(id, token string) error {
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Second)
	defer cancel()
	owned := "id = $1 and token = $2 and state = 'running'"
	if broken {
		// BUG: A commit that returns an error may have succeeded. Without the test of the state, a finished job is queued again.
		owned = "id = $1 and token = $2"
	}
	_, err := db.ExecContext(ctx, "update jobs set state = 'queued', run_at = now() + interval '45 seconds' where "+owned, id, token)
	return err
}

func reap(ctx context.Context) (bool, error) {
	const free = "update jobs set state = 'queued', token = null where state = 'running' and heartbeat < now() - interval '20 seconds'"
	_, err := db.ExecContext(ctx, free)
	return false, err
}
