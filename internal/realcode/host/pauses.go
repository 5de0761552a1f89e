package host

import (
	"fmt"
	"math/bits"

	"seedbed.example/sim/choice"
)

// pauses decide in which order the goroutines of a program run. The one that has waited longest is
// next. A pause is an exception: a goroutine stands still at a scheduling point while the others
// go on. At most one begins after each event of the machine, so the key of a pause is that of the
// event, and one can be left out without changing the others.
type pauses struct {
	source choice.Source
	life   string
	rate   choice.Rate       // of events with a pause
	step   int               // that the sender of the current message has reached: see Process.Step
	topics map[cause]*events // by what has happened
	last   *events           // those of the event that came last
	points map[string]*uint64

	// The choices of the latest brief pause, and of the latest one at a rare call site.
	brief, rare choice.Key
}

// A cause is a kind of event: "start", "timer" or the sender of a message, and its step.
type cause struct {
	what string
	step int
}

// events are the events of one kind.
type events struct {
	topic  choice.Topic
	count  uint64
	points *uint64 // the most scheduling points that were reached after such an event, of any step
}

func (p *pauses) init(a *actor) {
	rates := [4]choice.Rate{choice.Never, choice.Percent, 5 * choice.Percent, 25 * choice.Percent}
	p.source = a.host.Choices()
	p.life = fmt.Sprintf("%s, life %d", a.Name, a.Life())
	p.rate = rates[choice.NewStream(p.source, "machine pauses", p.life).N(4)]
	if !a.host.surroundings.Purpose.Disturbs() {
		p.rate = choice.Never
	}
	p.topics, p.points = make(map[cause]*events), make(map[string]*uint64)
}

// next returns the scheduling point after an event, counted from 1, at which a goroutine makes a
// pause, and for how many nanoseconds: 0 until the others are blocked. Point 0 is no pause.
func (p *pauses) next(what string) (point uint64, pause int64) {
	if p.rate == 0 {
		return 0, 0
	}
	kind := cause{what, p.step}
	e := p.topics[kind]
	if e == nil {
		name := p.life + ", " + what
		if p.step > 0 {
			name += fmt.Sprintf(", step %d", p.step)
		}
		if p.points[what] == nil {
			p.points[what] = new(uint64)
		}
		e = &events{topic: choice.NewTopic("machine pause", name), points: p.points[what]}
		p.topics[kind] = e
	}
	p.last = e
	const choices = 4 // of each event
	first := e.count * choices
	e.count++
	if !choice.Occurs(p.source, &e.topic, first, p.rate) {
		return 0, 0
	}
	p.brief = choice.Key{Domain: e.topic.Domain, Subject: e.topic.Subject, Index: first}
	point = 1 + p.source.Choose(&e.topic, first+1, 1<<bits.Len64(*e.points))
	const microsecond, longest = 1000, 15 // 16 ms
	if length := p.source.Choose(&e.topic, first+2, longest+1); length > 0 {
		pause = microsecond << (length - 1)
	}
	return point, pause
}

// reached notes how many scheduling points the program has reached after the last event.
func (p *pauses) reached(points uint64) {
	if p.last != nil {
		*p.last.points = max(*p.last.points, points)
	}
}
