package saga

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// A Ledger is the state of a participant: its accounts, and what each saga has
// done with them. An account can be money, goods, or a courier's time. It
// implements [outbox.State].
type Ledger struct {
	Accounts map[string]int64  `json:"places"`
	Sagas    map[string]*Entry `json:"sagas"`
	Journal  []Effect          `json:"journal"` // in order
}

// An Entry is the step of a saga at this participant.
type Entry struct {
	Stage  Stage  `json:"stage"`
	From   string `json:"from,omitempty"`
	To     string `json:"to,omitempty"`
	Amount int64  `json:"amount,omitempty"`
	Dirty  bool   `json:"dirty,omitempty"` // the amount was moved without a semantic lock
}

// A Stage is the state of a step: "held", "confirmed", "undone", "refused", or "" before it is requested.
type Stage string

// Stages of a step.
const (
	none      Stage = ""          // not requested yet
	held      Stage = "held"      // executed; may be compensated
	confirmed Stage = "confirmed" // executed; will not be compensated
	undone    Stage = "undone"    // compensated, before or after it was executed
	refused   Stage = "refused"   // not executed: the account had too little
)

// An Effect records that a step was executed or compensated.
type Effect struct {
	Saga        string `json:"saga"`
	Compensated bool   `json:"compensated,omitempty"`
}

// newLedger returns a ledger with these accounts.
func newLedger(accounts map[string]int64) *Ledger {
	return &Ledger{Accounts: maps.Clone(accounts), Sagas: make(map[string]*Entry)}
}

// Changes of a ledger. A change is one of these words followed by the command.
const (
	hold      = "hold"    // takes the amount from its account
	move      = "move"    // the same, and credits the other account at once
	settle    = "settle"  // credits the held amount to the other account
	release   = "release" // returns the amount
	tombstone = "bury"    // the step must not be executed any more
	refuse    = "refuse"
)

// decide returns the change that a command causes, or "", and reports whether
// the command succeeds.
func (l *Ledger) decide(c Command, rules *Rules) (change string, ok bool) {
	stage := l.stage(c.Saga)
	switch c.Action {
	case Do:
		return l.decideDo(c, stage, rules)
	case Confirm:
		if stage == held {
			change = settle
		}
		return change, stage == held || stage == confirmed
	default:
		switch {
		case stage == held, stage == undone && !rules.CompensateOnce:
			change = release
		case stage == none && rules.LeaveTombstone:
			change = tombstone
		}
		return change, stage != confirmed
	}
}

func (l *Ledger) decideDo(c Command, stage Stage, rules *Rules) (change string, ok bool) {
	switch {
	case stage != none:
		return "", stage == held || stage == confirmed
	case l.Accounts[c.From] < c.Amount:
		return refuse, false
	case rules.SemanticLock:
		return hold, true
	default:
		return move, true
	}
}

// stage returns the stage of a saga's step.
func (l *Ledger) stage(saga string) Stage {
	if e := l.Sagas[saga]; e != nil {
		return e.Stage
	}
	return none
}

// Apply implements [outbox.State].
func (l *Ledger) Apply(text string) error {
	change, line, _ := strings.Cut(text, " ")
	c, err := parseCommand(line)
	if err != nil {
		return err
	}
	e := l.Sagas[c.Saga]
	if e == nil {
		e = &Entry{From: c.From, To: c.To, Amount: c.Amount}
		l.Sagas[c.Saga] = e
	}
	switch change {
	case hold, move:
		e.Stage, e.Dirty = held, change == move
		l.Accounts[e.From] -= e.Amount
		if e.Dirty {
			l.Accounts[e.To] += e.Amount
		}
		l.Journal = append(l.Journal, Effect{Saga: c.Saga})
	case settle:
		e.Stage = confirmed
		if !e.Dirty {
			l.Accounts[e.To] += e.Amount
		}
	case release:
		e.Stage = undone
		l.Accounts[e.From] += e.Amount
		if e.Dirty {
			l.Accounts[e.To] -= e.Amount
		}
		l.Journal = append(l.Journal, Effect{c.Saga, true})
	case tombstone:
		e.Stage = undone
	case refuse:
		e.Stage = refused
	default:
		return fmt.Errorf("unknown change %q", text)
	}
	return nil
}

// Held returns the sum of all amounts that are held by semantic locks.
func (l *Ledger) Held() (sum int64) {
	for _, e := range l.Sagas {
		if e.Stage == held && !e.Dirty {
			sum += e.Amount
		}
	}
	return sum
}

// Executed returns the sagas whose step is executed and not compensated, sorted.
func (l *Ledger) Executed() (sagas []string) {
	for _, id := range slices.Sorted(maps.Keys(l.Sagas)) {
		if stage := l.stage(id); stage == held || stage == confirmed {
			sagas = append(sagas, id)
		}
	}
	return sagas
}

// overdrawn returns an account with a negative balance, or "".
func (l *Ledger) overdrawn() string {
	first, found := "", false
	//seedbed:allow the smallest name does not depend on the order
	for account, balance := range l.Accounts {
		if balance < 0 && (!found || account < first) {
			first, found = account, true
		}
	}
	return first
}

// Snapshot implements [outbox.State].
func (l *Ledger) Snapshot() string { return encode(l) }

// Restore implements [outbox.State].
func (l *Ledger) Restore(snapshot string) error {
	*l = Ledger{} // package json would add to its maps
	return json.Unmarshal([]byte(snapshot), l)
}
