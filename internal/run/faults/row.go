package faults

import (
	"reflect"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
)

// A row has all that the profiles, the limits, the search and the reports know about a kind of fault. Each type of fault
// returns its own from its method row, and kind.go lists the types. [ClockStep] and [Pause] are short examples.
//
// The first four fields are required, and so is one of generator and drawnBy. TestRowsAreComplete checks that.
type row struct {
	id        faultkind.ID // its name in plan files; a constant is needed only if other code names the kind
	family    string       // one of the values of [Kind.Family]
	summary   string       // what happens
	standsFor string       // what causes it in real systems

	// The next fields say how it is drawn.

	// generator draws its faults; the table sets its kind. Unless onRequest or drawnBy is set, the profiles "chaos", "swarm"
	// and "mix" have it, so a new one changes the runs of their seeds.
	generator generator

	// onRequest says that a correct system may assume that it never happens. Then each profile with faults draws the kind if
	// [Shape.With] has it, and otherwise only a profile that is made for it does.
	onRequest bool

	// drawnBy, unless it is "", says where its faults come from if the profiles do not simply use its generator.
	drawnBy string

	// ofSearch says that nobody writes it into a plan, so that package sim/faults has no name for it.
	ofSearch bool

	// aim, unless it is nil, lets a [Place] aim it at one operation, and lets sweeps try it at each.
	aim *aim

	// The next fields say which entries of [Shape.Without] exclude it.

	// effects are the other kinds whose effect it has. Whoever excludes one of those can't be expected to survive this. A
	// kind that loses messages or the memory of a server must have "loss" or "crash" here.
	effects []faultkind.ID

	// relative, unless it is "", says that the kind asks more of a system than that one does. Unless it is requested,
	// it is not drawn if its relative is excluded.
	relative faultkind.ID

	// part, unless it is "", is the kind of the single faults that it consists of. Shrinking may replace it by those.
	part faultkind.ID

	// The next fields say what it does to its victims, which are those in its field Node or Nodes.

	takesDown   bool // they may do nothing at all, so they count for [Shape.MaxDown]
	lingers     bool // its effect may outlast its entry
	harmless    bool // it leaves their memory, disk and clock alone, as all of [Links] do, so it may hit [Shape.Reliable]
	damagesData bool // it may destroy what they have synced, so they need not recover

	// The next fields say what its entries need, and what they leave in a trace.

	needsEnd  bool // an entry must have a duration, since what it holds back would never arrive otherwise
	afterBoot bool // even at the time 0 it begins only when the nodes have booted, as any pause must
	notesHits bool // each thing that it hits is noted with NoteEffect under its id, and reports show those notes

	// worst returns its worst fault for one of three servers. TestClustersRecoverFromTheWorstFaults checks that nothing is
	// left of that when the faults have ended. It is required unless profiles of nodes never draw the kind, or it destroys data.
	worst func(node sim.NodeID, s Shape) Fault
}

// These are for [row.worst].
const (
	hour    = Duration(time.Hour)
	century = Duration(876_000 * time.Hour)
)

// A type of fault has the methods of the following interfaces only if they apply to it.
type (
	// A checker has rules for its fields beyond those in their tags: see [Parameter].
	checker interface{ check(Shape) error }

	// A preparer must do something before the servers boot.
	preparer interface{ prepare(*Injector) }

	// A selector affects the messages of some types from some senders, where none stands for all. It has had an effect
	// only if such a message was sent while it lasted.
	selector interface {
		selection() (kinds []string, from []int)
	}

	// A separator does not simply take down its victims. Without the servers that down returns, all others are up and reach
	// each other. [Shape.MaxDown] limits their number.
	separator interface {
		down(servers int) []sim.NodeID
	}

	// A clockChanger says by how much it changes the clocks of its node while it lasts for some time: their speed in parts per
	// million, and the wall clock. [Shape.MaxDrift] and [Shape.MaxOffset] limit those.
	clockChanger interface {
		clockError(length time.Duration) (drift int, offset time.Duration)
	}

	// A delayer keeps messages waiting in a way that the network does not cut short. It says for how long at most, if its entry
	// has some length. [Shape.MaxDelay] limits that.
	delayer interface {
		longestDelay(length time.Duration) time.Duration
	}

	// A selfLimiter has fields with which it keeps the limits of a shape, and returns itself with those set.
	selfLimiter interface{ within(Shape) Fault }

	// A simplifier has its own variants for shrinking. Other faults are simplified field by field.
	simplifier interface{ simpler() []Fault }
)

// victimsField returns the index of the field Node or Nodes of a type of fault, or -1.
func victimsField(sample Fault) int {
	// A Point has both fields, and its Node is only the trigger.
	for _, name := range []string{"Nodes", "Node"} {
		field, ok := reflect.TypeOf(sample).FieldByName(name)
		if ok {
			return field.Index[0]
		}
	}
	return -1
}

// victimsOf returns the nodes that a fault hits.
func victimsOf(f Fault) []sim.NodeID {
	index := kindOfFault(f).victims
	if index < 0 {
		return nil
	}
	field := reflect.ValueOf(f).Field(index)
	if field.Kind() == reflect.Slice {
		return field.Interface().([]sim.NodeID)
	}
	return []sim.NodeID{field.Interface().(sim.NodeID)}
}

// The following functions are no methods of [Kind], because users would see those.

// VictimsOf returns the servers that a fault names as its victims.
func VictimsOf(f Fault) []sim.NodeID { return victimsOf(f) }

// IsOnRequest reports whether a kind is drawn only on request.
func IsOnRequest(k Kind) bool { return k.onRequest }

// DrawnBy says where the faults of a kind come from. It is "" if the profile "swarm" can draw them.
func DrawnBy(k Kind) string { return k.drawnBy }

// IsOfSearch reports whether only the search makes faults of a kind.
func IsOfSearch(k Kind) bool { return k.ofSearch }

// NotesHits reports whether a trace has an event with the name of a kind for each thing that a fault of the kind hits.
func NotesHits(id faultkind.ID) bool { return kindWithID(id).notesHits }

// Worst returns the worst fault of a kind for one of three servers, or nil if a cluster of nodes can't have the kind, or need
// not recover from it. The shape must have a type of message and an alternative.
func Worst(k Kind, node sim.NodeID, s Shape) Fault {
	if k.worst == nil {
		return nil
	}
	return k.worst(node, s)
}
