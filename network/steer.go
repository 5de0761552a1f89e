package network

import "seedbed.example/internal/base/steer"

func init() {
	steer.Ordered = func(n any, from, to, kind int) bool { //seedbed:allow it never changes
		_, f := n.(*Network).flow(from, to, kind)
		return f.ordered
	}
}
