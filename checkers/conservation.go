package checkers

import (
	"fmt"
	"math/big"
	"strings"
)

// A Reading has the amounts of all parts of a total at one moment: the accounts
// of a bank, or the free, reserved and sold items of a stock.
type Reading struct {
	When  string // the time and the reader: "at 3s, by client 2"
	Parts []Part // all places that hold some of the total
}

// A Part is one of the places that can hold an amount.
type Part struct {
	Name   string // for messages: "alice"
	Amount int64  // what it holds
}

// Conserved checks that the parts of each reading add up to the initial total.
// Nothing may be added from outside or taken away. All parts must have been
// read at the same moment, or while nothing was being moved.
//
// The kind is "created" if the sum is greater than the total, and "destroyed"
// if it is less. Of consecutive readings with the same wrong sum, only the
// first is reported.
func Conserved(total int64, readings []Reading) []Violation {
	var found []Violation
	want := big.NewInt(total)
	before := want
	for _, r := range readings {
		sum := r.sum()
		if sum.Cmp(want) != 0 && sum.Cmp(before) != 0 {
			found = append(found, r.violation(want, sum))
		}
		before = sum
	}
	return found
}

// sum returns the sum of the parts, which may need more than 64 bits.
func (r *Reading) sum() *big.Int {
	sum := new(big.Int)
	for _, part := range r.Parts {
		sum.Add(sum, big.NewInt(part.Amount))
	}
	return sum
}

func (r *Reading) violation(total, sum *big.Int) Violation {
	kind := "created"
	if sum.Cmp(total) < 0 {
		kind = "destroyed"
	}
	var parts []string
	for _, part := range r.Parts {
		parts = append(parts, fmt.Sprintf("%s %d", part.Name, part.Amount))
	}
	if parts == nil {
		parts = []string{"no parts"}
	}
	return Violation{Checker: "conservation", Kind: kind, Message: fmt.Sprintf(
		"%s: %s: the sum is %v, want %v", r.When, strings.Join(parts, ", "), sum, total)}
}
