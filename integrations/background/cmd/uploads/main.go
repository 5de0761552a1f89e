// Uploads keeps documents in a blob store. A janitor removes the blobs of uploads that were never completed.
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

const store = "http://blobs.example/blobs/"

var db = pgenv.Pool()

type document struct {
	Text string `json:"text"`
}

func main() {
	jsonapi.Handle("POST /uploads", upload)
	go poll.Every("janitor", 2*time.Second, sweep)
	jsonapi.Serve()
}

// upload records its intent first, so that the janitor knows of the blob if the request gets no further.
func upload(ctx context.Context, _ string, d document) (any, error) {
	id := rand.Text()
	if _, err := db.Exec(ctx, "insert into uploads (id) values ($1)", id); err != nil {
		return nil, err
	}
	if err := partner.Call(ctx, http.MethodPut, store+id, "", d); err != nil {
		return nil, err
	}
	err := complete(ctx, id)
	if broken && err != nil {
		// BUG: The mark is taken for bookkeeping, since the blob is safe. But without it the janitor deletes the blob later.
		log.Printf("could not mark %s as complete: %v", id, err)
		err = nil
	}
	return map[string]string{"id": id}, err
}

func complete(ctx context.Context, id string) error {
	tag, err := db.Exec(ctx, "update uploads set state = 'complete' where id = $1 and state = 'pending'", id)
	if err != nil {
		return err
	}
	if tag.RowsAffected() == 0 {
		return errors.New("the upload has expired")
	}
	return nil
}

// sweep marks uploads as abandoned before it deletes their blobs, so that none of them can be completed meanwhile.
func sweep(ctx context.Context) (bool, error) {
	const abandon = `update uploads set state = 'abandoned'
		where state = 'abandoned' or (state = 'pending' and started < now() - interval '5 minutes') returning id`
	rows, err := db.Query(ctx, abandon)
	if err != nil {
		return false, err
	}
	ids, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		return false, err
	}
	for _, id := range ids {
		if err := partner.Call(ctx, http.MethodDelete, store+id, "", nil); err != nil {
			return false, err
		}
		if _, err := db.Exec(ctx, "delete from uploads where id = $1", id); err != nil {
			return false, err
		}
		log.Printf("removed the abandoned upload %s", id)
	}
	return false, nil
}
