package saga

import (
	"fmt"
	"maps"
	"slices"

	"seedbed.example/internal/plugin/record/sketch"
)

// sketch shows the order that the orchestrator executes, or else the last one, and its steps as far as it knows.
func (o *orchestrator) sketch(s *sketch.Sketch) {
	saga := o.sagas.current()
	if saga == nil {
		s.Role("knows no order")
		s.Field("order", sketch.None)
		s.Field("buys", "nothing")
		drawSteps(s, &Saga{Phase: placed})
		s.Field("waits for", "nobody")
		return
	}
	s.Role(saga.Phase.activity())
	s.Short("order", "%s, %s", saga.ID, saga.Status())
	s.Short("buys", "a %s for $%d", saga.Item, saga.Price)
	drawSteps(s, saga)
	if saga.Phase.action() == "" {
		s.Field("waits for", "nobody")
	} else {
		s.Field("waits for", "%s", saga.service())
	}
}

// current is like [Sagas.unfinished], but changes nothing, and returns the last saga if all have ended.
func (s *Sagas) current() *Saga {
	for _, saga := range s.all[s.ended:] {
		if !saga.Ended() {
			return saga
		}
	}
	if len(s.all) == 0 {
		return nil
	}
	return s.all[len(s.all)-1]
}

// activity returns what an orchestrator does in a phase.
func (p Phase) activity() string {
	switch p {
	case placed, doing:
		return "runs the steps"
	case undoing:
		return "compensates"
	case confirming:
		return "confirms"
	default:
		return "idle"
	}
}

func drawSteps(s *sketch.Sketch, saga *Saga) {
	var cells []sketch.Cell
	for step, service := range Services() {
		cells = append(cells, stepCell(service, saga.stage(step)))
	}
	s.Row("", cells...)
	s.Legend(stepCell("step", held), "requested or done")
	s.Legend(stepCell("step", confirmed), "confirmed")
	s.Legend(stepCell("step", undone), "given up")
}

func stepCell(text string, stage Stage) sketch.Cell {
	looks := map[Stage]sketch.Look{none: sketch.Empty, held: sketch.Open, undone: sketch.Struck}
	return sketch.Cell{Text: text, Look: looks[stage], Color: 1}
}

// stage returns what the orchestrator takes the stage of a step to be. A requested step may have been executed.
func (s *Saga) stage(step int) Stage {
	switch {
	case s.Phase == completed, s.Phase == confirming && step < s.Step:
		return confirmed
	case s.Phase == aborted, s.Phase == undoing && step > s.Step:
		return undone
	case s.Phase == placed, s.Phase == doing && step > s.Step:
		return none
	default:
		return held
	}
}

// sketch shows the service's step of the latest order, and its first accounts.
func (s *Participant) sketch(k *sketch.Sketch) {
	k.Role(fmt.Sprintf("step %d of an order", 1+slices.Index(Services(), s.name)))
	saga, journal := s.latest, s.Ledger.Journal
	if saga == "" && len(journal) > 0 { // it has restarted
		saga = journal[len(journal)-1].Saga
	}
	if saga == "" {
		k.Field("order", sketch.None)
	} else {
		k.Short("order "+saga, "%s", s.describeStep(saga))
	}

	const mostAccounts = sketch.MaxLines - 1
	accounts := slices.DeleteFunc(slices.Sorted(maps.Keys(s.Ledger.Accounts)), func(account string) bool {
		return account == Sold || account == Booked || account == "" // they appear only later in a run
	})
	for _, account := range accounts[:min(len(accounts), mostAccounts)] {
		balance := s.Ledger.Accounts[account]
		if s.name == payment {
			k.Short(customer(account), "%s", quantity(payment, account, balance))
		} else {
			k.Short(account+"s", "%d free", balance)
		}
	}
}

// describeStep says what has become of the service's step of a saga.
func (s *Participant) describeStep(saga string) string {
	const recent = 16 // effects, so that drawing takes no longer in a long run
	journal := s.Ledger.Journal
	compensations := 0
	for _, e := range journal[max(0, len(journal)-recent):] {
		if e.Saga == saga && e.Compensated {
			compensations++
		}
	}
	stage := s.Ledger.stage(saga)
	switch {
	case stage == none:
		return "not done"
	case stage == held && s.Ledger.Sagas[saga].Dirty:
		return "gave " + s.amountOf(saga)
	case stage == held:
		return "holds " + s.amountOf(saga)
	case stage != undone:
		return string(stage)
	case s.Ledger.Sagas[saga].From != "" && compensations > 1:
		return fmt.Sprintf("undone %d times", compensations)
	case s.Ledger.Sagas[saga].From != "":
		return "compensated"
	case compensations > 0:
		return "undone, never done"
	default:
		return "tombstone"
	}
}
