package saga

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/sim/choice"
)

// runCommands sends a ledger random commands of three sagas, and returns a
// description of what is wrong, or "".
func runCommands(t *testing.T, seed choice.Source, rules *Rules) string {
	draw := choice.NewStream(seed, "test", "ledger")
	const total = 20
	l := newLedger(map[string]int64{"a": total, "b": 0})
	executed := make(map[string]int)
	over := make(map[string]bool)
	for range 30 {
		saga := []string{"s", "t", "u"}[draw.N(3)]
		command := Command{Action: []Action{Do, Undo, Confirm}[draw.N(3)], Saga: saga}
		if command.Action == Do {
			command.From, command.To, command.Amount = "a", "b", 8
			if saga == "t" {
				command.From, command.To = "b", "a"
			}
		}
		if l.stage(saga) == confirmed && command.Action == Undo || l.stage(saga) != held && command.Action == Confirm {
			continue // orchestrators never do this
		}
		change, ok := l.decide(command, rules)
		if change != "" {
			if err := l.Apply(change + " " + command.String()); err != nil {
				t.Fatal(err)
			}
		}
		isExecuted := l.stage(saga) == held || l.stage(saga) == confirmed
		switch {
		case l.Accounts["a"]+l.Accounts["b"]+l.Held() != total:
			return "the total has changed"
		case l.overdrawn() != "":
			return l.overdrawn() + " is overdrawn"
		case ok != (isExecuted == (command.Action != Undo)):
			return "the reply does not match the ledger"
		case isExecuted && over[saga]:
			return "a step is executed after its compensation"
		}
		over[saga] = over[saga] || command.Action == Undo
		if executed[saga] = 0; isExecuted {
			executed[saga] = 1
		}
	}
	for _, e := range l.Journal {
		if executed[e.Saga]--; e.Compensated {
			executed[e.Saga] += 2
		}
	}
	for saga, more := range executed {
		if more != 0 {
			return "the journal of " + saga + " is wrong"
		}
	}
	var restored Ledger
	if err := restored.Restore(l.Snapshot()); err != nil {
		t.Fatal(err)
	}
	return cmp.Diff(l, &restored)
}

func TestLedgerStaysConsistent(t *testing.T) {
	for seed := range choice.Seed(500) {
		if wrong := runCommands(t, seed, Correct()); wrong != "" {
			t.Fatalf("seed %d: %s", seed, wrong)
		}
	}
}

func TestLedgerIsInconsistentWithMistakes(t *testing.T) {
	for id, want := range map[string]string{
		"saga.compNotIdempotent": "the total has changed",
		"saga.compOvertakes":     "a step is executed after its compensation",
		"saga.dirtyRead":         "b is overdrawn",
	} {
		rules := Correct()
		if !Mistakes().Plant(id, rules) {
			t.Fatal("no mistake", id)
		}
		seen := make(map[string]bool)
		for seed := range choice.Seed(500) {
			seen[runCommands(t, seed, rules)] = true
		}
		if !seen[want] {
			t.Errorf("%s: found %v, want %s", id, seen, want)
		}
	}
}
