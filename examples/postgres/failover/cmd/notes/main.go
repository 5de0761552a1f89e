// Notes is an HTTP service that stores notes in PostgreSQL, through a pool of database/sql.
//
//	PUT /notes/NAME
//	GET /notes/NAME
package main

import (
	"database/sql"
	"errors"
	"flag"
	"log"
	"net/http"
	"os"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/stdlib"
)

var bug = flag.String("bug", "", "switch on the planted bug: oldprimary")

func main() {
	flag.Parse()
	if *bug != "" && *bug != "oldprimary" {
		log.Fatalf("there is no bug %q", *bug)
	}
	config, err := pgx.ParseConfig(os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	// A standby answers pings, so the pool would never drop a connection to it. This keeps such connections out, as
	// target_session_attrs=read-write in the URL does.
	if *bug != "oldprimary" {
		config.ValidateConnect = pgconn.ValidateConnectTargetSessionAttrsReadWrite
	}
	s := service{stdlib.OpenDB(*config)}
	http.HandleFunc("PUT /notes/{name}", s.put)
	http.HandleFunc("GET /notes/{name}", s.get)

	// The driver closes a connection whose query misses its deadline. That rids the pool of a primary that has gone silent.
	log.Fatal(http.ListenAndServe(":8080", http.TimeoutHandler(http.DefaultServeMux, time.Second, "try again")))
}

type service struct{ db *sql.DB }

func (s service) put(w http.ResponseWriter, r *http.Request) {
	_, err := s.db.ExecContext(r.Context(), "insert into notes values ($1) on conflict do nothing", r.PathValue("name"))
	if err != nil {
		http.Error(w, "try again", http.StatusServiceUnavailable)
	}
}

func (s service) get(w http.ResponseWriter, r *http.Request) {
	var name []byte
	err := s.db.QueryRowContext(r.Context(), "select name from notes where name = $1", r.PathValue("name")).Scan(&name)
	switch {
	case errors.Is(err, sql.ErrNoRows):
		http.NotFound(w, r)
	case err != nil:
		http.Error(w, "try again", http.StatusServiceUnavailable)
	default:
		w.Write(name)
	}
}
