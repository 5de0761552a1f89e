// Package buggify lets code on a simulated machine offer faults of its own. It is for fakes of a store, a bucket or a
// queue, whose failures the simulated network and disk can't produce:
//
//	func (s *fakeStore) Put(key, value string) error {
//		s.values[key] = value
//		if buggify.Offer("Put is done, but reported as failed") {
//			return context.DeadlineExceeded
//		}
//		return nil
//	}
//
// It works in the function of a machine and in a program, and imports only the standard library. Nodes call Env.Buggify
// instead.
package buggify

import (
	"cmp"
	"strings"
)

// Offer reports whether the fault with this name is to occur now. It is false outside of a simulation, before the faults
// of a run begin, and after they have ended.
//
// A search makes it true for some of the calls in half of its runs. A failure is shrunk to the calls that matter, and its
// report names them. Saved failures have the name too, so keep it constant. Only its first 200 bytes count.
func Offer(name string) bool {
	// The name must fit into a path, and into the JSON of a saved failure.
	const longest = 200
	name = strings.ToValidUTF8(name[:min(len(name), longest)], "?")
	name = strings.ReplaceAll(name, "\x00", "?")
	return exists(directory + cmp.Or(name, "unnamed"))
}

// directory is one that only the simulated kernel has. A file exists in it for one call of access at a time.
const directory = "/proc/seedbed/buggify/"
