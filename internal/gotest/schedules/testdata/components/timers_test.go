package components

import (
	"context"
	"sync"
	"testing"
	"time"
)

func TestTimers(t *testing.T) {
	observe(t, "timers, tickers and sleeping goroutines of the same moment", func(add func(...any)) {
		var done sync.WaitGroup
		for i := range 20 {
			done.Add(1)
			time.AfterFunc(10*time.Millisecond, func() {
				defer done.Done()
				add("function", i)
			})
			done.Go(func() {
				for range 5 {
					time.Sleep(2 * time.Millisecond)
					add("sleep", i)
				}
			})
			done.Go(func() {
				first, second := time.NewTicker(2*time.Millisecond), time.NewTicker(5*time.Millisecond)
				defer first.Stop()
				defer second.Stop()
				for range 6 {
					select {
					case <-first.C:
						add("first", i)
					case <-second.C:
						add("second", i)
					}
				}
			})
		}
		done.Wait()
	})
}

func TestTimerReset(t *testing.T) {
	observe(t, "timers that are stopped and reset between `select` statements", func(add func(...any)) {
		var done sync.WaitGroup
		for i := range 20 {
			done.Go(func() {
				timer := time.NewTimer(time.Millisecond)
				for j := range 20 {
					if j%3 == 0 {
						add(i, timer.Reset(time.Duration(j%4)*time.Millisecond))
					}
					if j%5 == 0 {
						add(i, timer.Stop(), timer.Reset(0))
					}
					select {
					case <-timer.C:
						add(i, time.Now())
						timer.Reset(time.Millisecond)
					case <-time.After(time.Millisecond):
						add(i)
					}
				}
			})
		}
		done.Wait()
	})
}

func TestContexts(t *testing.T) {
	observe(t, "40 goroutines and 40 functions that wait for the end of a context", func(add func(...any)) {
		ctx, cancel := context.WithCancel(context.Background())
		var done sync.WaitGroup
		for i := range 40 {
			child, cancelChild := context.WithTimeout(ctx, time.Hour)
			defer cancelChild()
			done.Go(func() {
				<-child.Done()
				add(i)
			})
			done.Add(1)
			context.AfterFunc(ctx, func() {
				defer done.Done()
				add("function", i)
			})
		}
		time.Sleep(time.Millisecond)
		cancel()
		done.Wait()
	})
}
