package saga

import (
	"encoding/json"
	"fmt"
)

// Sagas is the state of an orchestrator: the sagas of all orders that it has
// accepted. It implements [outbox.State].
type Sagas struct {
	all   []*Saga          // in the order in which they were accepted
	byID  map[string]*Saga // the same by the ID of the order
	ended int              // how many of the first ones have ended, at least
}

func newSagas() *Sagas { return &Sagas{byID: make(map[string]*Saga)} }

// A Saga is an order with its progress. The command of the current phase and
// step has been sent.
type Saga struct {
	Order
	Phase Phase `json:"phase"`
	Step  int   `json:"step"` // index in [Services]
}

// A Phase is a phase of a saga, such as "doing" or "undoing". [Saga.Status] says what it means for the order.
type Phase string

// Phases of a saga. After doing follow confirming and completed if all steps
// succeed, and undoing and aborted otherwise.
const (
	placed     Phase = "placed" // not started
	doing      Phase = "doing"
	undoing    Phase = "undoing"
	confirming Phase = "confirming"
	completed  Phase = "completed"
	aborted    Phase = "aborted"
)

// action returns the action that services execute in a phase.
func (p Phase) action() Action {
	switch p {
	case doing:
		return Do
	case undoing:
		return Undo
	case confirming:
		return Confirm
	}
	return ""
}

// Ended reports whether the saga has ended.
func (s *Saga) Ended() bool { return s.Phase == completed || s.Phase == aborted }

// Status returns the status of the order.
func (s *Saga) Status() Status {
	switch s.Phase {
	case completed:
		return Shipped
	case aborted:
		return Rejected
	default:
		return Pending
	}
}

// service returns the service of the current step.
func (s *Saga) service() string { return Services()[s.Step] }

// command returns the current command.
func (s *Saga) command() Command {
	if s.Phase == doing {
		return s.Order.step(s.service())
	}
	return Command{Action: s.Phase.action(), Saga: s.ID}
}

// answers reports whether r is the reply to the current command.
func (s *Saga) answers(r Reply) bool {
	return r.Saga == s.ID && r.Service == s.service() && r.Action == s.Phase.action()
}

// All returns all sagas in the order in which they were accepted.
func (s *Sagas) All() []*Saga { return s.all }

// find returns the saga of an order, or nil.
func (s *Sagas) find(id string) *Saga { return s.byID[id] }

// Left returns how many sagas are left: the first that has not ended, and all after it.
func (s *Sagas) Left() int {
	s.unfinished()
	return len(s.all) - s.ended
}

// unfinished returns the first saga that has not ended, or nil.
func (s *Sagas) unfinished() *Saga {
	for ; s.ended < len(s.all); s.ended++ {
		if saga := s.all[s.ended]; !saga.Ended() {
			return saga
		}
	}
	return nil
}

// encode returns the change that stores a saga, or a snapshot.
func encode(state any) string {
	text, _ := json.Marshal(state) // it has only strings and numbers
	return string(text)
}

// Apply implements [outbox.State].
func (s *Sagas) Apply(change string) error {
	var saga Saga
	if err := json.Unmarshal([]byte(change), &saga); err != nil {
		return fmt.Errorf("%q: %w", change, err)
	}
	if old := s.find(saga.ID); old != nil {
		*old = saga
	} else {
		s.add(&saga)
	}
	return nil
}

func (s *Sagas) add(saga *Saga) {
	s.all = append(s.all, saga)
	s.byID[saga.ID] = saga
}

// Snapshot implements [outbox.State].
func (s *Sagas) Snapshot() string { return encode(s.all) }

// Restore implements [outbox.State].
func (s *Sagas) Restore(snapshot string) error {
	var all []*Saga
	if err := json.Unmarshal([]byte(snapshot), &all); err != nil {
		return err
	}
	*s = *newSagas()
	for _, saga := range all {
		s.add(saga)
	}
	return nil
}
