package explain

import (
	"slices"
	"strings"

	"seedbed.example/sim"
)

// Anchors are the steps that any story of a failure needs, whatever the protocol is. The bug itself is often the same in
// a passing neighbor, such as an answer before the sync, so the differences between the runs are not enough.

// How many anchors there are of each sort.
const (
	maxChain   = 6
	maxHit     = 6
	maxLedTo   = 8
	maxWriters = 4
	maxLate    = 3

	maxAnswering   = 2 // crashed nodes
	maxBeforeCrash = 2 // for each of them
)

// chain returns the step in which the violation shows, and those whose messages have led to it, the latest first.
func (x *explainer) chain() []*step {
	c := x.counterexample()
	switch {
	case c != nil:
		return x.handlersOf(&c.Unexplained)
	case x.detected != nil && !x.stalled():
		return chainTo(x.steps().of[x.detected.Cause], 0)
	}
	return nil
}

// chainTo returns a step and the senders before it, back to a timer or to the event with an ID.
func chainTo(s *step, after uint64) (chain []*step) {
	for ; s != nil && s.ID > after && len(chain) < maxChain; s = s.sender {
		chain = append(chain, s)
	}
	return chain
}

// hitSteps returns the steps in which a fault has had an effect: on a message that they sent, on their disk, or by ending
// them. Of many, it returns the first, and the latest ones that are no repetitions.
func (x *explainer) hitSteps() []*step {
	hit := x.stepsWhere(x.isHit)
	if len(hit) <= maxHit {
		return hit
	}
	if len(x.passing) == 0 { // nothing says that these faults matter
		return nil
	}
	hit = x.withoutRepetitions(hit)
	if len(hit) <= maxHit {
		return hit
	}
	// A lasting fault hits all that is sent. What is special is more likely to matter than what is sent regularly.
	special := slices.DeleteFunc(slices.Clone(hit[1:]), func(s *step) bool { return !s.loud() && s.sender == nil })
	return append(hit[:1], lastOf(special, maxHit-1)...)
}

func (x *explainer) isHit(s *step) bool {
	return slices.ContainsFunc(s.did, func(e *sim.TraceEvent) bool {
		switch e.Kind {
		case sim.SendEvent:
			return x.fate(e) != ""
		case sim.CrashEvent:
			return true
		case sim.FaultEvent:
			return e.Name == "buggify"
		}
		return diskFault(e)
	})
}

// lateSteps returns the last steps that have received a message long after it was sent, on the nodes of a chain. Such a step
// often does nothing that can be seen, and only overwrites what is newer.
func (x *explainer) lateSteps(chain []*step) []*step {
	late := x.stepsWhere(func(s *step) bool {
		onChain := slices.ContainsFunc(chain, func(other *step) bool { return other.Node == s.Node })
		return x.isLate(s) && onChain
	})
	return lastOf(late, maxLate)
}

func (x *explainer) isLate(s *step) bool {
	return s.Kind == sim.DeliverEvent && x.late(s.TraceEvent) != ""
}

// lostWriters returns, for each crash that has lost or torn writes, the first and the last step that made them.
func (x *explainer) lostWriters() (writers []*step) {
	unsynced := make(map[file][]*step)
	for i := range x.events {
		e := &x.events[i]
		if e.Kind != sim.DiskEvent || e.At > x.to {
			continue
		}
		_, failure := fileOf(e)
		f, s := file{e.Node, x.nameOfFile(e)}, x.steps().of[e.ID]
		switch {
		case e.Name == "write" && s != nil:
			unsynced[f] = append(unsynced[f], s)
		case e.Name == "sync" && failure == "":
			delete(unsynced, f)
		case e.Name == "rename" && s != nil && failure == "":
			from, to, _ := strings.Cut(f.name, " to ")
			unsynced[file{e.Node, to}] = unsynced[file{e.Node, from}]
			delete(unsynced, file{e.Node, from})
			unsynced[file{e.Node, rootDirectory}] = append(unsynced[file{e.Node, rootDirectory}], s)
		case e.Name == "undo":
			f.name = rootDirectory
			fallthrough
		case e.Name == "lose" || e.Name == "tear":
			lost := unsynced[f]
			if len(lost) > 0 {
				writers = append(writers, lost[0], lost[len(lost)-1])
			}
			delete(unsynced, f)
		}
	}
	return lastOf(slices.Compact(writers), maxWriters)
}

// lastAnswers returns the last steps in which nodes have answered others before the latest crashes. What such a step has
// promised may have been only in memory, and then no lost write points to it.
func (x *explainer) lastAnswers() (answers []*step) {
	var crashes []*sim.TraceEvent
	for i := range x.events {
		e := &x.events[i]
		if isCrash(e) && e.At <= x.to {
			crashes = append(crashes, e)
		}
	}
	for _, crash := range lastOf(crashes, maxAnswering) {
		before := x.stepsWhere(func(s *step) bool {
			return s.Node == crash.Node && s.ID < crash.ID && s.sender != nil && s.has(sim.SendEvent)
		})
		const lookBack = 100 // enough to get past heartbeats
		answers = append(answers, lastOf(x.withoutRepetitions(lastOf(before, lookBack)), maxBeforeCrash)...)
	}
	return answers
}

// ledTo returns the steps that have received the messages of others, up to the violation.
func (x *explainer) ledTo(senders []*step) (receivers []*step) {
	for _, s := range senders {
		for _, r := range s.receivers {
			if r.At <= x.to && !r.idle() {
				receivers = append(receivers, r)
			}
		}
	}
	return lastOf(receivers, maxLedTo)
}

// stepsWhere returns the steps up to the violation that match.
func (x *explainer) stepsWhere(match func(*step) bool) (found []*step) {
	for _, s := range x.steps().all {
		if s.At <= x.to && match(s) {
			found = append(found, s)
		}
	}
	return found
}

func lastOf[T any](all []T, n int) []T { return all[max(0, len(all)-n):] }
