package kinds

import (
	"os"
	"sync"
	"testing"
	"time"
)

func TestLeaksSometimes(t *testing.T) {
	answer := make(chan int)
	go func() { answer <- 42 }()
	if !early() {
		<-answer
	}
}

func TestLeaksBesideTicker(t *testing.T) {
	go func() {
		for range time.Tick(time.Millisecond) {
		}
	}()
	TestLeaksSometimes(t)
}

var neighbors [2]*int32

// The allocator could put the mutex into one block with a small object that is still in use.
func TestLeaksBehindSmallMutex(t *testing.T) {
	neighbors[0] = new(int32)
	mu, stop := new(sync.Mutex), make(chan int)
	neighbors[1] = new(int32)
	for range 2 {
		go func() {
			mu.Lock()
			defer mu.Unlock()
			<-stop
		}()
	}
	go func() { time.Sleep(time.Hour) }()
	if !early() {
		close(stop)
	}
}

func TestLeaksAlways(t *testing.T) {
	go func() { make(chan int) <- 1 }()
}

// A leak that every order has must not hide another.
func TestLeaksAlwaysAndSometimes(t *testing.T) {
	TestLeaksAlways(t)
	TestLeaksSometimes(t)
}

func TestWorkerMissesStop(t *testing.T) {
	jobs, stop := make(chan int), make(chan struct{})
	go func() {
		for {
			select {
			case <-jobs:
			case <-stop:
				return
			}
		}
	}()
	jobs <- 1
	if !early() {
		close(stop)
	}
}

func TestWorkerMissesClose(t *testing.T) {
	jobs := make(chan int)
	go func() {
		for {
			if _, ok := <-jobs; !ok {
				return
			}
		}
	}()
	if jobs <- 1; !early() {
		close(jobs)
	}
}

func TestWorkerStuckInJob(t *testing.T) {
	jobs := make(chan chan int)
	go func() {
		for job := range jobs {
			<-job
		}
	}()
	job := make(chan int)
	if jobs <- job; !early() {
		close(job)
	}
}

func TestCorrectPool(t *testing.T) {
	jobs := make(chan func())
	for range 3 {
		go func() {
			for job := range jobs {
				job()
			}
		}()
	}
	jobs <- func() {}
}

type queue struct {
	sync.Mutex
	filled *sync.Cond
	jobs   []func()
}

func (q *queue) pop() func() {
	q.Lock()
	defer q.Unlock()
	for len(q.jobs) == 0 {
		q.filled.Wait()
	}
	job := q.jobs[0]
	q.jobs = q.jobs[1:]
	return job
}

// This pool has a worker only in some orders.
func TestCorrectPoolOnDemand(t *testing.T) {
	q := new(queue)
	q.filled, q.jobs = sync.NewCond(q), []func(){func() {}}
	if early() {
		go func() {
			for {
				job := q.pop()
				job()
			}
		}()
	}
}

func TestCorrectEndsLate(t *testing.T) {
	done := make(chan struct{})
	time.AfterFunc(time.Minute, func() { close(done) })
	if early() {
		go func() { <-done }()
	}
}

// The process of go test is long gone when this watchdog fires.
func TestCorrectLateWatchdog(t *testing.T) {
	go func() {
		time.Sleep(time.Minute)
		t.Error("timeout")
		panic("timeout")
	}()
}

func TestLeaksAlwaysFromTimer(t *testing.T) {
	time.AfterFunc(5*time.Millisecond, func() { make(chan int) <- 1 })
	early()
}

// Surplus workers leave, and in some orders none is left.
func TestCorrectPoolThatShrinks(t *testing.T) {
	jobs := make(chan func())
	go func() {
		for job := range jobs {
			if job(); early() {
				return
			}
		}
	}()
	jobs <- func() {}
}

func TestCorrectPoolWithDispatcher(t *testing.T) {
	idle := make(chan chan func())
	work := func() {
		for own := make(chan func()); ; {
			idle <- own
			(<-own)()
		}
	}
	go work()
	go work()
	<-idle <- func() {}
}

func TestCorrectPoolThatSharesAMutex(t *testing.T) {
	var mu sync.Mutex
	jobs := make(chan func())
	for range 3 {
		go func() {
			for {
				mu.Lock()
				job := <-jobs
				mu.Unlock()
				job()
			}
		}()
	}
	jobs <- func() {}
}

func TestCorrectLateExit(t *testing.T) { time.AfterFunc(time.Minute, func() { os.Exit(1) }) }
