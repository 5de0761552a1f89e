package checkers

import "fmt"

// A Decision records that a participant learned a decided value.
type Decision struct {
	Who   string // the participant: "node 2"
	Slot  uint64 // the instance of consensus, from 1; 0 if there is only one
	Value string // the value that it has learned
}

// Agreement checks the safety of consensus: in each slot only one value is
// decided, and it was proposed (Lamport, "Paxos Made Simple", section 2.1).
// Decisions are in the order in which they were learned; a participant may
// learn the same decision many times. Proposed lists all proposed values, of
// all slots. If the protocol fills slots with values of its own, they belong
// there too.
//
// Kinds:
//   - "two values decided": a participant learned another value than the first
//     one learned for the slot. Reported once per value.
//   - "changed decision": the same, and that participant had learned the first
//     value before.
//   - "never proposed": a value was decided that was not proposed. Reported
//     once per slot and value.
//
// Agreement takes linear time.
func Agreement(proposed []string, decisions []Decision) []Violation {
	return append(disagreements(decisions), unproposed(proposed, decisions)...)
}

// disagreements finds the values that differ from the first one of their slot.
func disagreements(decisions []Decision) []Violation {
	firsts := make(map[uint64]Decision)     // by slot
	learnedFirst := make(map[Decision]bool) // decisions for the first value
	reported := make(map[Decision]bool)     // without Who
	var found []Violation
	for _, d := range decisions {
		first, decided := firsts[d.Slot]
		if !decided {
			first, firsts[d.Slot] = d, d
		}
		if d.Value == first.Value {
			learnedFirst[d] = true
			continue
		}
		other := Decision{Slot: d.Slot, Value: d.Value}
		if reported[other] {
			continue
		}
		reported[other] = true
		kind, message := "two values decided", fmt.Sprintf("%s%s learned %q, but %s learned %q", inSlot(d.Slot), first.Who, first.Value, d.Who, d.Value)
		if learnedFirst[Decision{d.Who, d.Slot, first.Value}] {
			kind, message = "changed decision", fmt.Sprintf("%s%s learned %q, and later %q", inSlot(d.Slot), d.Who, first.Value, d.Value)
		}
		found = append(found, Violation{Checker: "agreement", Kind: kind, Message: message})
	}
	return found
}

// unproposed finds the decided values that were not proposed.
func unproposed(proposed []string, decisions []Decision) []Violation {
	known := make(map[string]bool)
	for _, value := range proposed {
		known[value] = true
	}
	reported := make(map[Decision]bool) // without Who
	var found []Violation
	for _, d := range decisions {
		value := Decision{Slot: d.Slot, Value: d.Value}
		if known[d.Value] || reported[value] {
			continue
		}
		reported[value] = true
		found = append(found, Violation{Checker: "agreement", Kind: "never proposed", Message: fmt.Sprintf(
			"%s%s learned %q, which was never proposed", inSlot(d.Slot), d.Who, d.Value)})
	}
	return found
}

// inSlot returns the beginning of a message: "slot 4: ", or "" if there is only
// one instance.
func inSlot(slot uint64) string {
	if slot == 0 {
		return ""
	}
	return fmt.Sprintf("slot %d: ", slot)
}
