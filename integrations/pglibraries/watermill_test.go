package pglibraries

import (
	"context"
	"database/sql"
	"fmt"
	"log"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/ThreeDotsLabs/watermill"
	wsql "github.com/ThreeDotsLabs/watermill-sql/v4/pkg/sql"
	"github.com/ThreeDotsLabs/watermill/message"
	_ "github.com/lib/pq"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/sim/postgres"
	"seedbed.example/simtest"
)

func TestWatermill(t *testing.T) { simtest.Run(t, 12, watermillShop{}.world) }

func TestWatermillControls(t *testing.T) {
	t.Run("no TxFromContext", func(t *testing.T) { expect(t, handledTwice, watermillShop{ownTx: true}.world) })
	t.Run("no wait for older transactions", func(t *testing.T) {
		expect(t, "is never handled", watermillShop{noWait: true}.world)
	})
}

// TestWatermillDefects shows two ways in which the subscriber commits what a handler has written, although the message
// was not acked. The documentation of TxFromContext excludes both.
func TestWatermillDefects(t *testing.T) {
	t.Run("Close", func(t *testing.T) {
		expect(t, handledTwice, func(w *sim.World) scenarios.Setup {
			setup := watermillShop{closes: true}.world(w)
			setup.Faults = "calm"
			for i := range 4 { // profiles send SIGTERM only to programs
				shop, at := w.Servers()[i%2], time.Duration(i+1)*time.Second
				w.At(at, func() { w.Stop(shop, 500*time.Millisecond) })
				w.At(at+600*time.Millisecond, func() { w.Restart(shop) })
			}
			return setup
		})
	})
	t.Run("Nack", func(t *testing.T) { expect(t, handledTwice, watermillShop{nacks: true}.world) })
}

const (
	topic        = "orders"
	handledTwice = "a message is handled twice"
)

// A watermillShop publishes two messages in the transaction of each order, and subscribes to them. It uses database/sql
// with lib/pq.
type watermillShop struct {
	// Negative controls.
	ownTx  bool // the handler writes outside of the subscriber's transaction
	noWait bool // the subscriber reads past transactions that are still open

	// Correct uses in which the library breaks its promise.
	closes bool // SIGTERM closes the subscriber
	nacks  bool // the handler nacks its first message, after it has written
}

// impatientSchema lacks the condition with which the library waits for transactions that may still publish.
type impatientSchema struct{ wsql.DefaultPostgreSQLSchema }

func (s impatientSchema) SelectQuery(params wsql.SelectQueryParams) (wsql.Query, error) {
	q, err := s.DefaultPostgreSQLSchema.SelectQuery(params)
	q.Query = strings.Replace(q.Query, "transaction_id < pg_snapshot_xmin(pg_current_snapshot())", "true", 1)
	return q, err
}

func (s watermillShop) subscriber(db *sql.DB, logger watermill.LoggerAdapter) (*wsql.Subscriber, error) {
	config := wsql.SubscriberConfig{
		ConsumerGroup: "shipping", PollInterval: 500 * time.Millisecond,
		SchemaAdapter: wsql.DefaultPostgreSQLSchema{}, OffsetsAdapter: wsql.DefaultPostgreSQLOffsetsAdapter{},
	}
	if s.noWait {
		config.SchemaAdapter = impatientSchema{}
	}
	return wsql.NewSubscriber(wsql.BeginnerFromStdSQL(db), config, logger)
}

func (s watermillShop) main() {
	db := must(sql.Open("postgres", url))
	db.SetMaxIdleConns(4)
	subscriber := must(s.subscriber(db, watermill.NewStdLogger(false, false)))
	go s.handle(db, must(subscriber.Subscribe(context.Background(), topic)))
	if s.closes {
		stop := make(chan os.Signal, 1)
		signal.Notify(stop, syscall.SIGTERM)
		go func() {
			<-stop
			must(0, subscriber.Close())
			os.Exit(0)
		}()
	}
	serveOrders(func(ctx context.Context, id string) error { return publishOrder(ctx, db, id) })
}

func publishOrder(ctx context.Context, db *sql.DB, id string) error {
	tx, err := db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	result, err := tx.ExecContext(ctx, "insert into orders values ($1) on conflict do nothing", id)
	if err != nil {
		return err
	}
	if n, err := result.RowsAffected(); err != nil || n == 0 {
		return err
	}
	config := wsql.PublisherConfig{SchemaAdapter: wsql.DefaultPostgreSQLSchema{}}
	publisher, err := wsql.NewPublisher(wsql.TxFromStdSQL(tx), config, nil)
	if err != nil {
		return err
	}
	pack, ship := message.NewMessage(id+" pack", []byte("{}")), message.NewMessage(id+" ship", []byte("{}"))
	if err := publisher.Publish(topic, pack, ship); err != nil {
		return err
	}
	return tx.Commit()
}

func (s watermillShop) handle(db *sql.DB, messages <-chan *message.Message) {
	const insert = "insert into handled (message) values ($1)"
	nack := s.nacks
	for m := range messages {
		var err error
		if tx, _ := wsql.TxFromContext(m.Context()); s.ownTx {
			_, err = db.ExecContext(m.Context(), insert, m.UUID)
		} else {
			_, err = tx.ExecContext(m.Context(), insert, m.UUID)
		}
		time.Sleep(100 * time.Millisecond) // more work, so that faults meet messages that are not acked
		if err != nil || nack {
			log.Printf("nack of %s: %v", m.UUID, err)
			nack = false
			m.Nack()
		} else {
			m.Ack()
		}
	}
}

func migrateWatermill(url string) error {
	db, err := sql.Open("postgres", url)
	if err != nil {
		return err
	}
	defer db.Close()
	subscriber, err := watermillShop{}.subscriber(db, nil)
	if err != nil {
		return err
	}
	return subscriber.SubscribeInitialize(topic)
}

func (s watermillShop) world(w *sim.World) scenarios.Setup {
	w.Machine("shop1", s.main)
	w.Machine("shop2", s.main)
	db := postgres.Add(w, url, postgres.Options{
		Schema:  "create table orders (id text primary key); create table handled (n serial, message text)",
		Migrate: migrateWatermill, Settings: settings,
	})
	db.Never(handledTwice, "select message from handled group by 1 having count(*) > 1 order by 1")
	db.Never("a message has no order",
		"select split_part(message, ' ', 1) from handled except select id from orders order by 1")
	return scenarios.Setup{
		Workload: sendOrders(db, `select uuid from watermill_orders where (transaction_id, "offset") >
			all (select last_processed_transaction_id, offset_acked from watermill_offsets_orders) order by 1`),
		Bound: 2 * time.Minute, // a message that is nacked is sent again until its AckDeadline, 30 seconds
		Check: func() (checkers.Verdict, []checkers.Violation) {
			return checkers.Holds, append(confirmedOrdersExist(w, db), handledInOrder(w, db)...)
		},
	}
}

// handledInOrder checks that the messages of all orders are handled, those of one order as they were published, and
// those of an order after those of all that were confirmed before it was sent.
func handledInOrder(w *sim.World, db *postgres.Database) (found []checkers.Violation) {
	violate := func(kind string, id order, format string, args ...any) {
		found = append(found, checkers.Violation{
			Checker: "shop", Kind: kind, About: string(id), Message: fmt.Sprintf(format, args...)})
	}
	handled := slices.Concat(query(db, "select message from handled order by n")...)
	position := func(id order, step string) int { return slices.Index(handled, string(id)+" "+step) }
	placed := slices.Concat(query(db, "select id from orders")...)
	operations := w.History().Operations()
	for _, op := range operations {
		id := op.Input.(order)
		switch pack, ship := position(id, "pack"), position(id, "ship"); {
		case !slices.Contains(placed, string(id)):
		case pack < 0 || ship < 0:
			violate("not handled", id, "a message of %v is never handled", id)
		case pack > ship:
			violate("order", id, "the messages of %v are handled in the wrong order", id)
		default:
			for _, earlier := range operations {
				other := earlier.Input.(order)
				if earlier.Outcome == history.OK && earlier.Returned < op.Invoked && position(other, "ship") > pack {
					violate("order", id, "%v was sent after %v was confirmed, but is handled before it", id, other)
				}
			}
		}
	}
	return found
}
