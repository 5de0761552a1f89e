package historycheck

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/checkers/isolation"
	"seedbed.example/checkers/workload"
	"seedbed.example/internal/core/checklog"
	"seedbed.example/internal/histories/historyfile"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// Settings are the flags of the check command.
type Settings struct {
	Model            string // one of [Names]
	Level            isolation.Level
	Initial          []string // each VALUE or KEY=VALUE
	Linearizable     bool
	Total            *int64
	NegativeBalances bool
	Accounts         []string // each has names, separated by commas
}

// A Name is something that a history can be checked as.
type Name struct {
	ID, Summary string
	property    workload.Property // nil for a sequential model
	model       string            // the sequential model, if ID is another name for it
}

// Names returns the sequential models, the properties of package workload, and the names that elle-cli and
// Maelstrom have for them.
func Names() (all []Name) {
	for _, m := range models.All() {
		all = append(all, Name{ID: m.ID, Summary: m.Summary})
	}
	described := checklog.Checkers()
	for _, p := range []workload.Property{
		workload.Counter{}, workload.Set{}, workload.SetFull{}, workload.Queue{}, workload.TotalQueue{},
		workload.Bank{}, workload.UniqueIDs{}, workload.LongFork{}, workload.Kafka{}, workload.Comments{},
		workload.Sequential{},
	} {
		at := slices.IndexFunc(described, func(c checklog.Checker) bool { return c.ID == p.Checker() })
		all = append(all, Name{ID: p.Checker(), Summary: described[at].Summary, property: p})
	}
	const counterSummary = "each final read is the sum of the acknowledged adds and some of unknown outcome, as in Maelstrom"
	counter := workload.Counter{Eventual: true}
	set := workload.SetFull{Duplicates: true, Eventual: true}
	return append(all,
		Name{"list-append", "Elle's name for transactions on lists", nil, "transactions"},
		Name{"rw-register", "Elle's name for transactions on registers", nil, "transactions"},
		Name{"g-counter", counterSummary, counter, ""},
		Name{"pn-counter", counterSummary, counter, ""},
		Name{"g-set", "set-full for Maelstrom's g-set, in which a read may have an element twice", set, ""},
		Name{"broadcast", "set-full for Maelstrom's broadcast, in which a read may have a message twice", set, ""},
	)
}

// inJepsen has the properties that Jepsen means by the names of some sequential models.
var inJepsen = map[string]string{"counter": "counter-bounds", "queue": "unordered-queue", "bank": "bank-total"}

// A Question is what a history is checked for.
type Question struct {
	Name     string            // of the model or the property
	Model    models.Model      // if Property is nil
	Property workload.Property // nil for linearizability and isolation
	Summary  string            // of the property

	level    isolation.Level
	initial  initialValues
	balances bool // whether the reads of a bank need the spelling of its sequential model
}

// Ask returns the question that the settings pose about a recording. It is an error if a setting does not apply.
func Ask(r *historyfile.Recording, s Settings) (*Question, error) {
	id := s.Model
	if r.Format != historyfile.JSONLines && !s.Linearizable && !onlyPlainReads(r.History) {
		id = cmp.Or(inJepsen[id], id)
	}
	if s.Linearizable && id == r.Model && (id == "g-counter" || id == "pn-counter") {
		id = "counter" // the flag says more than the final reads that have suggested the model
	}
	names := Names()
	at := slices.IndexFunc(names, func(n Name) bool { return n.ID == id })
	if at < 0 {
		return nil, fmt.Errorf("there is no model %q", id)
	}
	q := &Question{Name: cmp.Or(names[at].model, id), Property: names[at].property, level: s.Level}
	if q.Property != nil {
		q.Summary = names[at].Summary
	} else {
		q.Model, _ = models.Find(q.Name)
		if q.Name != "transactions" { // the check of isolation begins with this, and it takes long
			if err := q.Model.Accepts(r.History); err != nil {
				return nil, err
			}
		}
		q.balances = q.Name == "bank" && r.Format != historyfile.JSONLines && s.Linearizable
	}
	if err := q.apply(s); err != nil {
		return nil, err
	}
	deposit := func(op history.Operation) bool { return inputOf(op).F == history.Deposit }
	if q.balances && len(s.Initial) == 0 && !slices.ContainsFunc(r.History.Operations(), deposit) {
		return nil, errors.New("--linearizable needs the first balances of a bank: want --initial ACCOUNT=AMOUNT")
	}
	var err error
	q.initial, err = parseInitial(s.Initial, q, r)
	return q, err
}

// onlyPlainReads reports whether a history has nothing but reads of single values. Such a file is one of
// registers, for which the names of the sequential models keep their meaning.
func onlyPlainReads(h *history.History) bool {
	return !slices.ContainsFunc(h.Operations(), func(op history.Operation) bool {
		out, _ := op.Output.(history.Output)
		return inputOf(op).F != history.Read || strings.Contains(out.Value, "=")
	})
}

func inputOf(op history.Operation) history.Input {
	in, _ := op.Input.(history.Input)
	return in
}

// apply gives the property its settings.
func (q *Question) apply(s Settings) error {
	switch p := q.Property.(type) {
	case workload.Bank:
		if s.Total != nil && len(s.Initial) > 0 {
			return errors.New("--total-amount and --initial both give the total: want only one of them")
		}
		accounts, err := accountsIn(s.Accounts)
		if err != nil {
			return err
		}
		q.Property = workload.Bank{Total: s.Total, NegativeBalances: s.NegativeBalances, Accounts: accounts}
		if s.NegativeBalances {
			q.Summary = strings.TrimSuffix(q.Summary, ", and none is negative")
		}
		s.Total, s.NegativeBalances, s.Accounts = nil, false, nil
	case workload.SetFull:
		p.Linearizable, s.Linearizable = s.Linearizable, false
		if q.Property = p; p.Linearizable {
			q.Summary += "; no element may be stale"
		}
	}
	switch {
	case s.Total != nil || s.NegativeBalances || len(s.Accounts) > 0:
		return fmt.Errorf("--total-amount, --allow-negative-balances and --accounts are for the model bank-total, "+
			"not for %s", q.Name)
	case s.Linearizable && (q.Property != nil || q.Name == "transactions" && s.Level != isolation.StrictSerializable):
		return fmt.Errorf("--linearizable is for the models counter, queue, bank and set-full, not for %s", q.Name)
	case q.Name == "transactions" || s.Level == isolation.StrictSerializable: // which is linearizability
		return nil
	case q.Property != nil:
		return fmt.Errorf("--level %s is for transactions: the model %s has no levels", levelFlag(s.Level), q.Name)
	default:
		return fmt.Errorf("--level %s is for transactions: the model %s is checked for linearizability",
			levelFlag(s.Level), q.Name)
	}
}

func levelFlag(l isolation.Level) string { return strings.ReplaceAll(l.String(), " ", "-") }

// Checker returns the name of the checker that answers the question.
func (q *Question) Checker() string {
	switch {
	case q.Property != nil:
		return q.Property.Checker()
	case q.Name == "transactions":
		return "isolation"
	default:
		return "linearizability"
	}
}

// Prepared returns a history as the model or the property gets it: after the initial values.
func (q *Question) Prepared(h *history.History) *history.History {
	if len(q.initial.operations) == 0 && !q.balances {
		return h
	}
	h = h.After(q.initial.operations...)
	if q.balances {
		operations := h.Operations() // of the copy
		for i, op := range operations {
			if out, ok := op.Output.(history.Output); ok && inputOf(op).F == history.Read {
				operations[i].Output = sortedBalances(out)
			}
		}
	}
	return h
}

// sortedBalances returns the answer to a read of a bank as [models.Balances] has it, unless no bank can give it.
func sortedBalances(out history.Output) history.Output {
	accounts, err := history.ParseAccounts(out.Value)
	balances := make(map[string]int64)
	for _, a := range accounts {
		if balances[a.Name], err = strconv.ParseInt(a.Balance, 10, 64); err != nil {
			break
		}
	}
	if err != nil {
		return out
	}
	return models.Balances(balances)
}
