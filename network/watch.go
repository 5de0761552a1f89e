package network

import "seedbed.example/internal/base/sketch"

func init() {
	//seedbed:allow it never changes
	sketch.WatchCuts = func(n any, f func(uint64, []int, []int, bool)) { n.(*Network).watcher = f }
}

// noteCut tells the recording of a run that a condition which cuts links begins or ends.
func (n *Network) noteCut(h Handle, c Condition, begins bool) {
	if n.watcher != nil && len(c.Kinds) == 0 {
		n.watcher(uint64(h), c.From, c.To, begins)
	}
}
