package shrinker

import "seedbed.example/internal/base/prose"

// A Size is the size of a run for a person who wants to understand it.
type Size struct {
	Nodes      int `json:"nodes"`      // servers
	Faults     int `json:"faults"`     // entries of the plan; a result does not count those that only pace clients
	Operations int `json:"operations"` // of clients
	Choices    int `json:"choices"`    // choices with another than the benign answer
}

// String returns the size as text, such as "3 nodes, 1 fault, 2 operations, 5
// choices".
func (s Size) String() string {
	return prose.Count(s.Nodes, "node") + ", " + prose.Count(s.Faults, "fault") + ", " + prose.Count(s.Operations,
		"operation") + ", " + prose.Count(s.Choices, "choice")
}

// Limits up to which a person understands a run quickly.
const (
	fewFaults     = 3
	fewOperations = 12
)

func (s Size) small() bool { return s.Faults <= fewFaults && s.Operations <= fewOperations }

// tiny reports whether a run takes no more effort than one fault and four operations.
func (s Size) tiny() bool { return !(Size{Faults: 1, Operations: 4}).less(s) }

// less compares the effort to understand a run. A fault counts as much as four
// operations.
func (s Size) less(other Size) bool {
	const fault = fewOperations / fewFaults
	return fault*s.Faults+s.Operations < fault*other.Faults+other.Operations
}
