package bank

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
)

// Books has the balance of a bank and the transfers that it has processed.
type Books struct {
	Amount  int64            `json:"amount"`
	Debited map[string]int64 `json:"debited"` // outgoing transfers by ID
	Refused map[string]int64 `json:"refused"` // refused transfers by ID
	Credits []Entry          `json:"credits"` // incoming transfers, in order
}

// An Entry is an incoming transfer.
type Entry struct {
	ID     string `json:"id"`
	Amount int64  `json:"amount"`
}

// A change of the books is a text such as "debit 1.2 10", with the ID of a
// transfer and its amount. The text of a credit is also the body of the message
// between banks.
const (
	debit  = "debit"
	refuse = "refuse"
	credit = "credit"
)

// newBooks returns books with this balance.
func newBooks(amount int64) Books {
	return Books{Amount: amount, Debited: make(map[string]int64), Refused: make(map[string]int64)}
}

func changeText(kind, id string, amount int64) string {
	return fmt.Sprintf("%s %s %d", kind, id, amount)
}

func parseChange(text string) (kind string, e Entry, err error) {
	fields := strings.Fields(text)
	if len(fields) != 3 || fields[0] != debit && fields[0] != refuse && fields[0] != credit {
		return "", Entry{}, fmt.Errorf("%q: want debit, refuse or credit, an ID and an amount", text)
	}
	e = Entry{ID: fields[1]}
	e.Amount, err = strconv.ParseInt(fields[2], 10, 64)
	return fields[0], e, err
}

// Apply implements [outbox.State].
func (b *Books) Apply(change string) error {
	kind, e, err := parseChange(change)
	switch {
	case err != nil:
		return err
	case kind == credit:
		b.Amount += e.Amount
		b.Credits = append(b.Credits, e)
	case kind == refuse:
		b.Refused[e.ID] = e.Amount
	default:
		b.Amount -= e.Amount
		b.Debited[e.ID] = e.Amount
	}
	return nil
}

// Snapshot implements [outbox.State].
func (b *Books) Snapshot() string {
	text, err := json.Marshal(b)
	if err != nil {
		panic(err) // impossible: only maps, numbers and strings
	}
	return string(text)
}

// Restore implements [outbox.State].
func (b *Books) Restore(snapshot string) error {
	*b = newBooks(0)
	return json.Unmarshal([]byte(snapshot), b)
}
