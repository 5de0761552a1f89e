// Package outside has a TestMain that can't run in a bubble.
package outside

import (
	"os"
	"os/exec"
	"runtime"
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
			request := <-requests
			for !tryToAnswer(request) {
				runtime.Gosched()
			}
		}
	}()
	m.Run()
}

func tryToAnswer(answer int) bool {
	select {
	case requests <- answer:
		return true
	default:
		return false
	}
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

// The server runs in real time, so it could answer a request before the test waits. It answers only once the test does.
func TestServerOfPackage(t *testing.T) {
	requests <- 1
	<-requests
}

// One goroutine may pause before its system call, while the other waits for the lock of the file.
func TestSharesAFile(t *testing.T) {
	log, err := os.Create(t.TempDir() + "/log")
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	var wg sync.WaitGroup
	for range 2 {
		wg.Go(func() { log.WriteString("a line\n") })
	}
	wg.Wait()
}
