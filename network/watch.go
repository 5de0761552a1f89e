package network

// noteCut tells the recording of a run that a condition which cuts links begins or ends.
func (n *Network) noteCut(h Handle, c Condition, begins bool) {
	if n.watcher != nil && len(c.Kinds) == 0 {
		n.watcher(uint64(h), c.From, c.To, begins)
	}
}
