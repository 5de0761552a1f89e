package conduct_test

import (
	"testing"
	"time"

	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/sim"
)

func TestSingleMessageIsDroppedHastenedOrDelayed(t *testing.T) {
	secondPing := conduct.Message{From: asker, To: answerer, Name: "ping", Skip: 1}
	for _, test := range []struct {
		name   string
		change func(conduct.Messages, conduct.Message) error
		want   []string
	}{
		{"drop", conduct.Messages.Drop, []string{"ping 1 at 1ms", "pong 1 at 2ms"}},
		{"deliver", conduct.Messages.Deliver, []string{"ping 2 at 0s", "ping 1 at 1ms", "pong 2 at 1ms", "pong 1 at 2ms"}},
		{
			"delay",
			func(s conduct.Messages, m conduct.Message) error { return s.Delay(m, 3*time.Millisecond) },
			[]string{"ping 1 at 1ms", "pong 1 at 2ms", "ping 2 at 4ms", "pong 2 at 5ms"},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			p := newPair(t, sim.Options{}, nil)
			p.RunFor(0)
			messages := conduct.Messages{World: p.World}
			if test.change(messages, conduct.Message{From: answerer, To: asker, Name: "pong"}) == nil {
				t.Error("there is no error for a message that has not been sent")
			}
			if err := test.change(messages, secondPing); err != nil {
				t.Fatal(err)
			}
			p.RunUntil(timeout - 1)
			p.wantEvents(t, test.want...)
		})
	}
}
