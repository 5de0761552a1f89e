package history

// After returns a copy of the history in which some operations of client -1 have succeeded before all others.
// They give objects their initial values:
//
//	h.After(history.Input{F: history.Write, Key: "x", Value: "0"})
//
// If the history begins with such operations, the new ones follow them. A transaction among them may only write
// and append. Isolation levels below strict serializability need not put it first, so package isolation has its
// own option for initial values.
func (h *History) After(initial ...Input) *History {
	const client = -1
	longer := &History{operations: make([]Operation, 0, len(initial)+h.Len())}
	rest := h.Operations()
	for len(rest) > 0 && rest[0].Client == client && rest[0].Return == 0 && rest[0].Returned == longer.sequence+2 {
		longer.operations, rest = append(longer.operations, rest[0]), rest[1:]
		longer.sequence += 2
	}
	for _, in := range initial {
		var out Output
		switch in.F {
		case CAS, Transfer:
			out.Applied = true
		case Propose:
			out = Output{Value: in.Value, Found: true}
		case Txn, Send, Poll, SendPoll:
			out.Value = in.Value
		}
		longer.Return(longer.Invoke(client, 0, in), 0, OK, out)
	}
	added := 2 * uint64(len(initial))
	for _, op := range rest {
		if op.Invoked += added; op.Returned != 0 {
			op.Returned += added
		}
		longer.operations = append(longer.operations, op)
	}
	longer.sequence = h.sequence + added
	if h.checks != nil {
		longer.checks, longer.initial = h.checks, h.initial+added
	}
	return longer
}
