package choice_test

import (
	"fmt"

	"seedbed.example/sim/choice"
)

// Decide for five messages whether they are lost.
func Example() {
	seed := choice.Seed(42)
	loss := choice.NewStream(seed, "network loss", "1->3 AppendEntries")
	for i := range 5 {
		fmt.Println("message", i, "lost:", loss.Occurs(20*choice.Percent))
	}
	// Output:
	// message 0 lost: false
	// message 1 lost: false
	// message 2 lost: false
	// message 3 lost: false
	// message 4 lost: false
}
