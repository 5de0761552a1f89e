package history

// Linearizable reports whether the answers can be right: whether every read returned the value that was written last before it.
func Linearizable(history []Operation) bool {
	for _, op := range history {
		if !op.Write && op.Value != lastBefore(op.Call, history) {
			return false
		}
	}
	return true
}

// lastBefore returns the value of the last write that had returned at this time.
func lastBefore(time int, history []Operation) string {
	var last Operation
	for _, op := range history {
		if op.Write && op.Return < time && op.Return > last.Return {
			last = op
		}
	}
	return last.Value
}
