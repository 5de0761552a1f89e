// Worker relays the events in the table outbox to the Kafka topic "orders", each at least once.
package main

import (
	"context"
	"log"
	"os"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	pool, err := pgxpool.New(context.Background(), os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	kafka, err := kgo.NewClient(kgo.SeedBrokers(os.Getenv("KAFKA_BROKER")))
	if err != nil {
		log.Fatal(err)
	}
	for range time.Tick(time.Second) {
		if err := relay(pool, kafka); err != nil {
			log.Print(err)
		}
	}
}

// relay deletes events only when Kafka has them. If it fails in between, they are published again.
func relay(pool *pgxpool.Pool, kafka *kgo.Client) error {
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Second)
	defer cancel()
	var (
		id           int64
		key, payload string
		ids          []int64
		records      []*kgo.Record
	)
	rows, _ := pool.Query(ctx, "select id, key, payload from outbox order by id limit 100") // rows has the error too
	_, err := pgx.ForEachRow(rows, []any{&id, &key, &payload}, func() error {
		ids = append(ids, id)
		records = append(records, &kgo.Record{Topic: "orders", Key: []byte(key), Value: []byte(payload)})
		return nil
	})
	if err != nil || len(ids) == 0 {
		return err
	}
	if err := kafka.ProduceSync(ctx, records...).FirstErr(); err != nil {
		return err
	}
	// Not "id <= the last one": a transaction with a lower id may have committed since the select.
	_, err = pool.Exec(ctx, "delete from outbox where id = any($1)", ids)
	return err
}
