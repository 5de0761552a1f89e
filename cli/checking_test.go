package cli

import (
	"context"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"seedbed.example/sim/history"
)

func TestACheckThatDoesNotStopIsAbandoned(t *testing.T) {
	for _, c := range []struct {
		interrupt, budget, takes, want time.Duration
		err                            error
	}{
		{time.Hour, 0, time.Minute, time.Minute, nil},
		{time.Hour, time.Second, 1200 * time.Millisecond, 1200 * time.Millisecond, nil},
		{time.Hour, time.Second, time.Minute, time.Second + checkGrace,
			readingStopped{"out of time while checking 0 operations"}},
		{time.Second, 0, time.Minute, time.Second + checkGrace,
			readingStopped{"interrupted while checking 0 operations"}},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, stop := context.WithTimeout(t.Context(), c.interrupt)
			defer stop()
			began := time.Now()
			err := (&app{err: io.Discard}).awaitCheck(ctx, new(history.History), began, c.budget, func() error {
				time.Sleep(c.takes)
				return nil
			})
			if took := time.Since(began); err != c.err || took != c.want {
				t.Errorf("%+v: got %v after %v", c, err, took)
			}
			time.Sleep(c.takes) // the bubble must be empty at its end
		})
	}
}

func TestAPageIsAbandonedWhenItsContextEnds(t *testing.T) {
	for interrupt, want := range map[time.Duration]string{time.Second: "", time.Hour: "page"} {
		synctest.Test(t, func(t *testing.T) {
			ctx, stop := context.WithTimeout(t.Context(), interrupt)
			defer stop()
			var out strings.Builder
			began := time.Now()
			err := (&app{err: io.Discard}).awaitPage(ctx, &out, func(w io.Writer) error {
				_, err := io.WriteString(w, "page")
				time.Sleep(time.Minute)
				return err
			})
			took := time.Since(began)
			if took != min(interrupt, time.Minute) || out.String() != want || (err == nil) != (want != "") {
				t.Errorf("interrupted after %v: got %q and %v after %v", interrupt, out.String(), err, took)
			}
			time.Sleep(time.Minute) // the bubble must be empty at its end
		})
	}
}
