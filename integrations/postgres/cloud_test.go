package postgres

import (
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/postgres"
)

// scriptOnServer returns what a script sees on a server, which faults of a cloud don't spare as they do a client.
func scriptOnServer(t *testing.T, plan faults.Plan, f func(s *script)) string {
	t.Helper()
	var s *script
	scenario := newScenario(t.Name(), func(w *sim.World) scenarios.Setup {
		s = &script{w: w, db: postgres.Add(w, scriptURL, shop)}
		w.Machine("api", func() { f(s) })
		w.Go("observer", func(p *sim.Process) { p.Sleep(3 * time.Hour) })
		return scenarios.Setup{Bound: 4 * time.Hour}
	})
	result := must(scenario.Run(t.Context(), runner.Config{Plan: plan}))
	if len(result.Violations) > 0 {
		t.Fatal(result.Violations)
	}
	return strings.Join(s.lines, "\n")
}

// The server notices only by keep-alive, whose first probe Linux sends after two hours.
func TestDeadSessionKeepsItsLocks(t *testing.T) {
	plan := faults.Plan{{At: time.Second, Fault: faults.Blackhole{Node: 1, When: "receives", Times: 1}}}
	got := scriptOnServer(t, plan, func(s *script) {
		c := connect()
		s.do(c, "begin; update t set v = v + 1")
		time.Sleep(2 * time.Second)
		s.do(c, "commit")
		s.do(connect(), "select v from t where k = 1 for update")
	})
	checkOrder(t, got, "after 15m", "[0] after 1h55m")
}

func TestDatabaseComesBackWithANewAddress(t *testing.T) {
	plan := faults.Plan{
		{Fault: faults.NewAddress{Node: 1}},
		{Fault: faults.NXDomain{Node: 1}},
		{At: time.Second, For: 2 * time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{1}}},
	}
	got := scriptOnServer(t, plan, func(s *script) {
		old := connect()
		time.Sleep(2 * time.Second)
		_, err := pgx.Connect(ctx, scriptURL)
		s.say(err)
		time.Sleep(2 * time.Second)
		s.do(connect(), "select 1")
		s.do(old, "select 2")
	})
	checkOrder(t, got, "no such host", "[1]", "after 15m")
}
