package faults

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/sim"
)

// API makes requests to an outside API fail, as those of real ones do. With a status such as "503" the API answers with
// that status, and its handler is not called. With Handled the handler is called first, and the status replaces its
// answer; that is possible for "500", "502" and "504". With "slow" the handler is called after By, even if the client has
// given up. With "unanswered" it is called at once, but its answer is dropped, and the request is aborted after By.
// For Waits, see [Place].
type API struct {
	Node  sim.NodeID `json:"node" doc:"the API"`
	Then  string     `json:"then" doc:"what happens to a request" range:"503|429|slow|unanswered|500|502|504"`
	Times int        `json:"times,omitempty" doc:"which request, counted from when the entry begins; all if it is missing" range:"1..1000000000"`
	By    Duration   `json:"by,omitempty" doc:"how long a slow or unanswered request waits" range:"1ms..1h"`

	Handled bool `json:"handled,omitempty" doc:"whether the request is carried out before it gets 500, 502 or 504"`

	Waits Duration `json:"waits,omitempty" doc:"for how long the fault phase goes on after the span, at most, until the fault has struck" range:"1ms..24h"`
}

func (API) row() row {
	return row{
		id:        faultkind.API,
		family:    Links,
		summary:   "an outside API refuses a request, is slow, or carries it out and then answers with an error or not at all",
		standsFor: "outage or rate limit of a provider, gateway that times out",
		notesHits: true,
		generator: generator{max: 4, needs: hasAPI, make: func(d *draw) Fault {
			// A request that took effect without an answer is the case that clients most often get wrong.
			failures := []string{"unanswered", "unanswered", "slow", "503", "429"}
			f := API{Node: d.shape.APIs[d.N(uint64(len(d.shape.APIs)))], Then: failures[d.N(uint64(len(failures)))]}
			f.Times = []int{1, 1, 2, 3, 0}[d.N(5)]
			variant := d.N(10)
			if f.Then == "slow" || f.Then == "unanswered" && d.N(2) == 1 {
				f.By = Duration(50 * time.Millisecond << variant)
			}
			// Six of ten refusals become ambiguous statuses, and three of four of those follow an effect.
			refusal := f.Then == "503" || f.Then == "429"
			if refusal && variant >= 4 {
				f.Handled = f.Then == "429" || variant >= 7
				f.Then = ambiguousStatuses[variant%3]
			}
			return f
		}},
	}
}

// ambiguousStatuses don't tell a client whether its request has taken effect.
var ambiguousStatuses = []string{"500", "502", "504"}

func (f API) String() string { return f.instruction() + waiting(f.Waits) }

func (f API) instruction() string {
	requests := "each request"
	if f.Times > 0 {
		requests = "the " + prose.Ordinal(f.Times) + " request"
	}
	if f.Handled {
		return fmt.Sprintf("carry out %s to node %v, but answer it with %s", requests, f.Node, f.Then)
	}
	switch f.Then {
	case "slow":
		return fmt.Sprintf("delay %s to node %v by %v", requests, f.Node, f.By)
	case "unanswered":
		return fmt.Sprintf("carry out %s to node %v, but abort it after %v without an answer", requests, f.Node, f.By)
	default:
		return fmt.Sprintf("answer %s to node %v with %s", requests, f.Node, f.Then)
	}
}

func (f API) check(s Shape) error {
	waits := f.Then == "slow" || f.Then == "unanswered"
	switch {
	case len(s.APIs) > 0 && !slices.Contains(s.APIs, f.Node):
		return fmt.Errorf("node: %v is no outside API: want %s", f.Node, nodes(s.APIs))
	case f.Then == "slow" && f.By == 0:
		return errors.New("by: missing or 0s: want 1ms to 1h")
	case !waits && f.By > 0:
		return fmt.Errorf("by: %v: want none, because %s is answered at once", f.By, f.Then)
	case f.Handled && !slices.Contains(ambiguousStatuses, f.Then):
		return fmt.Errorf("then: %s: want 500, 502 or 504, because handled is true", f.Then)
	}
	return nil
}

func (f API) inject(in *Injector) func() {
	hit := in.awaitHit()
	return atPart(in.partsOf(f.Node).API, func(api ability.API) func() {
		return api.Fail(f.Then, f.Handled, f.Times, time.Duration(f.By), hit)
	})
}
