// Package testverdict carries verdicts from package simtest to a command that has started go test. A test can only pass
// or fail, but it fails for an unknown verdict too, and passes with a violation that it ignores.
// A [Request] goes the other way.
package testverdict

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/reason"
)

// variable names the file to which tests append an entry for each verdict.
const variable = "SEEDBED_INTERNAL_VERDICTS"

type entry struct {
	Subject string           `json:"subject"`
	Verdict checkers.Verdict `json:"verdict"`
	Reason  reason.Kind      `json:"reason,omitempty"`
}

// The subjects of verdicts, besides the names of saved files.
const (
	Determinism = "determinism" // of the doctor
	Seeds       = "seeds"       // of the hunts of a test
)

// file is read early, since the process has another environment while a machine runs.
var file = os.Getenv(variable)

// Send passes a verdict to the command, if there is one. Why may be "".
func Send(subject string, verdict checkers.Verdict, why reason.Kind) error {
	if file == "" {
		return nil
	}
	out, err := os.OpenFile(file, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	err = json.NewEncoder(out).Encode(entry{subject, verdict, why}) // in one write, as tests run in parallel
	return errors.Join(err, out.Close())
}

// A Result is what a run of go test has said about one subject.
type Result struct {
	Failed bool // go test has

	// Verdict is "" if no test has sent one. Up to commit 723366e1, package simtest sends none.
	Verdict checkers.Verdict
	Reason  reason.Kind // the first that a test has sent, or ""
}

// Run runs go test. That it fails is no error.
func Run(test *exec.Cmd, subject string) (Result, error) {
	in, err := os.CreateTemp("", "seedbed-verdicts-*")
	if err != nil {
		return Result{}, err
	}
	defer os.Remove(in.Name())
	defer in.Close()

	test.Env = append(test.Environ(), variable+"="+in.Name())
	err = test.Run()
	_, failed := errors.AsType[*exec.ExitError](err)
	if err != nil && !failed {
		return Result{}, err
	}
	sent := make(map[checkers.Verdict]bool)
	var why reason.Kind
	for entries := json.NewDecoder(in); entries.More(); {
		var e entry
		if err := entries.Decode(&e); err != nil {
			return Result{}, fmt.Errorf("the verdicts of the tests: %w", err)
		}
		if e.Subject == subject {
			sent[e.Verdict] = true
			why = cmp.Or(why, e.Reason)
		}
	}
	return Result{Failed: failed, Verdict: combine(sent, failed), Reason: why}, nil
}

// combine returns one verdict for those of a test with several worlds. A saved file is unknown to the worlds that it does
// not belong to, and the test fails for that only if it belongs to none.
func combine(sent map[checkers.Verdict]bool, failed bool) checkers.Verdict {
	switch {
	case len(sent) == 0:
		return ""
	case sent[checkers.Violated]:
		return checkers.Violated
	case sent[checkers.Holds] && !failed:
		return checkers.Holds
	default:
		return checkers.Unknown
	}
}
