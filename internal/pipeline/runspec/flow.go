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
