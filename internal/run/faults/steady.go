package faults

import "seedbed.example/internal/core/faultkind"

// Steady makes the clients of a workload send their operations at a steady pace for the whole run, instead of in bursts.
// Then each short fault meets some. Like [LongValues], this is no failure, but it is drawn, shrunk and saved as faults are.
type Steady struct {
	Together bool `json:"together,omitempty" doc:"whether all clients send at the same moments"`
	Cued     bool `json:"cued,omitempty" doc:"whether clients rest after each operation, until a cue or for a long time"`
}

func (Steady) row() row {
	return row{
		id:        faultkind.Steady,
		family:    Operations,
		summary:   "clients send their operations at a steady pace instead of in bursts",
		standsFor: "constant load, periodic jobs",
		drawnBy:   "the styles of the mix",
		ofSearch:  true,
	}
}

func (f Steady) String() string {
	if f.Cued {
		return "let clients rest until their cue"
	}
	if f.Together {
		return "let clients send at a steady pace, all at the same moments"
	}
	return "let clients send at a steady pace"
}

func (Steady) inject(*Injector) func() { return func() {} }
