package faults

import (
	"seedbed.example/internal/core/faultkind"
)

// Like [Steady], the kinds of this file are no failures. They say how the clients of a store behave, and are drawn, shrunk
// and saved as faults are. The runner carries them out.

// HotKey makes the clients of a store send most of their operations to the first key, and mostly append to it in transactions.
type HotKey struct{}

func (HotKey) row() row {
	return row{
		id:        faultkind.HotKey,
		family:    Operations,
		summary:   "the clients of a store prefer one key",
		standsFor: "popular row, shared counter",
		drawnBy:   "the runner",
		ofSearch:  true,
	}
}

func (HotKey) String() string          { return "let clients prefer one key" }
func (HotKey) inject(*Injector) func() { return func() {} }

// Audit lets each client of a store reach only one server for a while, when it begins its last reads. A replica that has
// diverged is otherwise seldom asked. The clients take the healed servers in turn.
type Audit struct {
	Skip int `json:"skip,omitempty" doc:"how many servers the first client skips" range:"1..1000000"`
}

func (Audit) row() row {
	return row{
		id:        faultkind.Audit,
		family:    Operations,
		summary:   "the last reads of a store go through each server alone",
		standsFor: "clients that reach only the nearest replica",
		drawnBy:   "the runner",
		ofSearch:  true,
		effects:   []faultkind.ID{faultkind.ClientCut, faultkind.Partition, faultkind.Loss},
	}
}

func (Audit) String() string          { return "let each client reach only one server for its last reads" }
func (Audit) inject(*Injector) func() { return func() {} }
