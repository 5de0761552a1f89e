package explain

import "strings"

// A Contrast is what a [Neighbor] has shown.
type Contrast struct {
	Without string `json:"without"`           // the fault or choice that was left out
	Outcome string `json:"outcome"`           // of that run: "passes", "fails too", "fails in another way" or "has no verdict"
	Instead string `json:"instead,omitempty"` // where it parts from the failing one
}

// The outcomes of a neighbor.
const (
	passes         = "passes"
	failsToo       = "fails too"
	failsOtherwise = "fails in another way"
	noVerdict      = "has no verdict"
)

// Conclusions returns the remarks that follow the steps.
func (e *Explanation) Conclusions() []string { return e.conclusions }

// oneLine joins the lines of a user's text, such as an entry of a log.
func oneLine(text string) string { return strings.ReplaceAll(text, "\n", " ") }

// contrasts returns what each neighbor shows.
func contrasts(r *run, neighbors []Neighbor) (all []Contrast) {
	for _, n := range neighbors {
		c := Contrast{Without: n.Without, Outcome: outcomeOf(r, n.Result)}
		if n.Passes() {
			c.Instead = parting(r, newRun(n.Result))
		}
		all = append(all, c)
	}
	return all
}
