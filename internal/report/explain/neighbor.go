package explain

import (
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
)

// A Neighbor is a recorded run that differs from a failing one in a single effect, such as one crash or one lost
// message. If it does not fail in the same way, that effect is a cause.
type Neighbor struct {
	Without string // the effect, as words that can follow "without"
	Result  *runner.Result

	// Event is the event of the failing run that it is about: the beginning of a fault, a crash, or the sending of a
	// message. It is 0 if there is no single one.
	Event uint64

	// Others are the sendings of further messages, if it delivers several in time.
	Others []uint64
}

// AllFaults is the [Neighbor.Without] of a run with an empty plan.
const AllFaults = "faults"

// FirstOperation begins the [Neighbor.Without] of a run in which a client does less. It only serves for comparison.
const FirstOperation = "the first operation of "

// IsFault reports whether what the neighbor lacks is a single fault.
func (n Neighbor) IsFault() bool {
	return n.Without != AllFaults && !strings.HasPrefix(n.Without, FirstOperation)
}

// Events returns its Event and the Others.
func (n Neighbor) Events() []uint64 { return append([]uint64{n.Event}, n.Others...) }

// Passes reports whether the neighbor has no violation at all.
func (n Neighbor) Passes() bool { return n.Result.Verdict == checkers.Holds }

// IsCauseOf reports whether the effect that the neighbor lacks is a cause of a failure: it passes, or fails in another way.
func (n Neighbor) IsCauseOf(failed *runner.Result) bool {
	return n.Passes() || n.Result.Verdict == checkers.Violated && !n.Result.Violations[0].SameKind(&failed.Violations[0])
}

func outcomeOf(r *run, neighbor *runner.Result) string {
	switch {
	case neighbor.Verdict == checkers.Holds:
		return passes
	case neighbor.Verdict == checkers.Unknown:
		return noVerdict
	case neighbor.Violations[0].SameKind(r.violation):
		return failsToo
	}
	return failsOtherwise
}
