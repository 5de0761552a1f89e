package page

import (
	"seedbed.example/internal/guest/requests"
	"seedbed.example/sim"
)

// tellRequests completes the requests of a story with their answers, and puts them in place of the segments that have
// carried them. With all, it adds each request of the run.
func tellRequests(recorder *requests.Recorder, events []sim.TraceEvent, told map[uint64]bool, all bool) {
	for i := range events {
		e := &events[i]
		if e.Kind != sim.DeliverEvent || !told[e.ID] {
			continue
		}
		m := recorder.CarriedBy(e.Cause)
		if m != nil {
			delete(told, e.ID)
			told[m.Event] = true
		}
	}
	for _, x := range recorder.Exchanges() {
		messages := x.Messages()
		first, last := messages[0].Event, messages[len(messages)-1].Event
		if all || told[first] || told[last] {
			told[first], told[last] = true, true
		}
	}
}
