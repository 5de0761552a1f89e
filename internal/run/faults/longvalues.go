package faults

import (
	"fmt"

	"seedbed.example/internal/core/faultkind"
)

// LongValues pads what the ready workloads write: the values of a scenarios.Store, and the names of a web.Service. A
// write can be torn only if it crosses a sector, and short only if it crosses a block. Like an [Action], this is no
// failure, but it is drawn, shrunk and saved as faults are.
type LongValues struct {
	Bytes int `json:"bytes" doc:"the length of each name or value" range:"1..1048576"`
}

func (LongValues) row() row {
	return row{
		id:        faultkind.LongValues,
		family:    Operations,
		summary:   "ready workloads write long names or values, which cross sectors and blocks",
		standsFor: "real data, which is larger than that of a test",
		drawnBy:   "the runner",
		ofSearch:  true,
	}
}

func (f LongValues) String() string {
	return fmt.Sprintf("let clients write names or values of %d bytes", f.Bytes)
}

func (f LongValues) inject(in *Injector) func() {
	return in.add("longvalues", int64(f.Bytes), func(int64) {})
}

// ValueLength returns the length to which clients pad what they write now. The lengths of several entries are added.
func (in *Injector) ValueLength() int { return int(in.sums["longvalues"]) }
