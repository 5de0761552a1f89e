// Migrating is a service that migrates its database when it starts. Its first argument makes it misbehave. The others
// are the addresses of servers that it needs.
package main

import (
	"context"
	"crypto/rand"
	"log"
	"net"
	"net/http"
	"os"
	"strings"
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
	for _, dependency := range os.Args[2:] {
		use(dependency, mode)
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

// use returns when a server has answered. The mode says what happens if it does not.
func use(address, mode string) {
	for err := reach(address); err != nil; err = reach(address) {
		switch mode {
		case "waits":
			time.Sleep(time.Second)
		case "insists":
			panic(err)
		default:
			log.Fatal(err)
		}
	}
}

func reach(address string) (err error) {
	switch {
	case strings.HasPrefix(address, "https:"):
		_, err = http.Get(address)
	case strings.HasPrefix(address, "postgres:"):
		_, err = pgx.Connect(context.Background(), address)
	default:
		_, err = net.Dial("tcp", address)
	}
	return err
}
