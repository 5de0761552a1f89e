// Package unusual has correct tests that a search can mistake for something else.
package unusual

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestLongWithDeadline(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	done := make(chan bool)
	go func() {
		for range 4_000_000 {
			if ctx.Err() != nil {
				return
			}
		}
		done <- true
	}()
	<-done
}

// Without its bubble, nothing would make the test wait for the goroutine.
func TestWaitsInItsBubble(t *testing.T) {
	var n atomic.Int32
	ready := make(chan bool)
	go func() {
		n.Store(1)
		close(ready)
	}()
	synctest.Test(t, func(*testing.T) { <-ready })
	if n.Load() != 1 {
		t.Error("not stored")
	}
}

var runs int

func TestSkipsAfterItsFirstRun(t *testing.T) {
	if runs++; runs > 1 {
		t.SkipNow()
	}
}

func FuzzSkips(f *testing.F) { f.SkipNow() }
