package faults_test

import (
	"fmt"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim/choice"
)

// A profile draws a plan from a seed. The same seed gives the same plan.
func ExampleProfile_Draw() {
	profile, _ := faults.FindProfile("crash")
	plan := profile.Draw(choice.Seed(1), faults.Shape{Nodes: 3, Span: 2 * time.Second})
	fmt.Println(plan[:3])
	// Output:
	// from 0s on: lose 22.7% and tear 26.7% of unsynced writes in crashes
	// at 48ms, for 111ms: kill node 2
	// at 71ms, for 2ms: crash nodes 2, 1
}
