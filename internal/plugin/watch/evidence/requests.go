package evidence

import (
	"slices"
	"strconv"
	"strings"
)

// A Request is something that a test asks of its runs, and that a run may do without. Each run has an item for it, which
// counts 1 if the run has used it, and otherwise 0. So a sum of 0 says that it was not tested, whatever has made the runs.
type Request struct {
	Field Field
	Name  string // of one element of the field, quoted; "" if the field counts as a whole
}

// A Field is the part of a test that makes a [Request]. Saved hunts have these words.
type Field string

// The fields.
const (
	SetupActions    Field = "Setup.Actions"
	SetupCore       Field = "Setup.Core"
	SetupFaults     Field = "Setup.Faults"
	SetupInterleave Field = "Setup.Interleave"
	SetupKinds      Field = "Setup.Kinds"
	SetupOperators  Field = "Setup.Operators"
	SetupPoints     Field = "Setup.Points"
	SetupRest       Field = "Setup.Rest"
	SetupRestDown   Field = "Setup.RestDown"
	SetupWith       Field = "Setup.With"

	// EnvBuggify has the alternatives that nodes have asked about, and those of Setup.Alternatives.
	EnvBuggify Field = "Env.Buggify"

	// SetupCheck is requested by a run whose clients record answers, if it lacks a Check. An assertion, an invariant or
	// another check can stand in for that.
	SetupCheck Field = "Setup.Check"

	// MadeCheck has the checks that the test has made with package scenarios, by the names of their functions. They are
	// requested like SetupCheck, and a run has used one if it was called.
	MadeCheck Field = "check"

	// MessageKind has the kinds of message that Setup.Kinds, a condition of the network or World.AtSend names. A run has
	// used one if it was sent.
	MessageKind Field = "message"

	// Invariant has the rules that are about disks. A run has used one if that was false of a server with an empty disk.
	Invariant Field = "invariant"

	// Claims has the rules about the values of keys. A run has used one if a key was said twice.
	Claims Field = "rule"

	// Votes has the rules about chosen values. A run has used one if a key was chosen in two ballots.
	Votes Field = "invariant.Chosen"

	// Optional has the invariants and the conditions of Sometimes that a world need not reach. A run has used one if it did.
	Optional Field = "World.Optional"
)

const requested = "runs had the requested "

// CountUse adds the item of one run for a field, or for its element with a name.
func (e *Evidence) CountUse(field Field, name string, used bool) {
	item := Item{What: requested + string(field)}
	if name != "" {
		item.What += " " + strconv.Quote(name)
	}
	if used {
		item.Count = 1
	}
	e.AddItem(item)
}

func (i Item) countsUses() bool { return strings.HasPrefix(i.What, requested) }

// Unused returns the requests that no run has used, sorted by their fields and names.
func (e *Evidence) Unused() []Request {
	var unused []Request
	for _, item := range slices.Backward(e.Items) {
		request, ok := strings.CutPrefix(item.What, requested)
		if ok && item.Count == 0 {
			field, name, _ := strings.Cut(request, " ")
			unused = append(unused, Request{Field(field), name})
		}
	}
	return unused
}
