package effect

import (
	"time"

	"seedbed.example/sim"
)

// Messages between clients and the account.
type (
	deposit struct{ ID, Amount int } // ID is 1 for a client's first deposit, 2 for its second one
	done    struct{ ID int }
	read    struct{}
	balance struct{ Amount int }
)

// A Client uses the account.
type Client struct {
	Process *sim.Process
	Account sim.NodeID
	id      int
}

// Deposit adds to the balance. It repeats the message until it is answered.
func (c *Client) Deposit(amount int) {
	c.id++
	for {
		answer, err := c.Process.Call(c.Account, deposit{c.id, amount}, 50*time.Millisecond)
		if d, ok := answer.(done); err == nil && ok && d.ID == c.id {
			return
		}
	}
}

// Balance returns the balance.
func (c *Client) Balance() int {
	for {
		answer, err := c.Process.Call(c.Account, read{}, 50*time.Millisecond)
		if b, ok := answer.(balance); err == nil && ok {
			return b.Amount
		}
	}
}
