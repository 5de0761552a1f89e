// Package envelope finds out what a message is if its type does not say so, as when a library has one type for all.
package envelope

import (
	"slices"
	"strings"
)

// A Kind is the type of a message, and what the message says that it is.
type Kind struct {
	Type  string
	Inner string // "" unless the type is an envelope
}

// String returns a name that no other kind has, such as "Packet(Vote)".
func (k Kind) String() string {
	if k.Inner == "" {
		return k.Type
	}
	return k.Type + "(" + k.Inner + ")"
}

// ParseKind is the inverse of [Kind.String].
func ParseKind(name string) Kind {
	outer, inner, _ := strings.Cut(name, "(")
	return Kind{Type: outer, Inner: strings.TrimSuffix(inner, ")")}
}

// Is reports whether a name in a fault selects the kind. "Packet", "Vote" and "Packet(Vote)" all select Packet(Vote), and so does
// either part of an inner kind with a dot.
func (k Kind) Is(name string) bool {
	if name == k.Type || k.Inner == "" {
		return name == k.Type
	}
	// This is asked for each message while a fault waits for one, so it builds no string.
	rest, hasType := strings.CutPrefix(name, k.Type)
	isFull := hasType && len(rest) == len(k.Inner)+len("()") && rest[0] == '(' && rest[1:len(rest)-1] == k.Inner
	first, second, _ := strings.Cut(k.Inner, ".")
	return isFull || name == k.Inner || name == first || name == second && name != ""
}

// Names returns the distinct names that select the kind. The first is that of its type.
func (k Kind) Names() []string {
	names := []string{k.Type}
	first, second, _ := strings.Cut(k.Inner, ".")
	for _, name := range []string{k.String(), k.Inner, first, second} {
		if name != "" && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}
