// Offers offers two faults, and then waits.
package main

import (
	"time"

	"seedbed.example/sim/buggify"
)

func main() {
	buggify.Offer("a/b c")
	buggify.Offer("another")
	time.Sleep(time.Hour)
}
