package store

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim/choice"
)

// HasOlderFormat reports whether the repro was read from a file with an earlier version than [ReproVersion].
func (r *Repro) HasOlderFormat() bool { return r.Version < ReproVersion }

// dropKindOfPassedPanic removes the kind of a panic if that names a function of package sync. Files up to version 2 may
// name the function that has passed the panic on, such as that of WaitGroup.Go, while a run names the one that has
// panicked. The file does not tell which one that is, so any panic counts as its violation.
func (r *Repro) dropKindOfPassedPanic() {
	v := r.Violation
	if r.Version > 2 || v == nil || !checkname.Is(v.Checker, checkname.Panic) {
		return
	}
	// Such a function is named after the one into which it is inlined, so its name need not begin with "sync".
	if strings.Contains(v.Kind, ".Go.func") || strings.Contains(v.Kind, ".Once") {
		v.Kind = ""
	}
}

// translations turn an override with a key that a bundled scenario once had into those that mean the same today. They
// return nil for other keys. Keys are part of the format of repro files, so whoever changes one adds a line here.
var translations = map[string][]func(choice.Override) []choice.Override{
	"outbox": {perOperation("transfer", 3)},
	"saga":   {perOperation("order", 5)},
	"paxos":  {renamed(" a", " x"), renamed(" b", " y"), renamed(" c", " z")},
}

// renamedPoints has today's names for the points that bundled scenarios once had.
var renamedPoints = map[string]map[string]string{
	"paxos":         {"value chosen, before anybody is told": "value chosen, before it is announced"},
	"primarybackup": {"view decided, before anybody is told": "view decided, before it is sent"},
}

// TranslatePlan returns a copy of a plan for a scenario with today's names of points.
func TranslatePlan(scenario string, plan faults.Plan) faults.Plan {
	translated := slices.Clone(plan)
	for i, e := range plan {
		if p, ok := e.Fault.(faults.Point); ok && renamedPoints[scenario][p.Passes] != "" {
			p.Passes = renamedPoints[scenario][p.Passes]
			translated[i].Fault = p
		}
	}
	return translated
}

// Translate returns the repro with today's names of points, and with today's keys for those of the unused overrides
// that have old ones.
func (r *Repro) Translate(unused []choice.Override) *Repro {
	translated := new(*r)
	translated.Overrides = nil
	translated.Plan = TranslatePlan(r.Scenario, r.Plan)
	for _, o := range r.Overrides {
		today := []choice.Override{o}
		for _, translation := range translations[r.Scenario] {
			if others := translation(o); others != nil && slices.Contains(unused, o) {
				today = others
			}
		}
		translated.Overrides = append(translated.Overrides, today...)
	}
	return translated
}

// perOperation translates the keys of a client that drew n numbers for each operation from one stream. Today each
// operation has a stream of its own, and another choice says whether it is sent.
func perOperation(purpose string, n uint64) func(choice.Override) []choice.Override {
	return func(o choice.Override) []choice.Override {
		client, ok := strings.CutSuffix(o.Subject, " "+purpose)
		if !ok || o.Domain != "rand" {
			return nil
		}
		sent := choice.Override{Key: choice.Key{Domain: o.Domain, Subject: client + " operation", Index: o.Index / n},
			Value: 1}
		o.Subject, o.Index = fmt.Sprintf("%s of operation %d", o.Subject, o.Index/n+1), o.Index%n
		return []choice.Override{sent, o}
	}
}

// renamed translates the keys of random numbers whose subject has another ending today.
func renamed(old, today string) func(choice.Override) []choice.Override {
	return func(o choice.Override) []choice.Override {
		beginning, ok := strings.CutSuffix(o.Subject, old)
		if !ok || o.Domain != "rand" {
			return nil
		}
		o.Subject = beginning + today
		return []choice.Override{o}
	}
}
