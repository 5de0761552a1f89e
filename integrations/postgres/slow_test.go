//go:build slow

package postgres

import (
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
)

func TestEndlessStatementIsUnknown(t *testing.T) {
	_, result, err := onMachine(func(s *script) { s.do(connect(), "do $$ begin loop end loop; end $$") }).
		once(t, scenarios.Config{})
	if err != nil || result.Verdict != checkers.Unknown {
		t.Fatalf("got %v and %+v, want unknown", err, result)
	}
	checkOrder(t, result.Reason, "has not ended within", "client (session 1) was: do $$ begin loop")
	onMachine(func(s *script) { s.do(connect(), "select 1") }).want(t, "[1]")
}
