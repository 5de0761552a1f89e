package host

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/realcode/crashloop"
	"seedbed.example/sim/choice"
)

// A loopWatch looks for crash loops, as [Host.AwaitPrograms] describes.
type loopWatch struct {
	*Host
	programs []*actor      // that are judged
	bound    time.Duration // for how long a program may exit after the faults have ended, and must then stay up
}

func (w *loopWatch) violated() bool { return len(w.Violations()) > 0 }

const mayExitAdvice = "If that is intended, list the ID of the machine in Setup.MayExit."

// unsettled reports whether a program has exited with an error, and has not stayed up for long since, or has not passed
// its probe.
func (w *loopWatch) unsettled(p *actor) bool {
	r := p.lives
	return r.Failures > 0 && (!p.Up || w.Now()-r.Began < w.bound || p.probe != nil && !p.passedProbe)
}

// reportBrief reports a program that has ended at once, as after printing its usage.
func (w *loopWatch) reportBrief() {
	for _, p := range w.programs {
		output := p.lives.Brief
		if output != nil {
			w.Violate(checkname.Liveness, "a program ends at once", "%s has exited with status 0 as soon as it started.\n%v\n%s",
				p.Name, output, mayExitAdvice)
			return
		}
	}
}

// awaitFirstExit lets some runs go on if no client has used a program: it may be trying to start for longer than a
// run lasts, and give up then. Doing so in each run would make all of them several times as long.
func (w *loopWatch) awaitFirstExit() {
	const oneIn = 8
	untried := func(p *actor) bool { return !p.lives.HadClient && !p.lives.Ended && p.Up }
	if w.violated() || !slices.ContainsFunc(w.programs, untried) {
		return
	}
	if choice.NewStream(w.Choices(), "programs", "watch longer").N(oneIn) != 1 && w.surroundings.Purpose.Disturbs() {
		return
	}
	failed := func(p *actor) bool { return p.lives.Failures > 0 }
	w.RunWhile(func() bool { return !slices.ContainsFunc(w.programs, failed) }, w.Now()+w.bound)
}

// awaitStarts reports the programs that keep exiting after the faults have ended.
func (w *loopWatch) awaitStarts(heal func()) {
	if w.violated() {
		return
	}
	defer w.noteExcused()

	// Whether a program's own disk excuses it is known already. Whether that of a peer does depends on how the peer goes on.
	doubtful := func(p *actor) bool { return w.unsettled(p) && !diskOf(p).Bad() }
	if !slices.ContainsFunc(w.programs, doubtful) {
		return
	}
	heal()
	healed := w.Now()
	loops := func(p *actor) bool {
		last := &p.lives.Last
		return doubtful(p) && last.At > healed+w.bound && !last.Orphan && !w.diskOfPeer(p).Bad()
	}
	waiting := func() bool {
		return slices.ContainsFunc(w.programs, doubtful) && !slices.ContainsFunc(w.programs, loops)
	}
	longestLife := w.bound
	for _, p := range w.programs {
		longestLife = max(longestLife, p.lifeWithoutProbe())
	}
	w.RunWhile(waiting, healed+w.bound+longestLife+w.Options().RestartAfter)
	if w.violated() || !slices.ContainsFunc(w.programs, loops) {
		return
	}

	// One program may fail only because another one does, so the report has all of them.
	var reports []string
	for _, p := range w.programs {
		r := p.lives
		if doubtful(p) && r.Last.At > healed && !w.diskOfPeer(p).Bad() {
			reports = append(reports, fmt.Sprintf("%s keeps exiting, %d times so far, even %v after fault injection stopped: %v\n%v",
				p.Name, r.Failures, (r.Last.At-healed).Round(time.Millisecond), r.Last.Reason, r.Last.Output))
		}
	}
	w.Violate(checkname.Liveness, "a program keeps exiting", "%s\n%s", strings.Join(reports, "\n"), mayExitAdvice)
}

// noteExcused passes the programs on that may be in a crash loop, but were not judged because of a disk.
func (w *loopWatch) noteExcused() {
	for _, p := range w.programs {
		disk := diskOf(p)
		if !disk.Bad() {
			disk = w.diskOfPeer(p)
		}
		if w.unsettled(p) && disk.Bad() {
			w.excuseExits(p, disk)
		}
	}
}

// diskOf returns the faults for which a program may be right to refuse its own data. An error that has left no damage
// explains only the exit of the start that has got it.
func diskOf(p *actor) crashloop.Disk {
	r := p.lives
	return crashloop.Disk{Failed: r.Damaged || r.Last.DiskFailed, Corrupt: p.hasCorruptDisk()}
}

// diskOfPeer returns the faults that have broken a server on which a program may depend: it has sent packets to that one, or
// to a server that has, such as a gateway.
func (w *loopWatch) diskOfPeer(p *actor) crashloop.Disk {
	reached := slices.Clone(p.lives.Peers)
	for i := 0; i < len(reached); i++ { // the list grows
		peer := w.actor(engine.NodeID(reached[i]))
		disk := w.brokenBy(peer)
		if disk.Bad() {
			return disk
		}
		if peer.lives == nil {
			continue
		}
		for _, next := range peer.lives.Peers {
			if !slices.Contains(reached, next) {
				reached = append(reached, next)
			}
		}
	}
	return crashloop.Disk{}
}

// brokenBy returns the faults that may keep a server from working. One that has recovered from an error excuses nobody.
func (w *loopWatch) brokenBy(s *actor) crashloop.Disk {
	if s.lives == nil { // the errors of a node's disk are not recorded, but they are why nodes halt
		return crashloop.Disk{Failed: s.UsedDisk() != nil && s.HaltReason != nil, Corrupt: s.hasCorruptDisk()}
	}
	disk := diskOf(s)
	disk.Failed = disk.Failed && w.unsettled(s)
	return disk
}

func (a *actor) hasCorruptDisk() bool { return a.UsedDisk() != nil && a.UsedDisk().Corrupt() }
