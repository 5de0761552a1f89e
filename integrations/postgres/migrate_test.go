package postgres

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/postgres"
)

func migrating(mode, url string) sim.Command {
	return sim.Command{Package: "./testdata/migrating", Args: []string{mode}, Env: []string{"DATABASE_URL=" + url}}
}

func TestProgramMigratesOnceForAllRuns(t *testing.T) {
	benign := scenarios.Config{Choices: choice.Mode{Benign: true}} // which must not draw the migration's random numbers
	for _, mode := range []string{"serves", "exits"} {
		var seen string
		attempts := 0
		s := scenarios.New(t.Name(), func(w *sim.World) scenarios.Setup {
			attempts++
			service := migrating(mode, scriptURL)
			w.Program("service", service)
			db := postgres.Add(w, scriptURL, postgres.Options{MigrateWith: service, Schema: "insert into notes values ('first')"})
			w.Go("client", func(p *sim.Process) {
				p.Sleep(2 * time.Second)
				seen = fmt.Sprint(db.Query(`select n, at::date, (select text from notes), (select count(*) from members)
					from versions order by n`))
			})
			return scenarios.Setup{Faults: "calm"}
		})
		first := must(s.Run(t.Context(), benign))
		attempts = 0
		second := must(s.Run(t.Context(), benign))
		if second.Verdict != checkers.Holds || second.Hash != first.Hash || attempts != 1 {
			t.Errorf("%s: %s %v after %d attempts, with the hashes %v and %v", mode, second.Verdict, second.Violations,
				attempts, first.Hash, second.Hash)
		}
		checkOrder(t, seen, "[[1 2019-12-31 first 4] [2 2019-12-31 first 4]] <nil>")
	}
}

func TestProgramThatDoesNotMigrate(t *testing.T) {
	for _, c := range []struct {
		program sim.Command
		want    []string
	}{
		{migrating("fails", scriptURL), []string{"MigrateWith: the program has failed: exit status 1", "no connection to redis",
			"arguments with which it only migrates"}},
		{migrating("panics", scriptURL), []string{"the program has failed: ", "panicked: no way"}},
		{migrating("polls", scriptURL), []string{"after 10m0s the program still is in a request", "select pg_sleep(100)"}},
		{migrating("sleeps", scriptURL), []string{"has not connected to db:6543", "no database is configured"}},
		{migrating("serves", "postgres://app:wrong@db:6543/shop"), []string{`the password of the user "app" was wrong`}},
		{sim.Command{Package: "./nowhere"}, []string{"MigrateWith: building a program", "nowhere"}},
		{sim.Command{Args: []string{"migrate"}}, []string{"MigrateWith has no Package"}},
	} {
		checkOrder(t, fmt.Sprint(add(t, scriptURL, postgres.Options{MigrateWith: c.program})), c.want...)
	}
}
