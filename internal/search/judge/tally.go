package judge

import (
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A Tally is what runs have tested. That of one run, of a part of a hunt and of a whole hunt have the same type, and
// they add up in any order.
type Tally struct {
	Runs uint64 `json:"runs"`
	Basis
	// Digest combines the trace hashes of all runs. It is the same for two hunts of the same seeds only if every
	// run was the same.
	Digest     sim.Hash           `json:"digest"`
	Counts     sim.Counts         `json:"counts"`
	Late       uint64             `json:"late"` // faults that began when all clients had finished
	Simulated  time.Duration      `json:"simulated"`
	Situations []engine.Situation `json:"situations,omitempty"` // what nodes reported with Sometimes, sorted by name
	Injected   map[string]int     `json:"injected,omitempty"`   // faults by kind; 0 for kinds that could have been drawn
	Missed     map[string]int     `json:"missed,omitempty"`     // runs that could have drawn a kind of fault, and had none
}

// A Basis is the part of a [Tally] that decides whether runs without a failure have tested anything.
type Basis struct {
	Ignored    uint64 `json:"ignored,omitempty"` // failures that are [Known]
	Operations uint64 `json:"operations,omitempty"`
	Answered   uint64 `json:"answered,omitempty"` // operations whose outcome is known
	Failed     uint64 `json:"failed,omitempty"`   // those of them that had no effect
	Matches

	// Tried counts the operations that began in the fault phase of a run with faults, and Survived those that succeeded in it.
	Tried    uint64 `json:"tried,omitempty"`
	Survived uint64 `json:"survived,omitempty"`

	Evidence evidence.Evidence `json:"evidence,omitzero"`
}

// Add adds the basis of other runs.
func (b *Basis) Add(other *Basis) {
	b.Ignored += other.Ignored
	b.Operations += other.Operations
	b.Answered += other.Answered
	b.Failed += other.Failed
	b.Tried += other.Tried
	b.Survived += other.Survived
	b.Evidence.Add(&other.Evidence)
	b.Matches.add(&other.Matches)
}

func basisOf(r *runner.Result) Basis {
	run := r
	var faultsEnd time.Duration
	if len(r.Plan) > 0 {
		faultsEnd = run.Span()
	}
	b := countOperations(r.World.History(), faultsEnd)
	b.Matches = matchesOf(r)
	b.Evidence = run.Evidence()
	return b
}

func countOperations(h *history.History, faultsEnd time.Duration) Basis {
	b := Basis{Operations: uint64(h.Len())}
	for _, op := range h.Operations() {
		if op.Outcome != history.Unknown {
			b.Answered++
		}
		if op.Outcome == history.Failed {
			b.Failed++
		}
		if op.Call >= faultsEnd {
			continue
		}
		b.Tried++
		if op.Outcome == history.OK && op.Return <= faultsEnd {
			b.Survived++
		}
	}
	return b
}

// TallyOf returns the tally of one run, without a digest: that depends on its place in a hunt.
func TallyOf(r *runner.Result) Tally {
	t := Tally{
		Runs: 1, Basis: basisOf(r),
		Counts: r.Counts, Late: uint64(r.Late), Simulated: r.Simulated - r.Skipped(),
		Situations: watch.Examined(r.World).Situations(),
		Injected:   r.Injected, Missed: make(map[string]int, len(r.Injected)),
	}
	for kind, n := range r.Injected {
		if n == 0 {
			t.Missed[kind] = 1
		}
	}
	return t
}

// Add adds the tally of other runs.
func (t *Tally) Add(other *Tally) {
	if t.Injected == nil {
		t.Injected, t.Missed = make(map[string]int), make(map[string]int)
	}
	t.Runs += other.Runs
	t.Basis.Add(&other.Basis)
	t.Digest ^= other.Digest
	t.Counts.Events += other.Counts.Events
	t.Counts.Messages += other.Counts.Messages
	t.Counts.Dropped += other.Counts.Dropped
	t.Late += other.Late
	t.Simulated += other.Simulated
	for kind, n := range other.Injected {
		t.Injected[kind] += n
	}
	for kind, n := range other.Missed {
		t.Missed[kind] += n
	}
	for _, s := range other.Situations {
		at, known := slices.BinarySearchFunc(t.Situations, s.Name, func(s engine.Situation, name string) int {
			return strings.Compare(s.Name, name)
		})
		if !known {
			t.Situations = slices.Insert(t.Situations, at, engine.Situation{Name: s.Name})
		}
		t.Situations[at].Asked += s.Asked
		t.Situations[at].Held += s.Held
	}
}
