package checkers

import (
	"seedbed.example/internal/core/checklog"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// needEvidence says that a checker judges the answers in a history. If that belongs to a run, a hunt then holds only if
// some answer has depended on another operation.
func needEvidence(h *history.History, checker string) {
	checklog.Of(h).NoteCheck(checklog.Check{Name: checker, OnlyInputs: true})
}

// needEvidenceFor is needEvidence for linearizability. A model of the user's may give objects an initial value.
func needEvidenceFor(h *history.History, model models.Model) {
	_, builtIn := models.Find(model.ID)
	checklog.Of(h).NoteCheck(checklog.Check{Name: "linearizability", Preloaded: !builtIn})
}

// needOperations says that each objective holds only if its time has had an operation.
func needOperations(h *history.History, objectives []Objective) {
	var windows []checklog.Window
	for _, o := range objectives {
		windows = append(windows, checklog.Window{Has: o.covers})
	}
	checklog.Of(h).NoteWindows(windows)
}
