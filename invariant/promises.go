package invariant

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/audience"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/shadow"
	"seedbed.example/sim"
)

// Durable declares what a message promises about its sender. When one is sent, the function must return true if kept is the
// sender, and also if it is the state with which the sender would start after a power failure at this instant.
func Durable[M, S any](g *Group[S], name string, holds func(m M, sender, kept S) bool) {
	r := newPromiseRule(g, "Durable", name, holds)
	var alone [1]sim.NodeID
	atSends(g, r.rule, func(s send, m M, sender S) {
		alone[0] = s.from
		r.check(promise[M, S]{r, s, m, sender, quorum{alone[:], 1}})
	})
}

// Majority declares what a message promises about the group, such as that an entry is committed. When one is sent, more than
// half of the members must keep that promise, as the sender alone must for [Durable]. Kept is then the state of each member.
// If the members change, set [Group.Quorums]. For a quorum of another size, set [Group.QuorumSize].
func Majority[M, S any](g *Group[S], name string, holds func(m M, sender, kept S) bool) {
	r := newPromiseRule(g, "Majority", name, holds)
	r.ofGroup = true
	atSends(g, r.rule, func(s send, m M, sender S) {
		for _, q := range g.keepingQuorums(m, sender) {
			if !g.hasFailed() {
				r.check(promise[M, S]{r, s, m, sender, q})
			}
		}
	})
}

// A promiseRule is a rule of [Durable] or [Majority].
type promiseRule[M, S any] struct {
	*rule
	group   *Group[S]
	holds   func(m M, sender, kept S) bool
	ofGroup bool

	sampler
	controlled, needsDisk bool // it has been tried on an empty disk; it was false there
}

func newPromiseRule[M, S any](g *Group[S], function, name string, holds func(M, S, S) bool) *promiseRule[M, S] {
	r := &promiseRule[M, S]{rule: g.newRule(function, name, holds == nil), group: g, holds: holds}
	g.prepareDisks()
	return r
}

// A promise is one message of such a rule.
type promise[M, S any] struct {
	*promiseRule[M, S]
	send    send
	message M
	sender  S
	quorum
}

// check checks a promise in memory, after a power failure, and with a flipped bit on one disk at a time.
func (r *promiseRule[M, S]) check(p promise[M, S]) {
	r.count()
	if !p.holdsIn(failure{}) {
		return
	}
	if p.send.toItself { // a power failure would destroy the message too, so it may come before the sync
		return
	}
	if r.world.SparesSecondNodes() {
		return
	}
	powerFailure := failure{power: true}
	withFlip := true
	if r.world.SamplesInvariants() {
		draw, sampled := r.draw(r.checker, r.name, p.send, p.isNew())
		if !sampled {
			return
		}
		withFlip = draw%flipOneIn == 0
	}
	p.control()
	if !p.holdsIn(powerFailure) || !withFlip {
		return
	}
	for _, member := range p.members {
		if r.mayFlip(member) && !p.holdsIn(failure{power: true, flipped: member}) {
			return
		}
	}
}

// isKeptBy reports whether the promise is true of a node. A function that looks for something which the node lacks may
// well index beyond the end of its log, so a panic counts as false, and its text is returned.
func (p *promise[M, S]) isKeptBy(node engine.Node) (kept bool, panicked string) {
	defer func() {
		thrown := recover()
		if thrown != nil {
			kept, panicked = false, fmt.Sprint(thrown)
		}
	}()
	state, ok := p.group.stateOf(node)
	if !ok { // it is down, refuses to start, or can't be started, so it contradicts nothing
		return true, ""
	}
	return p.holds(p.message, p.sender, state), ""
}

func (p *promise[M, S]) isTrueOf(node engine.Node) bool {
	kept, _ := p.isKeptBy(node)
	return kept
}

// isNew reports whether the second nodes that were started last don't keep the promise.
func (p *promise[M, S]) isNew() bool {
	keeping := 0
	for _, member := range p.members {
		last := p.disksOf(member).crashed
		if last.started && p.isTrueOf(last.node) {
			keeping++
		}
	}
	return keeping < p.needed
}

// control tries the rule on a server that has lost its disk. One that is always true there may be true of anything, for
// example because it names a key that no client uses.
func (p *promise[M, S]) control() {
	if p.needsDisk {
		return
	}
	blank := p.blankNode(p.send.from)
	if blank == nil {
		return
	}
	p.needsDisk = !p.isTrueOf(blank)
	if p.needsDisk || !p.controlled {
		p.world.Examined.CountUse(evidence.Invariant, p.name, p.needsDisk)
	}
	p.controlled = true
}

// holdsIn reports whether enough members keep the promise after a failure. If not, it ends the run.
func (p *promise[M, S]) holdsIn(f failure) bool {
	// Second nodes are costly, so at first only those count that have been started on the same data before.
	var doubtful []sim.NodeID
	keeping := 0
	for _, member := range p.members {
		switch {
		case !p.isTrueOf(p.world.Node(member)):
		case !f.power || p.isKeptByCurrent(member, f):
			keeping++
		default:
			doubtful = append(doubtful, member)
		}
	}
	var forgetful []sim.NodeID
	for _, member := range doubtful {
		if keeping >= p.needed {
			break
		}
		if p.isTrueOf(p.startSecond(member, f).node) {
			keeping++
		} else {
			forgetful = append(forgetful, member)
		}
	}
	if keeping >= p.needed {
		return true
	}
	p.fail(f, forgetful)
	return false
}

func (p *promise[M, S]) isKeptByCurrent(member sim.NodeID, f failure) bool {
	second, ok := p.currentSecond(member, f)
	return ok && p.isTrueOf(second.node)
}

// fail ends the run. The forgetful members keep the promise in memory, but their second nodes don't.
func (p *promise[M, S]) fail(f failure, forgetful []sim.NodeID) {
	// A node may get its state from a variable of the test, which a second node lacks. Then it has forgotten nothing.
	for _, member := range forgetful {
		if p.isTrueOf(p.startOwn(member, f)) {
			p.world.RefuseSecondNodes(member)
			return
		}
	}
	if p.world.SamplesInvariants() {
		p.world.NoteSampledFailure()
	}
	text := p.says(p.send) + ", but " + p.shortfall(f, forgetful) + p.panicText(f)
	for _, member := range forgetful {
		text += p.lostState(member, f)
	}
	if f.flipped != 0 {
		text += "\nA server that finds its data damaged may halt."
		text += audience.ForAuthor(` If yours need not survive that, add "bitrot" to Setup.Without.`)
	}
	p.violate("%s", text)
}

// lostState returns a line that says how a member's second node differs from the member, or "".
func (p *promise[M, S]) lostState(member sim.NodeID, f failure) string {
	const most = 12
	second, _ := p.currentSecond(member, f)
	inMemory, isUp := p.group.stateOf(p.world.Node(member))
	onDisk, starts := p.group.stateOf(second.node)
	if !isUp || !starts {
		return ""
	}
	changes := record.Differences(p.world.World, member, inMemory, onDisk)
	if len(changes) == 0 {
		return ""
	}
	if len(changes) > most {
		changes = append(changes[:most], fmt.Sprintf("and %d more", len(changes)-most))
	}
	return fmt.Sprintf("\nThat restart would change at %s: %s", p.world.Name(member), strings.Join(changes, ", "))
}

// shortfall says who lacks what the message promises.
func (p *promise[M, S]) shortfall(f failure, forgetful []sim.NodeID) string {
	name := p.world.Name
	flip := ""
	if f.flipped != 0 {
		flip = p.disksOf(f.flipped).flipped.damage
	}
	if !p.ofGroup {
		switch {
		case !f.power:
			return "its own state lacks what that promises"
		case f.flipped == 0:
			return "it " + shadow.Forgets + " what that promises if it lost power now"
		default:
			return "it " + shadow.Forgets + " what that promises, and not halt, if " + flip
		}
	}
	var lacking []string
	for _, member := range p.members {
		switch {
		case !p.isTrueOf(p.world.Node(member)):
			lacking = append(lacking, name(member)+" lacks it")
		case !slices.Contains(forgetful, member):
		case member == f.flipped:
			lacking = append(lacking, name(member)+" "+shadow.Forgets+" it, and not halt, if "+flip)
		default:
			lacking = append(lacking, name(member)+" "+shadow.Forgets+" it if it lost power now")
		}
	}
	which := ""
	if p.group.Quorums != nil {
		var names []string
		for _, member := range p.members {
			names = append(names, name(member))
		}
		which = " (" + strings.Join(names, ", ") + ")"
	}
	text := fmt.Sprintf("at most %d of the %d members%s keep what that promises", len(p.members)-len(lacking), len(p.members), which)
	if p.group.QuorumSize != nil {
		text += fmt.Sprintf(", and a quorum is %d", p.needed)
	}
	if len(lacking) == 0 { // the quorum is larger than the group
		return text
	}
	return text + ": " + strings.Join(lacking, "; ")
}

// panicText returns words about the first member for which the function panics, or "".
func (p *promise[M, S]) panicText(f failure) string {
	for _, member := range p.members {
		_, panicked := p.isKeptBy(p.world.Node(member))
		second, ok := p.currentSecond(member, f)
		if panicked == "" && f.power && ok {
			_, panicked = p.isKeptBy(second.node)
		}
		if panicked != "" {
			return fmt.Sprintf(" (for %s, the function panics: %s)", p.world.Name(member), panicked)
		}
	}
	return ""
}
