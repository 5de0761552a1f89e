package testverdict

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
)

// A Request is what the command wants a test to do, mostly with a saved failure, beyond running as go test always does.
// Only the test has the world, so it must do the work. All paths are absolute.
type Request struct {
	// File, unless it is "", is the only repro file that the test runs, wherever it lies.
	File    string `json:"file,omitempty"`
	Command string `json:"command,omitempty"` // that runs File again, which go test alone would not find
	Exact   bool   `json:"exact,omitempty"`   // do not renew it

	Temporary bool `json:"temporary,omitempty"` // File is a copy, which no later command can use

	// WhatIf makes the test answer the playground: see package whatif. With several worlds, that is done by the first in
	// which the file has its saved result, or with AnyWorld by the first that it fits.
	WhatIf   bool `json:"whatIf,omitempty"`
	AnyWorld bool `json:"anyWorld,omitempty"`

	Page       string `json:"page,omitempty"` // the file to write it to; "" for none
	PostMortem string `json:"postMortem,omitempty"`
	View       string `json:"view,omitempty"` // what a report says in place of a page that was not asked for

	Shrink  bool   `json:"shrink,omitempty"`
	Runs    int    `json:"runs,omitempty"`    // of the shrink; 0 for the default
	Workers int    `json:"workers,omitempty"` // likewise
	Repros  string `json:"repros,omitempty"`  // the directory for the smaller run; "" for that of the test

	// Sample, unless it is "", makes the test only count the verdicts of its seeds, and write them to this file as JSON.
	Sample string `json:"sample,omitempty"`
}

const requestVariable = "SEEDBED_INTERNAL_REQUEST"

// request is read early, as file is.
var request = os.Getenv(requestVariable)

// AddTo gives the request to a command that runs go test.
func (r Request) AddTo(test *exec.Cmd) {
	text, _ := json.Marshal(r) // which can't fail for these types
	test.Env = append(test.Environ(), requestVariable+"="+string(text))
}

// Requested returns the request of the command that has started this test, or the zero value.
func Requested() (Request, error) {
	var r Request
	if request == "" {
		return r, nil
	}
	if err := json.Unmarshal([]byte(request), &r); err != nil {
		return Request{}, fmt.Errorf("%s: %w", requestVariable, err)
	}
	return r, nil
}
