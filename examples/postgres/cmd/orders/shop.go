package main

import (
	"context"
	"encoding/json"
	"errors"
	"log"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

type order struct {
	Ref      string `json:"ref"`
	Item     string `json:"item"`
	Quantity int    `json:"quantity"`
}

func (o order) event() string {
	text, _ := json.Marshal(o) // can't fail for these types
	return string(text)
}

var errSoldOut = errors.New("sold out")

type shop struct{ pool *pgxpool.Pool }

// place books an order, and tries again if the database fails.
func (s shop) place(ctx context.Context, o order) (err error) {
	for attempt := range 3 {
		time.Sleep(time.Duration(attempt) * 100 * time.Millisecond)
		ctx, cancel := context.WithTimeout(ctx, time.Second)
		err = pgx.BeginFunc(ctx, s.pool, func(tx pgx.Tx) error { return book(ctx, tx, o) })
		cancel()
		if err == nil || errors.Is(err, errSoldOut) {
			break
		}
		log.Printf("order %s: %v", o.Ref, err)
	}
	if err == nil && *bug == "dualwrite" {
		return publishDirectly(o)
	}
	return err
}

func book(ctx context.Context, tx pgx.Tx, o order) error {
	if first, err := claim(ctx, tx, o); err != nil || !first {
		return err
	}
	if err := reserve(ctx, tx, o); err != nil {
		return err
	}
	_, err := tx.Exec(ctx, "insert into orders (ref, item, quantity) values ($1, $2, $3)", o.Ref, o.Item, o.Quantity)
	if err != nil {
		return err
	}
	return announce(ctx, tx, o)
}

// claim reports whether the order is new. An attempt whose commit returned an error may have booked it all the same.
func claim(ctx context.Context, tx pgx.Tx, o order) (first bool, err error) {
	if *bug == "retry" {
		return true, nil // as if an error always meant a rollback
	}
	tag, err := tx.Exec(ctx, "insert into requests values ($1) on conflict do nothing", o.Ref)
	return tag.RowsAffected() == 1, err
}

// reserve takes the order from the stock. One statement reads and writes, so nothing can come between the two.
func reserve(ctx context.Context, tx pgx.Tx, o order) error {
	if *bug == "lostupdate" {
		return readModifyWrite(ctx, tx, o)
	}
	tag, err := tx.Exec(ctx, "update items set stock = stock - $2 where name = $1 and stock >= $2", o.Item, o.Quantity)
	if err == nil && tag.RowsAffected() == 0 {
		return errSoldOut
	}
	return err
}

// announce leaves the event for the worker. It is committed if and only if the order is.
func announce(ctx context.Context, tx pgx.Tx, o order) error {
	if *bug == "dualwrite" {
		return nil // place publishes it after the commit
	}
	_, err := tx.Exec(ctx, "insert into outbox (key, payload) values ($1, $2)", o.Ref, o.event())
	return err
}
