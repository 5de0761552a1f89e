package main

import (
	"context"
	"flag"
	"os"
	"sync"

	"github.com/jackc/pgx/v5"
	"github.com/twmb/franz-go/pkg/kgo"
)

var bug = flag.String("bug", "", "switch on a planted bug: lostupdate, retry or dualwrite")

// readModifyWrite is the bug "lostupdate". At read committed, the stock can change after the select.
func readModifyWrite(ctx context.Context, tx pgx.Tx, o order) error {
	var stock int
	if err := tx.QueryRow(ctx, "select stock from items where name = $1", o.Item).Scan(&stock); err != nil {
		return err
	}
	if stock < o.Quantity {
		return errSoldOut
	}
	_, err := tx.Exec(ctx, "update items set stock = $2 where name = $1", o.Item, stock-o.Quantity)
	return err
}

// publishDirectly is the bug "dualwrite". The producer retries for ever, but only this process knows of the event.
func publishDirectly(o order) error {
	kafka, err := producer()
	if err != nil {
		return err
	}
	record := &kgo.Record{Topic: "orders", Key: []byte(o.Ref), Value: []byte(o.event())}
	return kafka.ProduceSync(context.Background(), record).FirstErr()
}

var producer = sync.OnceValues(func() (*kgo.Client, error) {
	return kgo.NewClient(kgo.SeedBrokers(os.Getenv("KAFKA_BROKER")))
})
