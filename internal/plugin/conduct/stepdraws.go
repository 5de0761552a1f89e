package conduct

import (
	"strings"

	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/sim/choice"
)

// The key of a choice counts the earlier ones of its topic, so it changes when a step is deleted. A list therefore keeps
// the answers with the steps that have got them.

// freshNumbers answers the calls of Rand that the list knows nothing of. It must never give a number that another step
// has kept from an earlier run, since two IDs would then be equal. So it is no seed that a search uses.
const freshNumbers = choice.Seed(0x6c697374_5f72616e)

// A drawnTopic counts the choices of a topic in one step.
type drawnTopic struct {
	domain, subject string
	count           int
}

// Choose implements [choice.Source].
func (l *Log) Choose(topic *choice.Topic, index, n uint64) uint64 {
	listed := !l.list.Observe && (l.open || l.ended)
	latency := topic.Domain == "network latency"
	random := topic.Domain == "rand"
	step := l.running()
	switch {
	case latency && listed: // the list says when a message arrives
		return 0
	case latency, l.ofWorkload(topic):
		return l.base.Choose(topic, index, n)
	case step == nil && listed:
		return l.chooseUnlisted(topic, index, n)
	case step == nil:
		return l.base.Choose(topic, index, n)
	}

	draw := l.current.nextDraw(topic)
	given, ok := l.current.answer(draw)
	switch {
	case !listed:
		draw.Value = l.base.Choose(topic, index, n)
	case l.ended:
		draw.Value = l.chooseUnlisted(topic, index, n)
	case ok && topic.Own():
		draw.Value = given % max(n, 1) // if the code has narrowed the range, its numbers must not all become the highest
	case ok:
		draw.Value = min(given, n-1)
	case random && l.scripted: // these stay the same if other steps are added to the script
		draw.Value = l.numbersOfScript().Choose(topic, index, n)
	case random:
		// This index tells the draw from all others of its topic, also in the runs from which the list was made.
		const inStep = 1 << 63 // which no ordinary index reaches
		draw.Value = freshNumbers.Choose(topic, inStep|uint64(step.ID)<<32|uint64(draw.N), n)
	}
	if random || draw.Value != 0 {
		step.Draws = append(step.Draws, draw)
	}
	return draw.Value
}

// numbersOfScript returns the source of the random numbers that a script does not state.
func (l *Log) numbersOfScript() choice.Seed {
	guess := l.list.Guess
	if guess != nil && guess.Script.Loose {
		return freshNumbers + 1 + choice.Seed(guess.Seed)
	}
	return freshNumbers + 1
}

// chooseUnlisted answers a choice that is made outside of the steps of a list.
func (l *Log) chooseUnlisted(topic *choice.Topic, index, n uint64) uint64 {
	if topic.Domain == "rand" && l.ended {
		return freshNumbers.Choose(topic, index, n)
	}
	listHasBegun := len(l.taken) > 0 && !l.taken[0].InTail
	if listHasBegun && topic.Own() {
		// Without some earlier steps, the index may be that of a number which a later step has kept.
		return freshNumbers.Choose(topic, index, n)
	}
	return l.base.Choose(topic, index, n)
}

// ofWorkload reports whether a choice decides on an operation of a client. Those keep their keys without a list's help.
func (l *Log) ofWorkload(topic *choice.Topic) bool {
	a := l.world.Handling()
	if topic.Domain != "rand" || a == nil || a.Client == 0 {
		return topic.Domain == "workload"
	}
	purpose := strings.TrimPrefix(topic.Subject, a.Name)
	return purpose == " operation" || strings.Contains(purpose, " of operation ")
}

// nextDraw counts a choice, and returns its draw without a value.
func (c *currentStep) nextDraw(topic *choice.Topic) steplist.Draw {
	draw := steplist.Draw{Domain: topic.Domain, Subject: topic.Subject}
	if strings.HasPrefix(topic.Domain, "disk ") { // their subjects count files and crashes
		draw.Subject = ""
	}
	for i := range c.topics {
		known := &c.topics[i]
		if known.domain == draw.Domain && known.subject == draw.Subject {
			draw.N = known.count
			known.count++
			return draw
		}
	}
	c.topics = append(c.topics, drawnTopic{draw.Domain, draw.Subject, 1})
	return draw
}

// answer returns the value that the list has for a draw.
func (c *currentStep) answer(draw steplist.Draw) (value uint64, ok bool) {
	for _, given := range c.given {
		draw.Value = given.Value
		if given == draw {
			return given.Value, true
		}
	}
	return 0, false
}
