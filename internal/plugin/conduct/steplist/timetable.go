package steplist

import "time"

// A Timetable says what has become of each message and each node in a recorded run, so that one thing can be changed while
// the rest stays as it was.
//
// A list can't do that, since it has only the order of its steps. A step that is added lets time pass, and the later steps
// then take other messages and timers. A run that follows a timetable knows a message by its sender, its receiver, its
// kind and the time of its sending, or else by the step that sends it. It gives the message its earlier fate, and any other
// message arrives in time.
type Timetable struct {
	Steps    []Step // in their order, each with the time that it has had
	Messages []Message
	Stalls   []Stall       // in the order in which they have ended
	End      time.Duration // of the list

	// Stopped says that a violation has ended the list. Otherwise its end has released the messages that were late.
	Stopped bool

	// Asked has the IDs of the steps that the change is about. Such a delivery ignores the fate of its message and the
	// stalls of its node, and such a timer fires before any later step is taken.
	Asked []int
}

// A Message is one that was sent while a list was played.
type Message struct {
	Sending
	Inner string // the kind inside its envelope, or ""
	Sent  time.Duration
	Due   time.Duration // when it can arrive at the earliest, which a fault of the plan may have put off
	Event uint64        // of its sending

	Fate  Fate
	Steps []int // the IDs of those that deliver or drop it
}

// A Fate says how the time of a message's arrival is found.
type Fate int

// The fates.
const (
	InTime Fate = iota // it arrives as long after it is due as it has before
	Late               // it arrives when it has arrived before; without a step, when the list ends
	Lost
	Missed // its receiver was down, or has crashed before it has arrived
)

// A Stall is a time in which a node was paused, and a timer or a message has waited for it.
type Stall struct {
	Node         int
	Since, Until time.Duration

	// Idle says that the node has not gone on afterwards, since it has crashed or the list has ended. A shrunk list leaves
	// each node so that it no longer needs, and a new message wakes it.
	Idle bool
}

// IsScheduled reports whether a step happens at a time of its own, and not because a message or a timer is due.
func (s *Step) IsScheduled() bool { return s.Do == Operation || s.Do == Restart || s.Do.EndsNode() }
