package workload

import (
	"fmt"
	"math/big"
	"slices"

	"seedbed.example/sim/history"
)

// Bank is the property that a [history.Transfer] neither creates nor destroys money: the balances in each
// [history.Read], formatted by [history.Accounts], add up to the total, and none is negative. A
// [history.Deposit] adds to the total as an add does to a [Counter]. An account that a read leaves out has 0.
//
// The verdict is unknown if no read shows any of the money. Without a total, it is also unknown if all reads leave out
// an account of a successful transfer, since their sums may then lack the same amount.
//
// Kinds: "wrong total", "negative balance", "nil balance" and "unexpected account".
type Bank struct {
	// Total is the sum of the balances at the beginning. If it is nil, that is 0 in a history with
	// deposits, and otherwise the sum in the first read.
	Total *int64

	NegativeBalances bool     // whether they are allowed
	Accounts         []string // all that exist; if there are none, any may
}

// Checker implements [Property].
func (Bank) Checker() string { return "bank-total" }

func (Bank) functions() []history.Function {
	return []history.Function{history.Transfer, history.Deposit, history.Read}
}

func (p Bank) check(c *check, operations []*operation) {
	has := func(f history.Function) bool {
		return slices.ContainsFunc(operations, func(op *operation) bool { return input(op).F == f })
	}
	var total *big.Int
	if p.Total != nil {
		total = big.NewInt(*p.Total)
	} else if has(history.Deposit) {
		total = new(big.Int)
	}
	exists := make(map[string]bool)
	for _, name := range p.Accounts {
		exists[name] = true
	}
	var first *operation // the read that gave the total
	var sum big.Int
	seen := sightings{accounts: make(map[string]bool)}
	reads := 0
	eachRead(c, operations, history.Deposit, func(read *operation, b *bounds) {
		reads++
		if !p.addUp(c, read, exists, &sum, &seen) {
			return
		}
		if total == nil {
			first, total = read, new(big.Int).Set(&sum)
		}
		b.low.Add(&b.low, total)
		b.high.Add(&b.high, total)
		if !b.has(&sum) && c.found("wrong total") {
			want := fmt.Sprintf("want %v", b)
			if first != nil {
				want = fmt.Sprintf("but those of the first read to %v", b)
			}
			c.show("wrong total", fmt.Sprintf("the balances that client %d read add up to %v, %s", read.Client,
				&sum, want), read, first, b.latest)
		}
	})
	c.count("reads checked", reads)
	c.tested = c.tested || reads > 0
	if reads == 0 {
		c.leaveOpen("the balances were never read")
	} else if reads == 1 && first != nil && has(history.Transfer) {
		c.leaveOpen("the balances were read only once, and no total is given to compare them with")
	}
	seen.checkCoverage(c, operations, first == nil)
}

// sightings are what all reads of a bank together have shown.
type sightings struct {
	accounts map[string]bool
	money    bool // a balance other than 0
}

// checkCoverage leaves the verdict open if the reads may agree only because they miss the money.
func (s *sightings) checkCoverage(c *check, operations []*operation, totalKnown bool) {
	if !s.money && !totalKnown {
		c.leaveOpen("no read has an account with any money, and no total is given to compare them with")
	}
	for _, op := range each(c, operations) {
		in := input(op)
		if !answered(op, history.Transfer) || !output(op).Applied || in.Amount == 0 {
			continue
		}
		if !s.money {
			c.leaveOpen("a transfer has succeeded, but no read has an account with any money")
		}
		for _, name := range []string{in.From, in.To} {
			if !s.accounts[name] && !totalKnown {
				c.leaveOpen("no read has the account %q of a successful transfer, and no total is given to compare them with", name)
			}
		}
	}
}

// addUp checks the accounts of a read. It reports whether all have a balance, and then sets their sum.
func (p Bank) addUp(c *check, read *operation, exists map[string]bool, sum *big.Int, seen *sightings) (complete bool) {
	accounts, err := history.ParseAccounts(output(read).Value)
	if err != nil {
		c.refuse(read, err)
	}
	var kinds []string // a read counts once for each
	wrong := func(kind string, a history.Account) {
		if !slices.Contains(kinds, kind) {
			if kinds = append(kinds, kind); c.found(kind) {
				c.show(kind, fmt.Sprintf("client %d read %s in the account %q", read.Client, a.Balance, a.Name), read)
			}
		}
	}
	sum.SetInt64(0)
	var balance big.Int
	for _, a := range each(c, accounts) {
		if len(exists) > 0 && !exists[a.Name] {
			wrong("unexpected account", a)
		}
		if a.Balance == "nil" {
			wrong("nil balance", a)
			continue
		}
		if err := parseInteger(&balance, a.Balance); err != nil {
			c.refuse(read, err)
		}
		if balance.Sign() < 0 && !p.NegativeBalances {
			wrong("negative balance", a)
		}
		seen.accounts[a.Name] = true
		seen.money = seen.money || balance.Sign() != 0
		sum.Add(sum, &balance)
	}
	return !slices.Contains(kinds, "nil balance")
}
