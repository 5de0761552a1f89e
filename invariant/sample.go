package invariant

import (
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/sim/choice"
)

// A second node for each message would make a run ten times as slow. A search has many runs, so each takes a sample. Like
// the faults, it prefers what is rare: a wrong step is mostly one of an election or a recovery.

// A sampler counts the occasions of a rule.
type sampler struct {
	classes []occasionClass
}

// An occasionClass is the messages of one kind that have one cause.
type occasionClass struct {
	kind, cause string
	isNew       bool // they promise more than the last second node has kept
	count       uint64
	topic       choice.Topic
}

const (
	// The n-th occasion of a class is sampled with a chance of 1/n, times this percentage.
	newPercent     = 100
	routinePercent = 25

	// One run in so many starts no second node. Those may call hooks that change variables outside of the function that
	// builds the world, and nothing shows whether that has hidden a violation.
	undisturbedOneIn = 8

	flipOneIn = 3 // of the sampled occasions has a flipped bit too

	// A second node takes about as long as so many events of a run, and one more for so many bytes on its disk.
	eventsPerStart = 16
	bytesPerEvent  = 64

	// Second nodes may take so many events, and a percentage of those that the run has had.
	eventsAtFirst = 150
	eventsPercent = 20

	mostClasses = 128 // since kinds may be made of data
)

// draw reports whether an occasion is in the sample, and returns a random number for it.
func (s *sampler) draw(c *checker, rule string, occasion send, isNew bool) (random uint64, sampled bool) {
	if c.salt%undisturbedOneIn == 0 {
		return 0, false
	}
	class := s.classOf(rule, occasion, isNew)
	class.count++
	percent := uint64(routinePercent)
	if isNew {
		percent = newPercent
	}
	random = c.salt.Choose(&class.topic, class.count, 100*class.count*flipOneIn)

	// The first occasion of a class may be the only one, so it does not wait for the budget.
	budget := eventsAtFirst + c.world.Counts().Events*eventsPercent/100
	affordable := c.spent <= budget || class.count == 1 && c.spent <= 2*budget
	return random, affordable && random/flipOneIn < percent
}

func (s *sampler) classOf(rule string, occasion send, isNew bool) *occasionClass {
	for i := range s.classes {
		class := &s.classes[i]
		if class.isNew == isNew && class.kind == occasion.kind && class.cause == occasion.cause || i == mostClasses {
			return class
		}
	}
	subject := rule + ": " + occasion.kind + " after " + occasion.cause
	if isNew {
		subject += ", new"
	}
	s.classes = append(s.classes, occasionClass{occasion.kind, occasion.cause, isNew, 0, choice.NewTopic("sample", subject)})
	return &s.classes[len(s.classes)-1]
}

// charge counts the cost of a second node that is started on a disk.
func (c *checker) charge(disk *simdisk.Disk) {
	cost := uint64(eventsPerStart)
	root := disk.Root()
	for _, name := range root.Names() {
		cost += uint64(root.Entry(name).Size()) / bytesPerEvent
	}
	c.spent += cost
	c.world.AddWork(cost)
}
