package queue

import (
	"testing"
	"testing/synctest"
)

// TestQueue fails in every order of its goroutines, so each command that runs it must fail.
func TestQueue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		queue := make(chan int, 2)
		for i := range 2 {
			go func() { queue <- i }()
		}
		if sum := <-queue + <-queue; sum != 2 {
			t.Errorf("the sum is %d", sum)
		}
	})
}
