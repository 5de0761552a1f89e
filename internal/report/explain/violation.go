package explain

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/prose"
)

// lastLine returns the line of the violation, or says that there is none.
func (r *run) lastLine(finding string) Line {
	if r.violation == nil {
		return Line{At: r.to, Text: "the run ends without a violation"}
	}
	l := Line{At: r.to, Text: r.describeViolation(finding), Violation: true}
	if r.detected != nil {
		l.Event = r.detected.ID
	}
	return l
}

// describeViolation returns the checker, the property and the details.
func (r *run) describeViolation(finding string) string {
	message := r.violation.Message
	switch c := r.counterexample(); {
	case c != nil && c.Reason != "":
		message = c.Reason
	case c != nil && checkname.Is(r.violation.Checker, checkname.Linearizability):
		message = "no order of these operations explains the last answer"
	case c != nil:
		message = prose.FirstLines(message, 1) // the others are the operations
	case r.stalled():
		message = prose.FirstLines(cmp.Or(finding, r.detected.Detail), 1)
	case r.detected != nil:
		message = cmp.Or(finding, r.detectedMessage())
	}
	if !strings.HasPrefix(message, r.violation.Kind) && !strings.HasPrefix(message, strconv.Quote(r.violation.Kind)) {
		message = r.violation.Kind + ": " + message
	}
	message, _, _ = strings.Cut(message, "\n"+outputHeading) // it would be cut off
	return r.violation.Checker + ": " + prose.FirstLines(message, maxMessageLines)
}

// maxMessageLines limits the message of a violation: a panic has its stack.
const maxMessageLines = 6

// outputHeading is before the last output of a program, in the message of a violation.
const outputHeading = "Its last output:"

// selfEvident are the names of checks that say by themselves what has gone wrong.
var selfEvident = []checkname.Name{
	checkname.Linearizability, checkname.Isolation, checkname.Liveness, checkname.Durability, checkname.Invariant,
	checkname.Invariants, checkname.Objectives, checkname.Panic, checkname.RecoveredPanic, checkname.DataRace,
	checkname.Deadlock, checkname.Budget, checkname.EventLimit,
}

// CheckTitle returns the words with which a report names a check that has failed, before a colon and its message. A bare
// name such as "always" or "log" would read as a part of that message.
func CheckTitle(checker string) string {
	if checkname.Is(checker, selfEvident...) {
		return checker
	}
	if checkname.Is(checker, checkname.Always, checkname.Never) { // the message has the name of the assertion
		return "assertion failed"
	}
	return fmt.Sprintf("check %q failed", checker)
}

// Titled returns a violation of the form "checker: message" with its [CheckTitle].
func Titled(checker, violation string) string {
	return CheckTitle(checker) + strings.TrimPrefix(violation, checker)
}
