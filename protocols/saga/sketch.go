package saga

import (
	"cmp"
	"fmt"

	"seedbed.example/internal/base/sketch"
)

// sketched is how many of the latest sagas the picture of the cluster shows on each server.
const sketched = 2

// sketch shows the steps of the latest sagas, as far as the orchestrator knows.
func (o *orchestrator) sketch(s *sketch.Sketch) {
	all := o.sagas.all
	end := len(all)
	for i := o.sagas.ended; i < len(all); i++ { // those after the current one have not begun
		if !all[i].Ended() {
			end = i + 1
			break
		}
	}
	if end == 0 {
		s.Text("knows no order")
		return
	}
	for i := end - 1; i >= max(0, end-sketched); i-- {
		saga := all[i]
		var cells []sketch.Cell
		for step, service := range Services() {
			cells = append(cells, stepCell(fmt.Sprint("T", step+1), service, saga.stage(step)))
		}
		s.Row(saga.ID, cells...)
		if i == end-1 {
			s.Text("order %s %s", saga.ID, saga.Status())
		}
	}
	addLegend(s)
}

// stage returns what the orchestrator takes the stage of a step to be. A requested step may have been executed.
func (s *Saga) stage(step int) Stage {
	switch {
	case s.Phase == Completed, s.Phase == Confirming && step < s.Step:
		return confirmed
	case s.Phase == Aborted, s.Phase == Undoing && step > s.Step:
		return undone
	case s.Phase == Placed, s.Phase == Doing && step > s.Step:
		return none
	default:
		return held
	}
}

// sketch shows the service's step of the latest sagas that have changed its accounts, and the accounts.
func (s *Participant) sketch(k *sketch.Sketch) {
	shown := map[string]bool{}
	for i := len(s.Ledger.Journal) - 1; i >= 0 && len(shown) < sketched; i-- {
		if id := s.Ledger.Journal[i].Saga; !shown[id] {
			shown[id] = true
			stage := s.Ledger.stage(id)
			text := map[Stage]string{held: "done", confirmed: "confirmed", undone: "compensated", refused: "refused"}
			k.Row(id, stepCell(cmp.Or(text[stage], "forgotten"), s.name, stage))
		}
	}
	if len(shown) == 0 {
		k.Row("", stepCell("no step done", s.name, none))
	}
	k.Text("%s", s.Status())
	addLegend(k)
}

func stepCell(text, service string, stage Stage) sketch.Cell {
	looks := map[Stage]sketch.Look{none: sketch.Empty, held: sketch.Open, undone: sketch.Struck, refused: sketch.Struck}
	return sketch.Cell{Text: text, Look: looks[stage], Color: 1, Title: service}
}

func addLegend(s *sketch.Sketch) {
	s.Legend(stepCell("T1", "", held), "step of an order, begun")
	s.Legend(stepCell("T1", "", confirmed), "confirmed")
	s.Legend(stepCell("T1", "", undone), "given up")
}
