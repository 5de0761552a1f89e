package shop

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"example.com/postgres/kafka"
	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
	"seedbed.example/simtest"
)

// With BUG=lostupdate, BUG=retry or BUG=dualwrite, the service has a planted bug and this test fails.
func TestOrders(t *testing.T) { simtest.Run(t, seeds, world) }

const seeds = 200

const url = "postgres://shop:secret@postgres:5432/shop?connect_timeout=1"

func world(w *sim.World) scenarios.Setup {
	env := []string{"DATABASE_URL=" + url, "KAFKA_BROKER=kafka:9092"}
	orders := sim.Command{Package: "./cmd/orders", Args: []string{"-bug=" + os.Getenv("BUG")}, Env: env}
	w.Program("orders1", orders)
	w.Program("orders2", orders)
	w.Program("worker", sim.Command{Package: "./cmd/worker", Env: env})
	broker := kafka.Add(w, "orders")
	db := postgres.Add(w, url, postgres.Options{
		Migrations: os.DirFS("migrations"),
		Schema:     "insert into items values ('lamp', 10), ('desk', 10)",
		Settings:   map[string]string{"idle_in_transaction_session_timeout": "5s"},
	})

	db.Never("an order is booked twice", "select ref, count(*) from orders group by ref having count(*) > 1")
	db.Never("stock and orders don't add up to 10", `
		select name, stock, sum(quantity) as sold from items left join orders on item = name
		group by name having stock + coalesce(sum(quantity), 0) <> 10 order by name`)

	r := &run{db: db}
	return scenarios.Setup{
		Workload: scenarios.Workload{Client: r.customer, Operations: 12, Contend: true},
		Reliable: []sim.NodeID{broker},
		Core:     3, // both replicas and the worker recover when the faults end
		Check:    r.check,
	}
}

// A run has what the clients of one run have seen. Only one of them executes at a time, so it needs no lock.
type run struct {
	db                 *postgres.Database
	shopping           int      // customers who have not finished
	confirmed, refused []string // refs, by the answer of the service
	due, published     []string // refs that must be in the topic, and those that are
}

var items = []string{"lamp", "desk"}

func (r *run) customer(c *scenarios.Client) {
	r.shopping++
	c.Each(func(i int) {
		ref := fmt.Sprintf("%c%d", 'A'+c.Number-1, i+1)
		item := items[c.Rand("item").N(2)]
		r.order(c, 1+c.Rand("replica").N(2), ref, item, 1+c.Rand("quantity").N(2))
	})
	c.AwaitHeal()
	if r.shopping--; r.shopping > 0 {
		return
	}
	// The last customer waits for the events of all orders, and then sees that the service takes orders again.
	r.due = r.booked()
	c.Run(r.readTopic)
	if len(r.unpublished()) > 0 {
		return // the check reports them
	}
	for i, item := range items {
		for !r.order(c, uint64(1+i), fmt.Sprint("Z", 1+i), item, 1) {
			c.Sleep(time.Second)
		}
	}
}

// order sends an order to a replica, and reports whether its outcome is known.
func (r *run) order(c *scenarios.Client, replica uint64, ref, item string, quantity uint64) bool {
	op := c.Invoke(fmt.Sprintf("order %s: %d %s", ref, quantity, item))
	body := fmt.Sprintf(`{"ref": %q, "item": %q, "quantity": %d}`, ref, item, quantity)
	var status int
	c.Run(func() { status = post(fmt.Sprintf("http://orders%d:8080/orders", replica), body) })
	c.Sometimes("an item is sold out", status == http.StatusConflict)
	switch status {
	case http.StatusCreated:
		op.OK("booked")
		r.confirmed = append(r.confirmed, ref)
	case http.StatusConflict:
		op.OK("sold out")
		r.refused = append(r.refused, ref)
	default:
		op.Unknown()
		return false
	}
	return true
}

// post returns the status of the response, or 0 if there is none.
func post(url, body string) int {
	response, err := (&http.Client{Timeout: 4 * time.Second}).Post(url, "application/json", strings.NewReader(body))
	if err != nil {
		return 0
	}
	response.Body.Close()
	return response.StatusCode
}

// readTopic reads until it has the events that are due, for at most 25 seconds.
func (r *run) readTopic() {
	consumer, err := kgo.NewClient(kgo.SeedBrokers("kafka:9092"), kgo.ConsumeTopics("orders"))
	if err != nil {
		panic(err)
	}
	defer consumer.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 25*time.Second)
	defer cancel()
	for len(r.unpublished()) > 0 && ctx.Err() == nil {
		for record := range consumer.PollFetches(ctx).RecordsAll() {
			r.published = append(r.published, string(record.Key))
		}
	}
}

func (r *run) unpublished() []string { return without(r.due, r.published) }

// booked returns the refs in the table orders.
func (r *run) booked() (refs []string) {
	rows, err := r.db.Query("select ref from orders order by id")
	if err != nil {
		panic(err)
	}
	return slices.Concat(rows...)
}

func (r *run) check() (checkers.Verdict, []checkers.Violation) {
	var found []checkers.Violation
	report := func(kind, format string, refs []string) {
		for _, ref := range refs {
			message := fmt.Sprintf(format, ref)
			found = append(found, checkers.Violation{Checker: "shop", Kind: kind, About: ref, Message: message})
		}
	}
	booked := r.booked()
	report("lost order", "order %s was confirmed, but is not booked", without(r.confirmed, booked))
	report("refused order", "order %s was refused, but is booked", without(r.refused, without(r.refused, booked)))
	report("lost event", "order %s is booked, but was not published", r.unpublished())
	report("phantom event", "order %s was published, but is not booked", without(r.published, booked))
	if len(found) > 0 {
		return checkers.Violated, found
	}
	return checkers.Holds, nil
}

// without returns the elements of a that are not in b.
func without(a, b []string) []string {
	return slices.DeleteFunc(slices.Clone(a), func(s string) bool { return slices.Contains(b, s) })
}
