package pglibraries

import (
	"context"
	"log"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/riverqueue/river"
	"github.com/riverqueue/river/riverdriver/riverpgxv5"
	"github.com/riverqueue/river/rivermigrate"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
	"seedbed.example/simtest"
)

func TestRiver(t *testing.T) { simtest.Run(t, 12, riverShop{}.world) }

func TestRiverControls(t *testing.T) {
	t.Run("Insert instead of InsertTx", func(t *testing.T) {
		expect(t, "an order has no job", riverShop{insertLater: true}.world)
	})
	t.Run("no UniqueOpts", func(t *testing.T) { expect(t, "an order has two jobs", riverShop{notUnique: true}.world) })
}

// A riverShop enqueues a job with each order, and works these jobs. It uses pgx. The fields are negative controls.
type riverShop struct {
	insertLater bool // the job is inserted after the order's transaction
	notUnique   bool // an order that is sent again gets another job
}

type ship struct{ Order string }

func (ship) Kind() string { return "ship" }

// A closedWatch recognizes a defect of River. If a statement with which a queue starts fails with "conn closed",
// Client.Start takes that for a shutdown: it returns nil, and leaves the queue stopped.
type closedWatch struct{ seen atomic.Bool }

type startsQueue struct{}

func (*closedWatch) TraceQueryStart(ctx context.Context, _ *pgx.Conn, q pgx.TraceQueryStartData) context.Context {
	listens := q.SQL == `LISTEN "public.river_insert"` || q.SQL == `LISTEN "public.river_control"`
	return context.WithValue(ctx, startsQueue{}, listens || strings.Contains(q.SQL, "INSERT INTO river_queue"))
}

func (c *closedWatch) TraceQueryEnd(ctx context.Context, _ *pgx.Conn, q pgx.TraceQueryEndData) {
	if ctx.Value(startsQueue{}) == true && q.Err != nil && strings.HasSuffix(q.Err.Error(), "conn closed") {
		c.seen.Store(true)
	}
}

func (s riverShop) main() {
	ctx := context.Background()
	config, watch := must(pgxpool.ParseConfig(url+"&pool_max_conns=5")), &closedWatch{}
	config.ConnConfig.Tracer = watch
	pool := must(pgxpool.NewWithConfig(ctx, config))
	workers := river.NewWorkers()
	river.AddWorker(workers, river.WorkFunc(func(ctx context.Context, job *river.Job[ship]) error {
		time.Sleep(100 * time.Millisecond) // the work, so that faults meet running jobs
		return pgx.BeginFunc(ctx, pool, func(tx pgx.Tx) error {
			if _, err := tx.Exec(ctx, "insert into shipments values ($1, $2)", job.Args.Order, job.Attempt); err != nil {
				return err
			}
			_, err := river.JobCompleteTx[*riverpgxv5.Driver](ctx, tx, job)
			return err
		})
	}))
	client := must(river.NewClient(riverpgxv5.New(pool), &river.Config{
		Workers: workers, Queues: map[string]river.QueueConfig{river.QueueDefault: {MaxWorkers: 2}},
		JobTimeout: 3 * time.Second, RescueStuckJobsAfter: 10 * time.Second, FetchPollInterval: 5 * time.Second,
	}))
	must(0, client.Start(ctx))
	if watch.seen.Load() {
		log.Fatal("known defect of River: Start has ignored a closed connection, and may never fetch a job")
	}
	options := &river.InsertOpts{UniqueOpts: river.UniqueOpts{ByArgs: !s.notUnique}}
	serveOrders(func(ctx context.Context, id string) error {
		err := pgx.BeginFunc(ctx, pool, func(tx pgx.Tx) (err error) {
			if !s.insertLater { // first, so that no lock of the order keeps two inserts of its job apart
				if _, err = client.InsertTx(ctx, tx, ship{id}, options); err != nil {
					return err
				}
			}
			_, err = tx.Exec(ctx, "insert into orders values ($1) on conflict do nothing", id)
			return err
		})
		if err == nil && s.insertLater {
			_, err = client.Insert(ctx, ship{id}, options)
		}
		return err
	})
}

func migrateRiver(url string) error {
	pool, err := pgxpool.New(context.Background(), url)
	if err != nil {
		return err
	}
	defer pool.Close()
	migrator, err := rivermigrate.New(riverpgxv5.New(pool), nil)
	if err != nil {
		return err
	}
	_, err = migrator.Migrate(context.Background(), rivermigrate.DirectionUp, nil)
	return err
}

func (s riverShop) world(w *sim.World) scenarios.Setup {
	w.Machine("shop1", s.main)
	w.Machine("shop2", s.main)
	db := postgres.Add(w, url, postgres.Options{
		Schema:  "create table orders (id text primary key); create table shipments (id text, attempt int)",
		Migrate: migrateRiver, Settings: settings,
	})
	const jobs = "select args->>'Order' as id from river_job"
	db.Never("an order has two jobs", jobs+" group by 1 having count(*) > 1 order by 1")
	db.Never("a job has no order", jobs+" except select id from orders order by 1")
	db.Never("a job is completed without its shipment",
		jobs+" where state = 'completed' except select id from shipments order by 1")
	// A job may run twice, but only one worker gets each attempt.
	db.Never("an attempt is worked twice",
		"select id, attempt from shipments group by 1, 2 having count(*) > 1 order by 1")
	return scenarios.Setup{
		Workload: sendOrders(db, jobs+" where state <> 'completed' order by 1"),
		Bound:    3 * time.Minute, // the leader looks for stuck jobs every 30 seconds, by a clock that may be wrong
		Check: func() (checkers.Verdict, []checkers.Violation) {
			found := confirmedOrdersExist(w, db)
			// At the end and not after each commit, so that the control needs a job that is really lost.
			for _, row := range query(db, "select id from orders except "+jobs+" order by 1") {
				found = append(found, checkers.Violation{Checker: "shop", Kind: "no job", About: row[0],
					Message: "an order has no job: " + row[0]})
			}
			w.Sometimes("a job is retried", len(query(db, jobs+" where attempt > 1")) > 0)
			w.Sometimes("a stuck job is rescued", len(query(db, jobs+" where errors::text like '%rescued%'")) > 0)
			return checkers.Holds, found
		},
	}
}
