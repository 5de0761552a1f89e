package stepshrinker

import (
	"slices"

	"seedbed.example/internal/plugin/conduct/steplist"
)

// minimize applies the reductions until none makes the list shorter. The costly ones are tried only when the others have
// nothing left to do.
func (m *minimizer) minimize() {
	reductions := []func(){m.deleteCheaply, m.postponeOperations, m.joinChains}
	for next := 0; next < len(reductions) && m.running(); {
		length := m.cost.length
		reductions[next]()
		next++
		if m.cost.length < length {
			next = 0
		}
	}
}

func (m *minimizer) deleteCheaply() {
	// The long periods in which nothing of interest happens go first, which makes all other trials cheap.
	const longPeriod = 32
	m.deleteFaults()
	m.eachBlock(longPeriod, m.deleteBlock)
	m.deleteRounds()
	m.deleteAlike()
	m.eachBlock(1, m.deleteBlock)
	m.hasten()
}

// deleteFaults deletes single entries of the plan.
func (m *minimizer) deleteFaults() {
	for i := len(m.best.plan) - 1; i >= 0; i-- {
		m.try(candidate{plan: slices.Concat(m.best.plan[:i], m.best.plan[i+1:]), steps: m.best.steps})
	}
}

// deleteRounds cuts out all from the first firing of a timer up to a later one. A protocol may have done the same work many
// times before its failure, such as to commit blocks, and the rest fits only if a whole number of those rounds goes.
func (m *minimizer) deleteRounds() {
	const longList = 100
	for to := len(m.best.steps) - 1; to > 0 && len(m.best.steps) >= longList; to = min(to-1, len(m.best.steps)-1) {
		steps := m.best.steps
		later := steps[to]
		from := slices.IndexFunc(steps[:to], func(s steplist.Step) bool {
			return s.Do == steplist.Timer && later.Do == steplist.Timer && s.Node == later.Node && s.Name == later.Name
		})
		if from < 0 {
			continue
		}
		rest := m.withoutEffects(func(i int) bool { return from <= i && i < to })[from:]
		m.trySteps(steps[:from], earlierBy(later.At-steps[from].At, rest))
	}
}

// deleteAlike deletes all steps of a node, all of one type, and all of one type on one link.
func (m *minimizer) deleteAlike() {
	type class struct {
		node, from int
		name       string
	}
	for _, classOf := range []func(steplist.Step) class{
		func(s steplist.Step) class { return class{node: s.Node} },
		func(s steplist.Step) class { return class{name: s.Name} },
		func(s steplist.Step) class { return class{s.Node, s.From, s.Name} },
	} {
		seen := make(map[class]bool)
		for _, sample := range m.best.steps {
			deleted := classOf(sample)
			if !seen[deleted] {
				seen[deleted] = true
				m.trySteps(m.withoutEffects(func(i int) bool { return classOf(m.best.steps[i]) == deleted }))
			}
		}
	}
}

// withoutEffects returns the best list without some steps, and without the deliveries that these have caused.
func (m *minimizer) withoutEffects(deleted func(index int) bool) (rest []steplist.Step) {
	gone := make(map[int]bool)
	for i, s := range m.best.steps {
		if deleted(i) || s.Do == steplist.Deliver && gone[s.By] {
			gone[s.ID] = true
		} else {
			rest = append(rest, s)
		}
	}
	return rest
}

// eachBlock calls f with ever smaller parts of the best list, which f may shorten.
func (m *minimizer) eachBlock(smallest int, f func(from, to int)) {
	for size := len(m.best.steps); size >= smallest; size /= 2 {
		for to := len(m.best.steps); to > 0 && m.running(); to = min(to-size, len(m.best.steps)) {
			f(max(to-size, 0), to)
		}
	}
}

// deleteBlock deletes consecutive steps with their effects. Failing that, those effects get other messages of their type.
func (m *minimizer) deleteBlock(from, to int) {
	if !m.trySteps(m.withoutEffects(func(i int) bool { return from <= i && i < to })) {
		m.cut(from, to)
	}
}

// cut deletes consecutive steps. Failing that, it also deletes their time, in which timers would fire.
func (m *minimizer) cut(from, to int) {
	head, rest := m.best.steps[:from], m.best.steps[to:]
	began := m.best.steps[from].At
	if m.trySteps(head, rest) || len(rest) == 0 || rest[0].At <= began {
		return
	}
	m.trySteps(head, earlierBy(rest[0].At-began, rest))
}

func earlierBy(d steplist.Time, steps []steplist.Step) []steplist.Step {
	earlier := slices.Clone(steps)
	for i := range earlier {
		earlier[i].At = max(earlier[i].At-max(d, 0), 0)
	}
	return earlier
}

// hasten lets steps happen as early as they can. Such a list still applies when the timeouts of the code change.
func (m *minimizer) hasten() {
	m.eachBlock(1, func(from, to int) {
		steps := slices.Clone(m.best.steps)
		for i := from; i < to; i++ {
			steps[i].At = 0
		}
		m.trySteps(steps)
	})
}

// joinChains moves a chain of deliveries to just after the step that has caused it, or that step to just before the chain.
// A reader can then follow one thing at a time.
func (m *minimizer) joinChains() {
	for first := 1; first < len(m.best.steps) && m.running(); first++ {
		steps := m.best.steps
		cause := slices.IndexFunc(steps[:first-1], func(s steplist.Step) bool { return s.ID == steps[first].By })
		if steps[first].Do != steplist.Deliver || cause < 0 {
			continue
		}
		end := first + 1
		for end < len(steps) && steps[end].Do == steplist.Deliver && steps[end].By == steps[end-1].ID {
			end++
		}
		between := steps[cause+1 : first]
		if !m.trySteps(steps[:cause+1], steps[first:end], between, steps[end:]) {
			m.trySteps(steps[:cause], between, steps[cause:cause+1], steps[first:])
		}
	}
}
