package pglibraries

import (
	"context"
	"fmt"
	"log"
	"net/http"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/sim/postgres"
	"seedbed.example/simtest"
)

const url = "postgres://shop:secret@postgres/shop?sslmode=disable&connect_timeout=2"

// Without keepalives, the server keeps the locks of a client that has lost power for more than two hours.
var settings = map[string]string{
	"tcp_keepalives_idle": "5", "tcp_keepalives_interval": "1", "tcp_keepalives_count": "3",
}

// must ends the program after an error. Its machine starts it again.
func must[T any](v T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return v
}

// serveOrders answers the requests of sendOrders.
func serveOrders(place func(ctx context.Context, id string) error) {
	log.Fatal(http.ListenAndServe(":8080", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if err := place(r.Context(), r.FormValue("id")); err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		}
	})))
}

func post(c *scenarios.Client, url string) (ok bool) {
	c.Run(func() {
		if response, err := (&http.Client{Timeout: 2 * time.Second}).Post(url, "", nil); err == nil {
			ok = response.StatusCode == http.StatusOK
			response.Body.Close()
		}
	})
	return ok
}

// An order is the input of an operation.
type order string

func (o order) String() string { return "order " + string(o) }

// sendOrders returns clients that place orders at shop1 and shop2, and try once more after an error. The last one then
// waits until a query for unfinished work has no rows, so work that is never done violates liveness.
func sendOrders(db *postgres.Database, unfinished string) scenarios.Workload {
	const clients = 3
	sending := clients
	return scenarios.Workload{Clients: clients, Operations: 12, Contend: true, Client: func(c *scenarios.Client) {
		c.Each(func(i int) {
			id, shop := fmt.Sprintf("o%d.%d", c.Number, i), c.Rand("shop").N(2)
			op := c.Invoke(order(id))
			for try := range uint64(2) {
				if post(c, fmt.Sprintf("http://shop%d:8080/?id=%s", 1+(shop+try)%2, id)) {
					op.OK("placed")
					return
				}
			}
			op.Unknown()
		})
		if sending--; sending > 0 {
			return
		}
		for c.AwaitHeal(); ; c.Sleep(2 * time.Second) {
			rows, err := db.Query(unfinished)
			if err == nil && len(rows) == 0 {
				return
			}
			c.Log("unfinished: %v, error: %v", rows, err)
		}
	}}
}

// confirmedOrdersExist checks that the table orders has each order that a client knows to be placed.
func confirmedOrdersExist(w *sim.World, db *postgres.Database) (found []checkers.Violation) {
	for _, op := range w.History().Operations() {
		if id := string(op.Input.(order)); op.Outcome == history.OK {
			if rows, err := db.Query("select from orders where id = $1", id); len(rows) == 0 {
				found = append(found, checkers.Violation{Checker: "shop", Kind: "lost", About: id,
					Message: fmt.Sprintf("order %s was confirmed, and does not exist; error: %v", id, err)})
			}
		}
	}
	return found
}

// expect fails the test unless a seed has a violation that contains a text.
func expect(t *testing.T, text string, world simtest.World) {
	t.Helper()
	const seeds = 100
	scenario := scenarios.New("control", world)
	for seed := range uint64(seeds) {
		result, err := scenario.Run(t.Context(), scenarios.Config{Seed: seed})
		if err != nil {
			t.Fatal(err)
		}
		for _, v := range result.Violations {
			if strings.Contains(v.Message, text) {
				t.Logf("seed %d: %s", seed, v.Message)
				return
			}
		}
		if result.Verdict != checkers.Holds {
			t.Logf("seed %d is %v for another reason: %s%v", seed, result.Verdict, result.Reason, result.Violations)
		}
	}
	t.Errorf("none of %d seeds has the violation %q", seeds, text)
}

// query runs a query of a check. A panic fails the run.
func query(db *postgres.Database, sql string) [][]string {
	rows, err := db.Query(sql)
	if err != nil {
		panic(err)
	}
	return rows
}
