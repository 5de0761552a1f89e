package pglibraries

import (
	"context"
	"database/sql"
	"fmt"
	"log"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	_ "github.com/lib/pq"
	"github.com/pressly/goose/v3"
	"github.com/pressly/goose/v3/lock"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
	"seedbed.example/simtest"
)

func TestGoose(t *testing.T) { simtest.Run(t, 12, gooseApp{}.world) }

func TestGooseControls(t *testing.T) {
	t.Run("no lock", func(t *testing.T) { expect(t, appliedTwice, gooseApp{noLock: true}.world) })
	t.Run("NO TRANSACTION", func(t *testing.T) { expect(t, appliedTwice, gooseApp{noTransaction: true}.world) })
}

const (
	migrations   = 5
	appliedTwice = "a statement of a migration is applied twice"
)

// A gooseApp migrates its database at each start, and then serves. It uses database/sql with lib/pq. The fields are
// negative controls.
type gooseApp struct {
	noLock        bool
	noTransaction bool
}

// files returns migrations that last for most of the fault phase together. Their DDL may be repeated, so that a second
// application is not stopped by an error, and shows in the table applied.
func (a gooseApp) files() fstest.MapFS {
	files := fstest.MapFS{}
	for version := 1; version <= migrations; version++ {
		text := fmt.Sprintf(`-- +goose Up
insert into applied (step) values ('%[1]d.begin');
alter table items add column if not exists c%[1]d int;
select pg_sleep(0.7);
insert into applied (step) values ('%[1]d.end');
`, version)
		if a.noTransaction {
			text = "-- +goose NO TRANSACTION\n" + text
		}
		files[fmt.Sprintf("%d_column.sql", version)] = &fstest.MapFile{Data: []byte(text)}
	}
	return files
}

func (a gooseApp) main() {
	var options []goose.ProviderOption
	if !a.noLock {
		locker := must(lock.NewPostgresSessionLocker(lock.WithLockTimeout(1, 300))) // tries each second
		options = append(options, goose.WithSessionLocker(locker))
	}
	provider := must(goose.NewProvider(goose.DialectPostgres, must(sql.Open("postgres", url)), a.files(), options...))
	log.Printf("applied %d migrations", len(must(provider.Up(context.Background()))))
	log.Fatal(http.ListenAndServe(":8080", http.HandlerFunc(func(http.ResponseWriter, *http.Request) {})))
}

func (a gooseApp) world(w *sim.World) scenarios.Setup {
	const instances = 3
	for i := range instances {
		w.Machine(fmt.Sprint("app", i+1), a.main)
	}
	db := postgres.Add(w, url, postgres.Options{
		Schema: "create table items (id int); create table applied (n serial, step text)", Settings: settings,
	})
	db.Never(appliedTwice, "select step from applied group by 1 having count(*) > 1 order by 1")
	var steps, columns, versions []string
	for version := 1; version <= migrations; version++ {
		steps = append(steps, fmt.Sprint(version, ".begin"), fmt.Sprint(version, ".end"))
		columns = append(columns, fmt.Sprint("c", version))
		versions = append(versions, fmt.Sprint(version))
	}
	compare := func(want []string, sql string) {
		if got := slices.Concat(query(db, sql)...); !slices.Equal(got, want) {
			w.Violate("goose", "schema", "Up has succeeded, but %q returns %s, not %s",
				sql, strings.Join(got, " "), strings.Join(want, " "))
		}
	}
	migrated := func() {
		compare(steps, "select step from applied order by n")
		compare(columns, "select attname from pg_attribute where attrelid = 'items'::regclass and attnum > 1 order by 1")
		compare(versions, "select version_id from goose_db_version where version_id > 0 order by id")
	}
	return scenarios.Setup{
		Core:  instances,       // an instance that stays cut off may keep the lock
		Bound: 3 * time.Minute, // pg_sleep follows the wall clock, which may be set back by a minute
		Workload: scenarios.Workload{Clients: instances, Client: func(c *scenarios.Client) {
			op := c.Invoke(fmt.Sprint("wait for app", c.Number))
			for !post(c, fmt.Sprintf("http://app%d:8080/", c.Number)) {
				c.Sleep(250 * time.Millisecond)
			}
			op.OK("it serves")
			migrated()
			c.AwaitHeal()
		}},
		Check: func() (checkers.Verdict, []checkers.Violation) {
			migrated()
			// A sequence is not rolled back.
			w.Sometimes("a migration is interrupted", query(db, "select max(n) > count(*) from applied")[0][0] == "t")
			return checkers.Holds, nil
		},
	}
}
