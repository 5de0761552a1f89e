package postgres

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/triage"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
)

func TestDumpHasWhatWasCommitted(t *testing.T) {
	scenario := newScenario(t.Name(), func(w *sim.World) scenarios.Setup {
		postgres.Add(w, scriptURL, shop)
		w.Go("client", func(p *sim.Process) {
			p.Run(func() {
				must(connect().Exec(ctx, "insert into log (k, text) values (1, 'committed')"))
				must(connect().Exec(ctx, "begin; insert into log (k, text) values (2, 'still open')"))
			})
		})
		return scenarios.Setup{Faults: "calm"}
	})
	result, dir := must(scenario.Run(t.Context(), runner.Config{})), t.TempDir()
	if err := triage.WriteDisks(t.Context(), scenario, result, dir); err != nil {
		t.Fatal(err)
	}
	dump := string(must(os.ReadFile(filepath.Join(dir, "db", "dump.sql"))))
	checkOrder(t, dump, "CREATE TABLE public.log", "1\t1\tcommitted\n")
	if strings.Contains(dump, "still open") {
		t.Errorf("the dump has a row that was never committed:\n%s", dump)
	}
	onMachine(func(s *script) { s.do(connect(), "select count(*) from log") }).want(t, "[0]") // the next run starts afresh
}
