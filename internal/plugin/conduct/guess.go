package conduct

import (
	"cmp"
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
)

// A guesser takes the steps of a list for a conductor, if the code may have changed since the list was saved: see
// [steplist.Guess]. It knows a message or a timer by the step that has caused it, and only then by its name.
type guesser struct {
	*conductor
	*steplist.Guess

	known   map[string]bool   // the names of the list, and those that have stood in for them
	renamed map[string]string // the name that has last stood in for one of the list

	// causes has the step of the list that each step belongs to: itself, or the one that has caused it.
	causes map[int]int
	names  map[int]string // of the steps that were taken
	noted  int            // how many of those are in these maps

	knowsKinds bool // the list has the kinds inside envelopes

	savedTime steplist.Time // the latest that the steps so far have asked for
}

func newGuesser(c *conductor, list *steplist.List) *guesser {
	g := &guesser{
		conductor: c, Guess: list.Guess, known: make(map[string]bool), renamed: make(map[string]string),
		causes: map[int]int{0: 0}, names: make(map[int]string),
	}
	for i := range list.Steps {
		s := &list.Steps[i]
		g.known[s.Label()] = true
		g.knowsKinds = g.knowsKinds || s.Kind != ""
		g.causes[s.ID] = cmp.Or(g.Copies[s.ID], s.ID)
	}
	return g
}

// play takes all steps of the list.
func (g *guesser) play() {
	g.takeExtras(0, nil) // of the start
	for ; len(g.rest) > 0 && g.running(); g.rest = g.rest[1:] {
		step, inputsBefore := &g.rest[0], g.inputs
		if g.Relative {
			step = g.shifted(*step)
		}
		g.take(step)
		g.log.expected = nil
		g.takeExtras(inputsBefore, g.unusedDraws(step.Draws, step.ID))
	}
}

// shifted returns a step that keeps its distance from the one before it: see [steplist.Guess.Relative].
func (g *guesser) shifted(s steplist.Step) *steplist.Step {
	distance := s.At - g.savedTime
	g.savedTime = max(g.savedTime, s.At)
	s.At = 0
	if distance > 0 && s.Do != steplist.Timer {
		s.At = g.after(time.Duration(distance))
	}
	return &s
}

// after returns the time at which a duration will have passed, or the last one at which a step can be taken.
func (g *guesser) after(d time.Duration) steplist.Time {
	return steplist.Time(min(g.world.Now()+d, g.until-time.Millisecond))
}

// take is [conductor.take] with guesses.
func (g *guesser) take(s *steplist.Step) {
	if s.Node > len(g.world.Actors()) || s.From > len(g.world.Actors()) {
		return
	}
	b := g.backlog(engine.NodeID(s.Node))
	if s.Do == steplist.Drop {
		g.drop(b, s, g.find)
		return
	}
	if s.Do == steplist.Operation || s.Do == steplist.Deliver {
		g.finishDiskWaits(b)
	}
	if s.Do == steplist.Deliver && s.From != 0 && g.find(s) == nil {
		g.finishDiskWaits(g.backlog(engine.NodeID(s.From)))
	}
	if s.Do != steplist.Deliver && s.Do != steplist.Timer {
		g.conductor.take(s)
		return
	}

	if g.find(s) == nil {
		g.finishWait(s)
	}
	if s.Do == steplist.Timer && g.Lag > 0 {
		late := *s
		late.At = max(s.At, g.after(g.Lag))
		s = &late
	}

	// Other inputs may have to be handled first, so what fits best can change. The last answer is the one that is taken.
	var label string
	var fit int
	g.takeInput(b, s, func(s *steplist.Step) *input {
		in, how := g.bestFit(s)
		if in != nil {
			label, fit = g.label(in), how
		}
		return in
	})
	if !g.hasTaken(s.ID) {
		return
	}
	if fit == byCause || fit == byCauseAndPlace {
		g.known[label], g.renamed[s.Label()] = true, label
	}
}

// These say how an input fits a step, the worst first.
const (
	unfit = iota
	byChance
	byName
	byCause         // it has a new name
	byCauseAndPlace // among the messages of that cause
	byCauseAndName
	exactly
)

func (g *guesser) find(s *steplist.Step) *input {
	in, _ := g.bestFit(s)
	return in
}

// bestFit returns the message of the step's sender, or the timer of its node, that fits it best. It is nil if none fits.
func (g *guesser) bestFit(s *steplist.Step) (best *input, fit int) {
	b := g.backlog(engine.NodeID(s.Node))
	inputs := b.messages
	if s.Do == steplist.Timer {
		inputs = b.owed
	}
	var bestRank [3]uint64
	for i, in := range inputs {
		if !b.offers(in, s) {
			continue
		}
		how := g.fitOf(in, s, inputs[:i])
		if how == unfit {
			continue
		}
		age := uint64(in.order) // the newest message is preferred, and the timer that is due first
		if in.timer != nil {
			age = ^uint64(in.latest)
		}
		rank := [3]uint64{uint64(how), g.Toss(g.label(in)) / 100, age}
		if slices.Compare(rank[:], bestRank[:]) > 0 {
			best, fit, bestRank = in, how, rank
		}
	}
	return best, fit
}

// fitOf says how an input fits a step. Earlier are the inputs that its node has got before it.
func (g *guesser) fitOf(in *input, s *steplist.Step, earlier []*input) int {
	label := g.label(in)
	hasName := label == s.Label() || label == g.renamed[s.Label()] || s.Name == ""
	hasCause := g.causeOf(in) == s.By
	hasPlace := hasCause && (in.timer != nil || g.placeOf(in, s, earlier) == s.N)
	switch {
	case hasName && hasPlace:
		return exactly
	case hasName && hasCause:
		return byCauseAndName
	case hasPlace && !g.known[label]:
		return byCauseAndPlace
	case hasCause && !g.known[label]:
		return byCause
	case hasName:
		return byName
	case hasCause, !g.known[label]: // two names may have become one, or a cause may be gone
		return byChance
	}
	return unfit
}

// placeOf counts the messages that the cause of a message has sent before it, as [steplist.Step.N] did when the list was saved.
func (g *guesser) placeOf(in *input, s *steplist.Step, earlier []*input) (n int) {
	if in.packet.Kind.Name == s.Name {
		return in.origin.n
	}
	for _, other := range earlier { // an envelope may have given one type to messages that had several
		if other.packet.From.Node() == in.packet.From.Node() && g.causeOf(other) == g.causeOf(in) && g.label(other) == g.label(in) {
			n++
		}
	}
	return n
}

// label returns the name of a timer or of a message. That is the kind inside an envelope, unless the list knows only types
// and has the type of the envelope.
func (g *guesser) label(in *input) string {
	if in.timer != nil {
		return in.timer.Name()
	}
	kind := in.packet.Kind
	if kind.Inner == "" || !g.knowsKinds && g.known[kind.Name] {
		return kind.Name
	}
	return kind.Inner
}

// parentOf returns the step that has sent a message or set a timer.
func (g *guesser) parentOf(in *input) int {
	if in.timer != nil {
		return g.log.setBy[in.timer]
	}
	return in.origin.by
}

// causeOf returns the step of the list that an input comes from, through any steps that the list lacks.
func (g *guesser) causeOf(in *input) int {
	g.noteTaken()
	return g.causes[g.parentOf(in)]
}

func (g *guesser) noteTaken() {
	taken := g.log.taken
	for ; g.noted < len(taken); g.noted++ {
		step := &taken[g.noted]
		g.names[step.ID] = step.Name
		_, isListed := g.causes[step.ID]
		if !isListed {
			g.causes[step.ID] = g.causes[step.By]
		}
	}
}

func (g *guesser) hasTaken(id int) bool {
	g.noteTaken()
	_, taken := g.names[id]
	return taken
}

// finishDiskWaits lets a process finish the operations on its disk that the list lacks. It can take no other step before that.
func (g *guesser) finishDiskWaits(b *backlog) {
	const most = 8 // it may do nothing else
	diskWait := &steplist.Step{Do: steplist.Timer, Name: engine.DiskWait}
	isListed := func(in *input) bool {
		return slices.ContainsFunc(g.rest, func(s steplist.Step) bool {
			return s.Name == engine.DiskWait && s.Node == int(b.actor.ID()) && s.By == g.parentOf(in)
		})
	}
	for range most {
		in := b.firstTimer(diskWait)
		if in == nil || isListed(in) || !g.running() {
			return
		}
		g.takeExtra(b, in, nil)
	}
}

// finishWait fires a new timer that the cause of a step has set, since the step's message or timer may follow from that.
func (g *guesser) finishWait(s *steplist.Step) {
	b := g.backlog(engine.NodeID(cmp.Or(s.From, s.Node)))
	if b.actor.Client == 0 && !g.Patient {
		return
	}
	var first *input
	for _, in := range b.owed {
		isWait := in.timer != nil && in.valid() && !in.timer.OfWorkload() && !g.known[g.label(in)] && g.causeOf(in) == s.By
		if isWait && (first == nil || byUrgency(in, first) < 0) {
			first = in
		}
	}
	if first != nil {
		inputsBefore := g.inputs
		g.takeExtra(b, first, nil)
		g.takeExtras(inputsBefore, nil)
	}
}

// takeExtras handles the extras among the inputs that have been made after the first ones, and the extras that those cause.
// They get the draws that their cause has not used, since its work may have moved into them.
func (g *guesser) takeExtras(inputsBefore int, draws []steplist.Draw) {
	const most = 30 // each may cause the next, for ever
	var tried []*input
	for len(tried) < most && g.running() {
		b, next := g.nextExtra(inputsBefore, tried)
		if next == nil {
			return
		}
		tried = append(tried, next)
		draws = g.takeExtra(b, next, draws)
	}
}

// nextExtra returns the extra that can be handled first, or nil.
func (g *guesser) nextExtra(inputsBefore int, tried []*input) (at *backlog, next *input) {
	for _, b := range g.backlogs {
		for _, inputs := range [][]*input{b.messages, b.owed} {
			for _, in := range inputs {
				if in.order <= inputsBefore || slices.Contains(tried, in) || !g.isExtra(in) {
					continue
				}
				if next == nil || cmp.Or(cmp.Compare(in.earliest, next.earliest), cmp.Compare(in.order, next.order)) < 0 {
					at, next = b, in
				}
			}
		}
	}
	return at, next
}

func (g *guesser) isExtra(in *input) bool {
	if !in.isPending() || in.timer != nil && in.timer.OfWorkload() {
		return false
	}
	label := g.label(in)
	if g.known[label] {
		return false
	}
	if in.timer != nil {
		g.noteTaken()
		isPeriodic := g.names[g.parentOf(in)] == label
		return in.latest-g.world.Now() < g.Soon && !isPeriodic
	}
	return g.IsExtra(label)
}

// isPending reports whether an input can be handled, and has not been.
func (in *input) isPending() bool {
	return in.valid() && (in.timer != nil || in.origin.deliveries == 0)
}

// takeExtra handles an input in a step of its own, and returns the draws that this has not used.
func (g *guesser) takeExtra(b *backlog, in *input, draws []steplist.Draw) []steplist.Draw {
	log := g.log
	log.lastID++
	step := steplist.Step{ID: log.lastID, Do: steplist.Deliver, Node: int(b.actor.ID()), Draws: draws}
	if in.timer != nil {
		step.Do = steplist.Timer
	}
	g.takeInput(b, &step, func(*steplist.Step) *input {
		if !in.isPending() || b.isOverdue(in) {
			return nil
		}
		return in
	})
	log.expected = nil
	return g.unusedDraws(draws, step.ID)
}

// unusedDraws returns the draws that a step was given and has not asked for. No number may be given out twice, or two IDs
// would be equal.
func (g *guesser) unusedDraws(given []steplist.Draw, id int) []steplist.Draw {
	if len(given) == 0 {
		return nil
	}
	for _, step := range slices.Backward(g.log.taken) {
		if step.ID != id {
			continue
		}
		return slices.DeleteFunc(slices.Clone(given), func(d steplist.Draw) bool {
			return slices.ContainsFunc(step.Draws, func(used steplist.Draw) bool {
				return used.Domain == d.Domain && used.Subject == d.Subject && used.N == d.N
			})
		})
	}
	return nil // the step was skipped, so it has no extras
}
