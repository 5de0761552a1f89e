package postgres

import (
	"context"
	"fmt"
	"io"
	"log"
	"net/http"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
	"seedbed.example/simtest"
)

// A bank is two servers that transfer money. They lock the accounts in any order, so they wait and deadlock.
type bank struct {
	isolation pgx.TxIsoLevel
	noLock    bool // a lost update, unless the isolation level prevents it
	noKey     bool // a retry after an unknown commit transfers twice
	own       bool // each run has a server of its own
	faults    string
}

const bankURL = "postgres://bank:secret@postgres/bank?pool_max_conns=4&connect_timeout=1"

var bankSettings = map[string]string{
	"idle_in_transaction_session_timeout": "2s", "lock_timeout": "1200ms", "deadlock_timeout": "200ms",
}

const bankSchema = `
	create table accounts (name text primary key, balance int not null);
	insert into accounts values ('a', 1000), ('b', 1000), ('c', 1000), ('d', 1000);
	create table requests (id text primary key);
	create table ledger (n serial, id text, source text references accounts, target text references accounts,
		at timestamptz default current_timestamp, ref uuid default gen_random_uuid(), luck float default random());`

func (b bank) serve() {
	pool, err := pgxpool.New(context.Background(), bankURL)
	if err != nil {
		log.Fatal(err)
	}
	log.Fatal(http.ListenAndServe(":8080", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var receipt string
		var err error
		for range 3 {
			if receipt, err = b.transfer(pool, r.FormValue("id"), r.FormValue("from"), r.FormValue("to")); err == nil {
				fmt.Fprint(w, receipt)
				return
			}
		}
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
	})))
}

func (b bank) transfer(pool *pgxpool.Pool, id, from, to string) (receipt string, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), 1500*time.Millisecond)
	defer cancel()
	err = pgx.BeginTxFunc(ctx, pool, pgx.TxOptions{IsoLevel: b.isolation}, func(tx pgx.Tx) error {
		if !b.noKey {
			tag, err := tx.Exec(ctx, "insert into requests values ($1) on conflict do nothing", id)
			if err != nil || tag.RowsAffected() == 0 {
				return err
			}
		}
		read := "select balance from accounts where name = $1"
		if !b.noLock {
			read += " for no key update"
		}
		for i, name := range []string{from, to} {
			var balance int
			if err := tx.QueryRow(ctx, read, name).Scan(&balance); err != nil {
				return err
			}
			if _, err := tx.Exec(ctx, "update accounts set balance = $2 where name = $1", name, balance+20*i-10); err != nil {
				return err
			}
		}
		return tx.QueryRow(ctx, `insert into ledger (id, source, target) values ($1, $2, $3)
			returning concat_ws(' ', n, at, clock_timestamp(), ref, luck, ctid)`, id, from, to).Scan(&receipt)
	})
	return receipt, err
}

func (b bank) world() simtest.World {
	return func(w *sim.World) scenarios.Setup {
		w.Machine("bank1", b.serve)
		w.Machine("bank2", b.serve)
		db := postgres.Add(w, bankURL, postgres.Options{Schema: fmt.Sprint(bankSchema, "-- ", b.own), Settings: bankSettings})
		if b.own {
			w.At(0, func() { needOwnServer(db) })
		}
		db.Never("a transfer is booked twice", "select id, count(*) from ledger group by 1 having count(*) > 1")
		db.Never("a balance differs from the ledger", `select * from (select name, balance,
			1000 + 10 * (select count(*) filter (where target = name) - count(*) filter (where source = name) from ledger)
			as ledger from accounts) a where balance <> ledger order by 1`)
		var confirmed []string
		client := func(c *scenarios.Client) {
			send := func(id string, from, to, server uint64) (ok bool) {
				op := c.Invoke(fmt.Sprintf("transfer %s from %c to %c", id, 'a'+from, 'a'+to))
				c.Run(func() {
					ok = post(fmt.Sprintf("http://bank%d:8080/?id=%s&from=%c&to=%c", server+1, id, 'a'+from, 'a'+to))
				})
				if !ok {
					op.Unknown()
					return false
				}
				op.OK("done")
				confirmed = append(confirmed, id)
				return true
			}
			c.Each(func(i int) {
				r := c.Rand("transfer")
				from := r.N(4)
				send(fmt.Sprintf("t%d.%d", c.Number, i), from, (from+1+r.N(3))%4, r.N(2))
			})
			if c.Number == 1 {
				for c.AwaitHeal(); !send("last", 0, 1, 0); {
					c.Sleep(500 * time.Millisecond)
				}
			}
		}
		return scenarios.Setup{
			Faults:   b.faults,
			Workload: scenarios.Workload{Clients: 4, Operations: 24, Contend: true, Client: client},
			Check: func() (_ checkers.Verdict, found []checkers.Violation) {
				for _, id := range confirmed {
					if rows, err := db.Query("select from ledger where id = $1", id); len(rows) == 0 {
						found = append(found, checkers.Violation{Checker: "bank", Kind: "lost", About: id,
							Message: fmt.Sprintf("transfer %s was confirmed, and is not booked; error: %v", id, err)})
					}
				}
				return checkers.Holds, found
			},
		}
	}
}

func post(url string) bool {
	response, err := (&http.Client{Timeout: 5 * time.Second}).Post(url, "", nil)
	if err != nil {
		return false
	}
	defer response.Body.Close()
	_, err = io.Copy(io.Discard, response.Body)
	return err == nil && response.StatusCode == http.StatusOK
}
