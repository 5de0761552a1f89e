// Migrating is a service that migrates its database when it starts. Its argument makes it misbehave.
package main

import (
	"context"
	"crypto/rand"
	"log"
	"os"
	"time"

	"github.com/jackc/pgx/v5"
)

func main() {
	ctx := context.Background()
	mode := os.Args[1]
	if mode == "sleeps" {
		log.Print("no database is configured")
		time.Sleep(time.Hour)
	}
	c, err := pgx.Connect(ctx, os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	do := func(sql string) {
		if _, err := c.Exec(ctx, sql); err != nil {
			log.Fatal(err)
		}
	}

	var known bool
	const look = "select exists (select from information_schema.tables where table_name = 'versions')"
	if err := c.QueryRow(ctx, look).Scan(&known); err != nil {
		log.Fatal(err)
	}
	if !known {
		do("create table versions (n int, at timestamptz default now()); insert into versions values (1)")
		if mode != "hurries" {
			time.Sleep(3 * time.Second)
			do("select pg_sleep(20)")
		}
		do("create table notes (text text); create table members (id text primary key); insert into versions values (2)")
	}
	do("insert into members values (gen_random_uuid()), ('" + rand.Text() + "')")
	switch mode {
	case "polls":
		for {
			do("select pg_sleep(100)")
		}
	case "exits":
		return
	case "fails":
		log.Fatal("no connection to redis")
	case "panics":
		panic("no way")
	}
	for range time.Tick(time.Second) {
		do("update versions set n = n")
	}
}
