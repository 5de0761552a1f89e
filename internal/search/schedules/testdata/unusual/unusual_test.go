// Package unusual has correct tests that a search can mistake for something else.
package unusual

import (
	"context"
	"testing"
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

var runs int

func TestSkipsAfterItsFirstRun(t *testing.T) {
	if runs++; runs > 1 {
		t.SkipNow()
	}
}

func FuzzSkips(f *testing.F) { f.SkipNow() }
