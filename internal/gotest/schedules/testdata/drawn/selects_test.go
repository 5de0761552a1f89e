package drawn

import (
	"context"
	"math/rand/v2"
	"testing"
)

func next(ctx context.Context, jobs, urgent chan int) bool {
	select { // the cause
	case <-jobs:
		return true
	case <-urgent:
		return false
	case <-ctx.Done():
		return false
	}
}

func filled() chan int {
	c := make(chan int, 1)
	c <- 1
	return c
}

func either() {
	select {
	case <-filled():
	case <-filled():
	}
}

func drains(t *testing.T, urgent chan int) {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	either()
	ran := next(ctx, filled(), urgent)
	either()
	if !ran {
		t.Error("the job is lost")
	}
}

func TestSelectOfTwo(t *testing.T) { drains(t, nil) }

func TestSelectOfThree(t *testing.T) { drains(t, filled()) }

func TestSelectBesideNumber(t *testing.T) {
	either()
	if rand.N(2) == 0 {
		t.Error("zero")
	}
}
