package counter

import (
	"sync/atomic"
	"testing"
	"time"
)

func TestLateWorkers(t *testing.T) {
	var done atomic.Int32
	for range 20 {
		go func() { done.Add(1) }()
	}
	time.Sleep(60 * time.Millisecond)
	if done.Load() < 10 {
		t.Error("most workers are late")
	}
}
