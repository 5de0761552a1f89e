package faults

import (
	"reflect"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
)

// traits say what the faults of a kind do, and when they are drawn. An [Allowance] and the limits know a kind only by
// these.
type traits struct {
	// effects are the other kinds whose effect it has. Whoever excludes one of those can't be expected to survive this.
	effects []faultkind.ID

	// relative, unless it is "", says that the kind asks more of a system than that one does. Unless it is requested,
	// it is not drawn if its relative is excluded.
	relative faultkind.ID

	// part, unless it is "", is the kind of the single faults that it consists of. Shrinking may replace it by those.
	part faultkind.ID

	onRequest bool // it is drawn only if it is requested
	takesDown bool // its victims count for [Shape.MaxDown]
	lingers   bool // its effect may outlast its entry
	harms     bool // it may change the memory, disk or clock of its victims, so that it must spare [Shape.Reliable]

	victims int // the index of its field Node or Nodes, or -1
}

func traitsOf(family string, sample Fault) traits {
	t := traits{harms: family != Links, victims: -1}
	// A Point has both fields, and its Node is only the trigger.
	for _, name := range []string{"Node", "Nodes"} {
		field, ok := reflect.TypeOf(sample).FieldByName(name)
		if ok {
			t.victims = field.Index[0]
		}
	}
	return t
}

func (k Kind) causes(effects ...faultkind.ID) Kind {
	k.traits.effects = effects
	return k
}

func (k Kind) splitsInto(part faultkind.ID) Kind {
	k.traits.part = part
	return k
}

func (k Kind) beyond(relative faultkind.ID) Kind {
	k.traits.relative = relative
	return k
}

func (k Kind) onRequest() Kind {
	k.traits.onRequest = true
	return k
}

func (k Kind) takesDown() Kind {
	k.traits.takesDown = true
	return k
}

func (k Kind) lingers() Kind {
	k.traits.lingers = true
	return k
}

func (k Kind) harmless() Kind {
	k.traits.harms = false
	return k
}

// noTraits are those of an unknown kind.
var noTraits = traits{victims: -1}

// traitsByID returns those of a kind. The caller must not change them.
func traitsByID(id faultkind.ID) *traits {
	i, ok := indexOfID[id]
	if !ok {
		return &noTraits
	}
	return &kinds[i].traits
}

// traitsByFault is traitsByID for the kind of a fault.
func traitsByFault(f Fault) *traits {
	i, ok := kindIndex[reflect.TypeOf(f)]
	if !ok {
		return &noTraits
	}
	return &kinds[i].traits
}

// victimsOf returns the nodes that a fault with these traits hits.
func (t *traits) victimsOf(f Fault) []sim.NodeID {
	if t.victims < 0 {
		return nil
	}
	field := reflect.ValueOf(f).Field(t.victims)
	if field.Kind() == reflect.Slice {
		return field.Interface().([]sim.NodeID)
	}
	return []sim.NodeID{field.Interface().(sim.NodeID)}
}
