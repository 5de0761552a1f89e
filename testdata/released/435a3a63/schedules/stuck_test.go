package counter

import (
	"sync/atomic"
	"testing"
	"time"
)

// lostUpdate reports whether one of two goroutines has overwritten the increment of the other.
func lostUpdate() bool {
	var value atomic.Int32
	done := make(chan bool)
	for range 2 {
		go func() {
			value.Store(value.Load() + 1)
			done <- true
		}()
	}
	<-done
	<-done
	return value.Load() != 2
}

func TestLeak(t *testing.T) {
	answer := make(chan int)
	go func() { answer <- 42 }()
	if !lostUpdate() {
		<-answer
	}
}

func TestHang(t *testing.T) {
	lost := lostUpdate()
	for lost {
		time.Sleep(time.Second)
	}
}
