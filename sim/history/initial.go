package history

// After returns a copy of the history in which some operations of client -1 have succeeded before all others.
// They give objects their initial values:
//
//	h.After(history.Input{F: history.Write, Key: "x", Value: "0"})
//
// A transaction among them may only write and append. Isolation levels below strict serializability need not put
// it first, so package isolation has its own option for initial values.
func (h *History) After(initial ...Input) *History {
	longer := &History{operations: make([]Operation, 0, len(initial)+h.Len())}
	for _, in := range initial {
		out := Output{Value: in.Value, Found: in.F == Propose, Applied: true}.used(in.F)
		longer.Return(longer.Invoke(-1, 0, in), 0, OK, out)
	}
	for _, op := range h.operations {
		if op.Invoked += longer.sequence; op.Returned != 0 {
			op.Returned += longer.sequence
		}
		longer.operations = append(longer.operations, op)
	}
	longer.sequence += h.sequence
	return longer
}
