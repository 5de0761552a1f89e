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
}

// lastLine returns the line of the violation, or says that there is none.
func (r *run) lastLine() Line {
	if r.violation == nil {
		return Line{At: r.to, Text: "the run ends without a violation"}
	}
	l := Line{At: r.to, Text: r.describeViolation(), Violation: true}
	if r.detected != nil {
		l.Event = r.detected.ID
	}
	return l
}

// describeViolation returns the checker, the property and the details.
func (r *run) describeViolation() string {
	message := r.violation.Message
	switch c := r.counterexample(); {
	case c != nil && c.Reason != "":
		message = c.Reason
	case c != nil && r.violation.Checker == "linearizability":
		message = "no order of these operations explains the last answer"
	case c != nil:
		message = prose.FirstLines(message, 1) // the others are the operations
	case r.stalled():
		message = prose.FirstLines(r.detected.Detail, 1)
	case r.detected != nil:
		message = r.detected.Detail
	}
	if !strings.HasPrefix(message, r.violation.Kind) && !strings.HasPrefix(message, strconv.Quote(r.violation.Kind)) {
		message = r.violation.Kind + ": " + message
	}
	message, _, _ = strings.Cut(message, "\n"+outputHeading) // it would be cut off
	return r.violation.Checker + ": " + prose.FirstLines(message, maxMessageLines)
}

// maxMessageLines limits the message of a violation: a panic has its stack.
const maxMessageLines = 6
