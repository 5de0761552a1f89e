package mistake_test

import (
	"fmt"

	"seedbed.example/protocols/mistake"
)

// Rules are the decisions of a lock server.
type Rules struct {
	// MayLock reports whether a client gets the lock.
	MayLock func(held bool) bool
}

// Correct returns the correct rules.
func Correct() *Rules { return &Rules{MayLock: func(held bool) bool { return !held }} }

// Mistakes returns the mistakes that can be planted.
func Mistakes() mistake.List[Rules] {
	return mistake.List[Rules]{
		{
			ID:      "lock.ignoreHolder",
			Summary: "the server grants a lock that another client holds",
			FoundBy: []string{"invariants"},
			Plant:   func(r *Rules) { r.MayLock = func(bool) bool { return true } },
		},
	}
}

func Example() {
	rules := Correct()
	fmt.Println("correct rules: lock granted twice:", rules.MayLock(true))

	planted := Mistakes().Plant("lock.ignoreHolder", rules)
	fmt.Println("planted:", planted)
	fmt.Println("with the mistake: lock granted twice:", rules.MayLock(true))

	fmt.Println("unknown ID:", Mistakes().Plant("lock.unknown", Correct()))
	// Output:
	// correct rules: lock granted twice: false
	// planted: true
	// with the mistake: lock granted twice: true
	// unknown ID: false
}
