// Package envelope finds out what a message is if its type does not say so, as when a library has one type for all.
package envelope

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

// Is reports whether a name in a fault selects the kind. "Packet", "Vote" and "Packet(Vote)" all select Packet(Vote).
func (k Kind) Is(name string) bool {
	if k.Inner == "" {
		return name == k.Type
	}
	return name == k.Type || name == k.Inner || name == k.String()
}

// Names returns the distinct names that select the kind.
func (k Kind) Names() []string {
	switch k.Inner {
	case "":
		return []string{k.Type}
	case k.Type:
		return []string{k.Type, k.String()}
	}
	return []string{k.Type, k.Inner, k.String()}
}
