package diagnosis

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/realcode/crashloop"
	"seedbed.example/internal/realcode/host"
	"seedbed.example/internal/realcode/startup"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/history"
)

// An examination looks at one run. This file decides whether its service has worked.
type examination struct {
	startup.World
	result  *runner.Result
	ending  ending
	message string // of the violation, or why the verdict is unknown
}

// An ending is a class of the ways in which runs end.
type ending int

const (
	holds       ending = iota
	stalled            // it violates liveness, or was given up
	neverReady         // see Setup.Ready
	unsupported        // a program needs what the simulation lacks
	panicked
	inCode // a violation that no set-up excuses
	wrong  // a check or an assertion fails
)

func endingOf(checker, kind string) ending {
	switch checkname.Name(checker) {
	case checkname.Liveness:
		if kind == "a service never gets ready" {
			return neverReady
		}
		return stalled
	case "eventually":
		return stalled
	case checkname.Unsupported:
		return unsupported
	case checkname.Panic:
		return panicked
	case checkname.RecoveredPanic, checkname.DataRace:
		return inCode
	}
	return wrong
}

// examine returns nil for a run that has no set-up to speak of. Nodes need no files or addresses.
func examine(r *runner.Result) *examination {
	if r.World == nil {
		return nil
	}
	x := examination{result: r}
	found, why := r.World.Violations(), r.WhyUnknown()
	switch {
	case len(found) > 0:
		x.ending, x.message = endingOf(found[0].Checker, found[0].Kind), found[0].Message
	case len(r.Violations) > 0:
		x.ending, x.message = endingOf(r.Violations[0].Checker, r.Violations[0].Kind), r.Violations[0].Message
	case why.Kind == reason.Endless:
		x.ending, x.message = stalled, why.Text
	}
	if !r.Inventory().Machines && x.ending != neverReady {
		return nil
	}
	x.World = host.Of(r.World).Startup()
	hasMachine := slices.ContainsFunc(x.Nodes, func(n startup.Node) bool { return n.Machine })
	if !hasMachine && x.ending != neverReady {
		return nil
	}
	return new(x)
}

// machines yields the servers and clients that have run a program.
func (x *examination) machines() iter.Seq[*startup.Node] {
	return func(yield func(*startup.Node) bool) {
		for i := range x.Nodes {
			if x.Nodes[i].Machine && !yield(&x.Nodes[i]) {
				return
			}
		}
	}
}

func (x *examination) anyMachine(is func(*startup.Node) bool) bool {
	return slices.ContainsFunc(slices.Collect(x.machines()), is)
}

// broken reports whether the run has ended as it did because its service has never worked.
func (x *examination) broken() bool {
	switch x.ending {
	case neverReady:
		return true
	case unsupported:
		return !x.served()
	case panicked:
		return x.anyMachine(x.panicsAtStart) || x.clientPanics() && x.turnedAway()
	case stalled:
		return x.anyMachine(x.neverStarts) || x.unserved() || x.anyMachine(x.missesMachine)
	case wrong:
		return x.turnedAway()
	case holds:
		return x.anyMachine(x.neverStarts) || x.holdsInVain()
	}
	return false
}

// neverStarts reports whether a server ends again and again, or at once, without having worked.
func (x *examination) neverStarts(n *startup.Node) bool {
	l := &n.Lives
	switch {
	case n.Client || n.MayExit || x.hasServed(n):
		return false
	case l.Brief != nil:
		return x.ending != holds
	case x.ending == holds && (l.Last.Orphan || !x.Disturbed): // the run has excused it, or has not watched it
		return false
	case !x.keepsExiting(n):
		return false
	}
	// After a second, a program without clients may have been at work. But not if it never got what it needs.
	return l.NeverLasted() || len(x.lacksOf(n)) > 0
}

// keepsExiting reports whether a program has exited with an error, and its latest start has got no further.
func (x *examination) keepsExiting(n *startup.Node) bool {
	l := &n.Lives
	return l.Failures > 0 && (!n.Up || x.result.World.Now()-l.Began < l.Longest+crashloop.StartTime)
}

// panics reports whether the run has ended with a panic of this node.
func (x *examination) panics(n *startup.Node) bool {
	return x.ending == panicked && strings.HasPrefix(x.message, fmt.Sprintf("%s (node %d) panicked", n.Name, n.Number))
}

func (x *examination) clientPanics() bool {
	return x.anyMachine(func(n *startup.Node) bool { return n.Client && x.panics(n) })
}

// panicsAtStart reports whether a server has panicked as others would exit: before it began to work, and on purpose.
func (x *examination) panicsAtStart(n *startup.Node) bool {
	if n.Client || !x.panics(n) || x.wasAsked(n) {
		return false
	}
	headline, _, _ := strings.Cut(x.message, "\n")
	if strings.Contains(headline, "runtime error") || strings.Contains(headline, "fatal error") {
		return false
	}
	atOnce := x.result.World.Now()-n.Lives.Began < crashloop.StartTime/10
	return atOnce && !slices.ContainsFunc(n.Peers, works) || x.namesLack(n, headline)
}

// works reports whether a peer has done anything useful.
func works(p *startup.Peer) bool {
	return p.Served || slices.ContainsFunc(p.Requests, func(r *startup.Request) bool { return r.Succeeded && !r.ChecksHealth() })
}

// callers returns what the other machines know of a node.
func (x *examination) callers(n *startup.Node) (peers []*startup.Peer) {
	for other := range x.machines() {
		for _, p := range other.Peers {
			if p.Node == n.Number && other != n {
				peers = append(peers, p)
			}
		}
	}
	return peers
}

func (x *examination) hasServed(n *startup.Node) bool {
	return slices.ContainsFunc(x.callers(n), works)
}

func isServedClient(n *startup.Node) bool { return n.Client && slices.ContainsFunc(n.Peers, works) }

func (x *examination) wasAsked(n *startup.Node) bool {
	return slices.ContainsFunc(x.callers(n), func(p *startup.Peer) bool { return p.Connected })
}

// clientPeers returns all to which clients have tried to connect. Setup.Ready may have the right address where they lack it,
// so its client is left out.
func (x *examination) clientPeers() (peers []*startup.Peer) {
	for n := range x.machines() {
		if n.Client && n.Name != "readiness probe" {
			peers = append(peers, n.Peers...)
		}
	}
	return peers
}

// A tally counts attempts, of which those that may change something say more: reads also succeed on an empty store.
type tally struct{ tried, succeeded, triedWrite, wrote bool }

func (t *tally) add(writes, succeeded bool) {
	t.tried, t.succeeded = true, t.succeeded || succeeded
	t.triedWrite, t.wrote = t.triedWrite || writes, t.wrote || writes && succeeded
}

func (t tally) worked() bool { return t.wrote || t.succeeded && !t.triedWrite }

// operations returns the tally of the history.
func (x *examination) operations() (t tally) {
	for _, op := range x.result.World.History().Operations() {
		in, known := op.Input.(history.Input)
		t.add(known && in.F != history.Read, op.Outcome == history.OK)
	}
	return t
}

// traffic returns the tally of what the kernels of the clients have seen.
func (x *examination) traffic() (t tally) {
	for _, p := range x.clientPeers() {
		if p.Served {
			t.add(true, true)
		}
		for _, r := range p.Requests {
			if !r.ChecksHealth() {
				t.add(r.Writes(), r.Succeeded)
			}
		}
	}
	return t
}

// served reports whether the service has done something for a client.
func (x *examination) served() bool {
	operations := x.operations()
	if operations.tried { // a client knows best whether it has got what it wanted
		return operations.worked()
	}
	return x.traffic().worked()
}

// unserved reports whether clients have tried to use the service, and always in vain.
func (x *examination) unserved() bool {
	operations := x.operations()
	if operations.tried {
		return !operations.worked() || x.unreachable() // the clients may swallow their errors
	}
	if x.traffic().worked() {
		return false
	}
	return x.unreachable() || slices.ContainsFunc(x.clientPeers(), func(p *startup.Peer) bool {
		return blocked(p) || unanswered(p) || len(failedRequests(p)) > 0
	})
}

// unreachable reports whether no request of a client has ever got to a server, although they have tried.
func (x *examination) unreachable() bool {
	peers := x.clientPeers()
	gotThrough := func(p *startup.Peer) bool {
		onlyHealth := len(p.Requests) > 0 && !slices.ContainsFunc(p.Requests, func(r *startup.Request) bool { return !r.ChecksHealth() })
		return p.Connected && !blocked(p) && !onlyHealth
	}
	if slices.ContainsFunc(peers, gotThrough) || x.answeredWithoutTCP() {
		return false
	}
	return slices.ContainsFunc(peers, blocked) ||
		x.anyMachine(func(n *startup.Node) bool { return n.Client && len(x.unknownNames(n)) > 0 })
}

// answeredWithoutTCP reports whether clients have had answers that their records lack: datagrams, or messages of nodes.
func (x *examination) answeredWithoutTCP() bool {
	answered := func(p *startup.Peer) bool { return p.Answered }
	overTCP := x.anyMachine(func(n *startup.Node) bool { return n.Client && slices.ContainsFunc(n.Peers, answered) })
	examined := x.result.Evidence()
	return !overTCP && examined.Count(evidence.Answered) > 0
}

// turnedAway is unserved for a run with a wrong answer. That may be the very bug which the test looks for, unless it
// says that the client has come to the wrong place.
func (x *examination) turnedAway() bool {
	if x.unreachable() {
		return true
	}
	turnedAway := false
	for _, p := range x.clientPeers() {
		for _, r := range failedRequests(p) {
			if !misdirected(r) {
				return false
			}
			turnedAway = true
		}
	}
	return turnedAway && !x.served()
}

// holdsInVain reports whether a run holds only because its clients have got nowhere. Other seeds must be sure to fare no
// better, which a client that came a moment too early does not show.
func (x *examination) holdsInVain() bool {
	if !x.unserved() {
		return false
	}
	problems := x.problems()
	if x.unreachable() && (problems.anyCertain() || x.anyMachine(x.hangs)) {
		return true
	}
	// Final reads count as successes, so only a check without evidence lets the judge notice if no seed fares better.
	examined := x.result.Evidence()
	leftToJudge := x.servedAfterRefusal() && len(examined.Lacking()) > 0
	cameTooEarly := len(problems) == 0 && (x.unreachable() || leftToJudge)
	return x.lacksEvidence() && !cameTooEarly
}

// servedAfterRefusal reports whether clients were refused at first, and have later got good answers. In a short run these
// may be only the final reads.
func (x *examination) servedAfterRefusal() bool {
	peers := x.clientPeers()
	admittedLater := slices.ContainsFunc(peers, func(p *startup.Peer) bool { return p.Refused && p.Connected })
	gotErrors := slices.ContainsFunc(peers, func(p *startup.Peer) bool { return len(failedRequests(p)) > 0 })
	return admittedLater && !gotErrors && x.operations().succeeded
}

// lacksEvidence reports whether a run that holds has shown less than its test wanted.
func (x *examination) lacksEvidence() bool {
	examined := x.result.Evidence()
	if len(examined.Lacking()) > 0 {
		return true
	}
	// A test may be about requests that are refused. Then it asserts so.
	asserts := slices.ContainsFunc(examined.Items, func(item evidence.Item) bool {
		return item.Count > 0 && item.What != evidence.Answered && !item.Excused() && !item.IsTreatment()
	})
	return !asserts
}

// missesMachine reports whether a program has never got through to a machine that was evidently added for it, or lacks
// one for its requests.
func (x *examination) missesMachine(n *startup.Node) bool {
	for _, p := range n.Peers {
		target := &x.Nodes[p.Node]
		elsewhere := p.Connected || len(target.Listeners) > 0
		if p.Node != 0 && target != n && blocked(p) && elsewhere && !x.hasServed(target) && !target.MayExit {
			return true
		}
	}
	return slices.ContainsFunc(x.unknownNames(n), func(name string) bool {
		meant := x.similarNode(name)
		return meant != nil && len(x.callers(meant)) == 0 || slices.Contains(n.Needed, name)
	})
}

// blocked reports whether no request has got through to a peer, for a reason that was seen.
func blocked(p *startup.Peer) bool {
	if !p.Connected {
		return p.Refused || p.Node == 0
	}
	return !works(p) && p.Obstacle != startup.NoObstacle
}

// unanswered reports whether a peer has never said a word, in a protocol that has answers.
func unanswered(p *startup.Peer) bool {
	return p.Connected && !p.Answered && p.Protocol != startup.Silent && p.Protocol != startup.Other
}

// failedRequests returns those that have only had errors as answers.
func failedRequests(p *startup.Peer) (failed []*startup.Request) {
	for _, r := range p.Requests {
		if r.Code != 0 && !r.Succeeded && !p.Served {
			failed = append(failed, r)
		}
	}
	return failed
}

// misdirected reports whether the answer to a request is about its credentials or its address.
func misdirected(r *startup.Request) bool {
	return slices.Contains([]int{401, 403, 404, 405, 421}, r.Code)
}
