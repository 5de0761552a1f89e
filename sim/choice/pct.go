package choice

// A pct is a source for probabilistic concurrency testing (Burckhardt et al.,
// ASPLOS 2010), applied to messages as by Ozkan et al. (OOPSLA 2018). Most
// concurrency bugs need only a few events in an unlikely order. PCT finds them
// by giving events random priorities that rarely change.
//
// Each flow of messages (a link and a message type) and each timer has a random
// priority. A low priority means a long delay: PCT determines the delays of
// messages while a fault delays them, and random durations in nodes and
// clients, such as timeouts. All other choices are answered as by [Seed].
//
// At each step, which is a message or a timer, a flow or timer may drop to the
// lowest priority for the rest of the run. On average this happens a given
// number of times in a run. The original algorithm does it exactly that often,
// but here each answer must depend only on its key.
type pct struct {
	seed    Seed
	changes uint64
	steps   uint64
	flows   map[uint64]*flow // by the hash of their topic; only looked up
}

// A flow is the state of a flow of messages or of a timer.
type flow struct {
	level   uint64 // 0 is the lowest priority
	checked uint64 // steps that were checked for a change
	change  uint64 // the step at which it drops to the lowest priority, if checked
}

// levels is the number of priorities. Each halves the delay of the one below.
const levels = 20

// longChoice is the number of alternatives from which on a choice is taken for
// a duration in nanoseconds.
const longChoice = 1_000_000

// newPCT returns a source that changes priorities about the given number of
// times in the given number of steps.
func newPCT(seed, changes, steps uint64) *pct {
	return &pct{seed: Seed(seed), changes: changes, steps: max(steps, 1), flows: make(map[uint64]*flow)}
}

// Choose implements [Source].
func (p *pct) Choose(topic *Topic, index, n uint64) uint64 {
	switch {
	case topic.Domain == "network delay":
		return max(n>>p.level(topic, index), 1) - 1
	case topic.Domain == "rand" && n >= longChoice:
		// Only half of the duration depends on the priority. If two nodes
		// always had the same election timeout, they would split every vote.
		half := n / 2
		return half>>p.level(topic, index) + p.seed.Choose(topic, index, n-half)
	default:
		return p.seed.Choose(topic, index, n)
	}
}

// level returns the priority of a flow or timer at a step.
func (p *pct) level(topic *Topic, step uint64) uint64 {
	f := p.flows[topic.hash]
	if f == nil {
		drawn := mix(uint64(p.seed)^0x9e3779b97f4a7c15, topic.hash)
		f = &flow{level: 1 + drawn%(levels-1), change: ^uint64(0)}
		p.flows[topic.hash] = f
	}
	for ; f.checked <= step && f.change > step; f.checked++ {
		if mix(uint64(p.seed)^topic.hash, f.checked)%p.steps < p.changes {
			f.change = f.checked
		}
	}
	if step >= f.change {
		return 0
	}
	return f.level
}
