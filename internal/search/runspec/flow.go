package runspec

import (
	"strconv"
	"strings"

	"seedbed.example/sim/choice"
)

// A Flow is all messages of one kind from one node to another. If To is 0, it is
// those to any node.
type Flow struct {
	From, To int
	Kind     string
}

// IsNetwork reports whether the choices of a domain are about messages.
func IsNetwork(domain string) bool { return strings.HasPrefix(domain, "network ") }

// ParseFlow parses the subject of a choice about a message, such as "1->3 Vote".
func ParseFlow(key choice.Key) (f Flow, ok bool) {
	if !IsNetwork(key.Domain) {
		return f, false
	}
	link, kind, _ := strings.Cut(key.Subject, " ")
	from, to, _ := strings.Cut(link, "->")
	var errFrom, errTo error
	f.From, errFrom = strconv.Atoi(from)
	f.To, errTo = strconv.Atoi(to)
	f.Kind = kind
	return f, errFrom == nil && errTo == nil
}

// OperationPurpose is, by convention, the end of the subject for which a client draws each of its operations. The answer 0
// means no operation.
const OperationPurpose = " operation"

// ClientOf returns the name of the client that draws an operation with a choice, if the choice is of that sort.
func ClientOf(key choice.Key) (name string, ok bool) {
	name, ok = strings.CutSuffix(key.Subject, OperationPurpose)
	return name, ok && key.Domain == "rand"
}
