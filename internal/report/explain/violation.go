package explain

import (
	"strconv"
	"strings"

	"seedbed.example/internal/base/prose"
)

// addViolation adds the violation and what led to it.
func (x *explainer) addViolation() {
	switch {
	case x.violation == nil:
		x.add(x.to, last, "the run ends without a violation")
		return
	case x.counterexample() != nil:
		x.addOperations()
	case x.stalled():
		x.addWaiting()
	case x.violation.Checker == "postgres": // its transactions say more than the packets
	case x.detected != nil:
		x.addOtherClients()
	}
	x.addSubject()
	x.lines = append(x.lines, line{Line{At: x.to, Text: x.describeViolation(), Violation: true}, last})
}

// describeViolation returns the checker, the property and the details.
func (x *explainer) describeViolation() string {
	message := x.violation.Message
	switch c := x.counterexample(); {
	case c != nil && c.Reason != "":
		message = c.Reason
	case c != nil && x.violation.Checker == "linearizability":
		message = "no order of these operations explains the last answer"
	case c != nil:
		message = prose.FirstLines(message, 1) // the others are the operations
	case x.stalled():
		message = prose.FirstLines(x.detected.Detail, 1)
	case x.detected != nil:
		message = x.detected.Detail
	}
	if !strings.HasPrefix(message, x.violation.Kind) && !strings.HasPrefix(message, strconv.Quote(x.violation.Kind)) {
		message = x.violation.Kind + ": " + message
	}
	message, _, _ = strings.Cut(message, "\n"+outputHeading) // it would be cut off
	return x.violation.Checker + ": " + prose.FirstLines(message, maxMessageLines)
}

// maxMessageLines limits the message of a violation: a panic has its stack.
const maxMessageLines = 6
