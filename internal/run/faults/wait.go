package faults

import (
	"fmt"
	"time"
)

// Waits returns for how long the fault phase may go on after the span until the fault of the entry has struck: see [Place].
// It is 0 for a fault that does not wait.
func Waits(e Entry) time.Duration {
	_, waits := withoutWait(e.Fault)
	return time.Duration(waits)
}

// withoutWait returns a fault that strikes only within the span, and the time for which the given one waits.
func withoutWait(fault Fault) (prompt Fault, waits Duration) {
	switch f := fault.(type) {
	case Place:
		waits, f.Waits = f.Waits, 0
		return f, waits
	case API:
		waits, f.Waits = f.Waits, 0
		return f, waits
	case DBCommit:
		waits, f.Waits = f.Waits, 0
		return f, waits
	}
	return fault, 0
}

// waiting returns the end of the description of a fault that waits for some time, which may be 0.
func waiting(waits Duration) string {
	if waits == 0 {
		return ""
	}
	return fmt.Sprintf(", up to %v after the span", waits)
}
