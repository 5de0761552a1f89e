// Package outside has a TestMain that can't run in a bubble.
package outside

import (
	"os/exec"
	"sync"
	"sync/atomic"
	"testing"
)

var requests = make(chan int)

func TestMain(m *testing.M) {
	if err := exec.Command("true").Run(); err != nil {
		panic(err)
	}
	go func() {
		for {
			requests <- <-requests
		}
	}()
	m.Run()
}

func TestCounter(t *testing.T) {
	var n atomic.Int32
	var wg sync.WaitGroup
	for range 2 {
		wg.Go(func() { n.Store(n.Load() + 1) })
	}
	if wg.Wait(); n.Load() != 2 {
		t.Errorf("got %d, want 2", n.Load())
	}
}

func TestServerOfPackage(t *testing.T) {
	requests <- 1
	<-requests
}
