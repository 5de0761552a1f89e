package faults

import (
	"io"

	"seedbed.example/internal/run/faults"
)

// A Plan is a schedule of faults: a slice of [Entry].
//
// Its method Check says whether it fits a [Shape], Sort orders its entries by time, and WriteJSON writes it as [ReadPlan]
// reads it.
type Plan = faults.Plan

// A Fault is what happens: one of the types of this package, such as [Crash]
// or [Partition].
//
//seedbed:simulated
type Fault = faults.Fault

// A Duration is a [time.Duration] that is written as text in JSON: "1.5s".
type Duration = faults.Duration

// Kinds returns all kinds of fault. A few, such as "react", are only drawn by the search, and have no type in this package.
//
// The Parameters of a kind are the fields of its type. Each has the strings ID, which is its name in plan files, Summary,
// and Range, which says in words what values are allowed.
func Kinds() []Kind { return faults.Kinds() }

// KindsExcept returns the IDs of all kinds but these, for a [Shape] with only a few. It leaves out "react", which
// only injects those kinds that the shape allows.
func KindsExcept(ids ...string) []string { return faults.KindsExcept(ids...) }

// KindOf returns the ID of a fault's kind.
func KindOf(f Fault) string { return string(faults.KindOf(f)) }

// ReadPlan reads a plan from JSON, an array of entries:
//
//	[
//	{"at":"1s","for":"500ms","fault":"partition","groups":[[1,2],[3,4,5]]},
//	{"at":"2s","fault":"loss","rate":"20%"}
//	]
//
// [Kinds] describes the fields of each fault. Errors name the line. The text may have comments and trailing
// commas, a byte order mark, and be UTF-16 or compressed with gzip.
//
// Such an array is version 1 of the format. A file can also state its version, and
// is refused if that is newer:
//
//	{"seedbed-plan": 1, "faults": [...]}
func ReadPlan(in io.Reader) (Plan, error) { return faults.ReadPlan(in) }
