// Package claims has what a system under test promises, and judges a run by that alone.
//
// A verdict follows from the [Claims] and the [Facts] of a run. Nothing here makes a run, or can see who has chosen its faults.
// So one trace has one verdict, and a weaker claim never fails what a stronger one passes.
//
// The file deadline.go says how long a system may take, and excuses.go lists all that excuses a violation.
package claims

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/sim"
)

// Claims are what a system promises. They are resolved once for each run, from the Setup and the parameters of its test.
type Claims struct {
	// Bound is how long the system may go without progress after the faults, besides the allowances of [Claims.Deadline].
	Bound time.Duration

	// MayBeLate says that the system promises only to recover in the end. Bound then says when a run begins to doubt that.
	MayBeLate bool

	// Lifetime is how long data lasts at least. It is 0 if the test has not said that data may expire.
	Lifetime time.Duration

	// Core is how many servers of a group the system needs. It is 0 for a majority.
	Core int

	// RestDown says that the system needs the servers outside its core to be silent.
	RestDown bool

	// MayExit has the servers that need not stay up.
	MayExit []sim.NodeID
}

// Quorum returns how many servers of a group the system needs.
func (c *Claims) Quorum(members int) int {
	if c.Core == 0 {
		return members/2 + 1
	}
	return min(c.Core, members)
}

// HaveQuorums reports whether enough servers of each group work.
func (c *Claims) HaveQuorums(groups [][]sim.NodeID, working []sim.NodeID) bool {
	for _, group := range groups {
		count := 0
		for _, member := range group {
			if slices.Contains(working, member) {
				count++
			}
		}
		if len(group) > 0 && count < c.Quorum(len(group)) {
			return false
		}
	}
	return true
}

// Survives is attached to a world by a search that weakens the field of that name in web.Service.
type Survives string

// InGo returns the expression with which a test states a whole number of seconds.
func InGo(length time.Duration) string {
	if length%time.Minute == 0 {
		return fmt.Sprintf("%d * time.Minute", length/time.Minute)
	}
	return fmt.Sprintf("%d * time.Second", length/time.Second)
}
