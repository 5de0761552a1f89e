// Package plain has tests that were not written for a bubble.
package plain

import (
	"flag"
	"net"
	"os"
	"os/exec"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

func TestSubtests(t *testing.T) {
	for _, name := range []string{"a", "b"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if _, limited := t.Deadline(); limited {
				t.Error("there is a deadline")
			}
			start := time.Now()
			time.Sleep(time.Minute)
			if !time.Now().After(start.Add(time.Minute)) {
				t.Error("no time has passed while the test ran")
			}
		})
	}
}

// A goroutine may go on after the test.
func TestLeavesGoroutine(t *testing.T) {
	go func() {
		for range time.Tick(time.Second) {
		}
	}()
	time.Sleep(10 * time.Second)
}

func TestPolls(t *testing.T) {
	var done atomic.Bool
	time.AfterFunc(100*time.Millisecond, func() { done.Store(true) })
	for !done.Load() {
	}
	for start := time.Now(); time.Since(start) < 100*time.Millisecond; {
	}
}

func TestHasBubble(t *testing.T) { synctest.Test(t, func(*testing.T) {}) }

func TestProgram(t *testing.T) { exec.Command("true").Run() }

func TestNetwork(t *testing.T) {
	server, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	go net.Dial("tcp", server.Addr().String())
	if _, err := server.Accept(); err != nil {
		t.Error(err)
	}
}

func TestUnixSocket(t *testing.T) {
	server, err := net.Listen("unix", t.TempDir()+"/socket")
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	go net.Dial("unix", server.Addr().String())
	server.Accept()
}

func TestRealServer(t *testing.T) {
	if _, err := net.Dial("tcp", "127.0.0.1:5432"); err != nil { // the search runs it only on the simulated network
		t.Fatal(err)
	}
}

func TestSignal(t *testing.T) { syscall.Kill(syscall.Getpid(), syscall.SIGWINCH) }

// TestSometimesProgram needs another program only if its goroutine runs early.
func TestSometimesProgram(t *testing.T) {
	var early atomic.Bool
	go early.Store(true)
	early.Load()
	var mu sync.Mutex
	mu.Lock()
	mu.Unlock()
	if early.Load() {
		exec.Command("true").Run()
	}
}

// TestSleepsTooShort expects that a goroutine is done after some time.
func TestSleepsTooShort(t *testing.T) {
	var mu sync.Mutex
	done := false
	go func() {
		time.Sleep(9 * time.Millisecond)
		mu.Lock()
		defer mu.Unlock()
		done = true
	}()
	time.Sleep(10 * time.Millisecond)
	mu.Lock()
	defer mu.Unlock()
	if !done {
		t.Error("not done")
	}
}

// Work without blocking takes little time.
func TestWorks(t *testing.T) {
	start := time.Now()
	var mu sync.Mutex
	for range 100_000 {
		mu.Lock()
		mu.Unlock()
	}
	if took := time.Since(start); took > time.Second {
		t.Errorf("it took %v", took)
	}
}

func TestProgramInSubtest(t *testing.T) {
	t.Run("first", func(*testing.T) {})
	t.Run("second", TestProgram)
}

// As Ginkgo does.
func TestRefusesCount(t *testing.T) {
	if flag.Lookup("test.count").Value.String() != "1" {
		os.Exit(1)
	}
}

// As rapid does, unless it is told not to.
func TestSavesItsFailure(t *testing.T) {
	if os.Getenv("RAPID_NOFAILFILE") != "true" {
		t.Error("it would leave a file")
	}
}
