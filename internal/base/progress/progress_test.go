package progress

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// A transcript is a screen that notes its calls.
type transcript []string

func (t *transcript) Draw(s Status) { *t = append(*t, s.Text) }
func (t *transcript) Clear()        { *t = append(*t, "clear") }

func TestUpdateDrawsOnceInEachInterval(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var got transcript
		d, ticks := New(&got, 3*time.Second), time.Tick(time.Second)
		for i := range 8 {
			d.Update(func() Status { return Textf("%d", i) })
			<-ticks
		}
		if !slices.Equal(got, transcript{"3", "6"}) {
			t.Errorf("got %q", got)
		}
	})
}

func TestFollowSkipsAnEmptyStatusAndClearsAtTheEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var got transcript
		texts := make(chan string)
		stop := New(&got, time.Second).Follow(func() Status { return Status{Text: <-texts} })
		for _, text := range []string{"a", "", "b"} {
			texts <- text
		}
		stop()
		if !slices.Equal(got, transcript{"a", "b", "clear"}) {
			t.Errorf("got %q", got)
		}
	})
}
