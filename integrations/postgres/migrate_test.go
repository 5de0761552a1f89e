package postgres

import (
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/postgres"
	"seedbed.example/sim/redis"
)

func migrating(mode, url string, needs ...string) sim.Command {
	return sim.Command{Package: "./testdata/migrating", Args: append([]string{mode}, needs...), Env: []string{"DATABASE_URL=" + url}}
}

func TestProgramMigratesOnceForAllRuns(t *testing.T) {
	benign := runner.Config{Choices: choice.Mode{Benign: true}} // which must not draw the migration's random numbers
	for _, mode := range []string{"serves", "exits"} {
		var seen string
		attempts := 0
		s := newScenario(t.Name(), func(w *sim.World) scenarios.Setup {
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

func TestProgramNeedsOtherServers(t *testing.T) {
	const otherURL = "postgres://app@archive/archive"
	all := []sim.Command{
		migrating("exits", scriptURL, "cache:6379", "https://flags.example", "broker:9092"),
		migrating("waits", scriptURL, "broker:9092"),
		migrating("insists", scriptURL, "broker:9092"),
		migrating("serves", scriptURL, otherURL),
	}
	for _, program := range all[:slow.Or(1, len(all))] {
		var seen string
		s := newScenario(t.Name(), func(w *sim.World) scenarios.Setup {
			redis.Add(w, "cache")
			db := postgres.Add(w, scriptURL, postgres.Options{MigrateWith: program})
			db.Never("a note", "select from notes")
			if slices.Contains(program.Args, otherURL) { // each of the two migrations needs the other database
				postgres.Add(w, otherURL, postgres.Options{MigrateWith: migrating("exits", otherURL, scriptURL)})
			}
			requests := 0
			web.API(w, "flags.example", http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests++ }))
			w.Machine("broker", func() {
				time.Sleep(12 * time.Second)
				panic(http.ListenAndServe(":9092", nil))
			})
			w.Program("service", migrating("serves", scriptURL)) // which must not add its two members in the migration
			w.Go("client", func(p *sim.Process) {
				p.Sleep(2 * time.Second)
				seen = fmt.Sprint(must(db.Query("select max(at)::date, (select count(*) from members) from versions")), requests)
			})
			return scenarios.Setup{Faults: "calm"}
		})
		var hashes [2]sim.Hash
		for i := range hashes {
			result := must(s.Run(t.Context(), runner.Config{}))
			hashes[i] = result.Hash
			if result.Verdict != checkers.Holds || seen != "[[2019-12-31 4]] 0" || result.Hash != hashes[0] {
				t.Errorf("%v: %s %v, with %s and the hashes %v", program.Args, result.Verdict, result.Violations, seen, hashes)
			}
		}
	}
}

func TestProgramNeedsAServerThatIsMissing(t *testing.T) {
	_, err := newScenario(t.Name(), func(w *sim.World) scenarios.Setup {
		postgres.Add(w, scriptURL, postgres.Options{MigrateWith: migrating("exits", scriptURL, "cache:6379")})
		return scenarios.Setup{}
	}).Run(t.Context(), runner.Config{})
	checkOrder(t, fmt.Sprint(err), "the program has failed", "The world has no server called cache")
}
