// Orders is an HTTP service that books orders in PostgreSQL. Any number of replicas can share the database.
//
//	POST /orders {"ref": "A1", "item": "lamp", "quantity": 2}
//
// The status 201 means that the order is booked, and 409 that the stock is too low. After 503 the order may or may not
// be booked. No ref is booked twice, and each order is published at least once in the Kafka topic "orders".
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"log"
	"net/http"
	"os"
	"slices"

	"github.com/jackc/pgx/v5/pgxpool"
)

func main() {
	flag.Parse()
	if !slices.Contains([]string{"", "lostupdate", "retry", "dualwrite"}, *bug) {
		log.Fatalf("there is no bug %q", *bug)
	}
	pool, err := pgxpool.New(context.Background(), os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	http.Handle("POST /orders", shop{pool})
	log.Fatal(http.ListenAndServe(":8080", nil))
}

func (s shop) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var o order
	if err := json.NewDecoder(r.Body).Decode(&o); err != nil || o.Ref == "" || o.Quantity < 1 {
		http.Error(w, "an order needs a ref, an item and a quantity", http.StatusBadRequest)
		return
	}
	switch err := s.place(r.Context(), o); {
	case err == nil:
		w.WriteHeader(http.StatusCreated)
	case errors.Is(err, errSoldOut):
		http.Error(w, err.Error(), http.StatusConflict)
	default:
		http.Error(w, "try again", http.StatusServiceUnavailable)
	}
}
