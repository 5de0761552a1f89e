package crashloop

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/sim/choice"
)

// A World is a simulation at the end of a run.
type World interface {
	Now() time.Duration
	Choices() choice.Source
	// RunWhile runs it while waiting returns true, at most until the limit or the first violation.
	RunWhile(waiting func() bool, limit time.Duration) bool
	Violate(checker, kind, format string, args ...any)
	Sometimes(situation string, ok bool)
}

// A Server is a machine or another node of a world.
type Server interface {
	Name() string
	Up() bool
	// Record is nil if the server is no machine.
	Record() *Record
	// Corrupt reports whether its disk may have returned wrong data.
	Corrupt() bool
	// HaltedWithDisk reports whether it is a node that has halted, and that uses its disk.
	HaltedWithDisk() bool
}

// A Watch looks for crash loops, as sim.World.AwaitPrograms describes.
type Watch struct {
	World    World
	Programs []Server // that are judged; each has a record

	Violated func() bool             // reports whether the run has a violation
	Server   func(number int) Server // returns any server of the world

	// Excuse is told of each program that may be in a crash loop, but is not judged because of what a disk has done.
	Excuse func(p Server, because Disk)

	Bound        time.Duration // for how long a program may exit after Heal, and must then stay up
	RestartAfter time.Duration // how long it is down after an exit
	Heal         func()        // ends all faults; nil if that is impossible
	Patient      bool          // always wait for the first exit of a program that no client has used
}

const mayExitAdvice = "If that is intended, list the ID of the machine in Setup.MayExit."

// Run runs the world for as long as it takes to judge the programs.
func (w *Watch) Run() {
	if w.Heal != nil {
		w.reportBrief()
		w.awaitFirstExit()
		w.awaitStarts()
	}
	// An excuse can hide a program that never works. A hunt notices if this situation occurs in none of its runs.
	for _, p := range w.Programs {
		w.World.Sometimes(p.Name()+staysUp, !w.unsettled(p))
	}
}

// staysUp ends the name of the situation of each program. Saved hunts have these names as keys.
const staysUp = " stays up"

// MachineOf returns the machine that a situation of [Watch.Run] is about.
func MachineOf(situation string) (name string, ok bool) { return strings.CutSuffix(situation, staysUp) }

// unsettled reports whether a program has exited with an error, and has not stayed up for long since.
func (w *Watch) unsettled(p Server) bool {
	r := p.Record()
	return r.Failures > 0 && (!p.Up() || w.World.Now()-r.Began < w.Bound)
}

// reportBrief reports a program that has ended at once, as after printing its usage.
func (w *Watch) reportBrief() {
	for _, p := range w.Programs {
		output := p.Record().Brief
		if output != nil {
			w.World.Violate("liveness", "a program ends at once", "%s has exited with status 0 as soon as it started.\n%v\n%s",
				p.Name(), output, mayExitAdvice)
			return
		}
	}
}

// awaitFirstExit lets some runs go on if no client has used a program: it may be trying to start for longer than a
// run lasts, and give up then. Doing so in each run would make all of them several times as long.
func (w *Watch) awaitFirstExit() {
	const oneIn = 8
	untried := func(p Server) bool { return !p.Record().HadClient && !p.Record().Ended && p.Up() }
	if w.Violated() || !slices.ContainsFunc(w.Programs, untried) {
		return
	}
	if choice.NewStream(w.World.Choices(), "programs", "watch longer").N(oneIn) != 1 && !w.Patient {
		return
	}
	failed := func(p Server) bool { return p.Record().Failures > 0 }
	w.World.RunWhile(func() bool { return !slices.ContainsFunc(w.Programs, failed) }, w.World.Now()+w.Bound)
}

// awaitStarts reports the programs that keep exiting after the faults have ended.
func (w *Watch) awaitStarts() {
	if w.Violated() {
		return
	}
	defer w.noteExcused()

	// Whether a program's own disk excuses it is known already. Whether that of a peer does depends on how the peer goes on.
	doubtful := func(p Server) bool { return w.unsettled(p) && !diskOf(p).Bad() }
	if !slices.ContainsFunc(w.Programs, doubtful) {
		return
	}
	w.Heal()
	healed := w.World.Now()
	loops := func(p Server) bool {
		last := &p.Record().Last
		return doubtful(p) && last.At > healed+w.Bound && !last.Orphan && !w.diskOfPeer(p).Bad()
	}
	waiting := func() bool {
		return slices.ContainsFunc(w.Programs, doubtful) && !slices.ContainsFunc(w.Programs, loops)
	}
	w.World.RunWhile(waiting, healed+2*w.Bound+w.RestartAfter)
	if w.Violated() || !slices.ContainsFunc(w.Programs, loops) {
		return
	}

	// One program may fail only because another one does, so the report has all of them.
	var reports []string
	for _, p := range w.Programs {
		r := p.Record()
		if doubtful(p) && r.Last.At > healed && !w.diskOfPeer(p).Bad() {
			reports = append(reports, fmt.Sprintf("%s keeps exiting, %d times so far, even %v after fault injection stopped: %v\n%v",
				p.Name(), r.Failures, (r.Last.At-healed).Round(time.Millisecond), r.Last.Reason, r.Last.Output))
		}
	}
	w.World.Violate("liveness", "a program keeps exiting", "%s\n%s", strings.Join(reports, "\n"), mayExitAdvice)
}

// noteExcused passes the programs on that may be in a crash loop, but were not judged because of a disk.
func (w *Watch) noteExcused() {
	for _, p := range w.Programs {
		disk := diskOf(p)
		if !disk.Bad() {
			disk = w.diskOfPeer(p)
		}
		if w.unsettled(p) && disk.Bad() {
			w.Excuse(p, disk)
		}
	}
}

// diskOf returns the faults for which a program may be right to refuse its own data. An error that has left no damage
// explains only the exit of the start that has got it.
func diskOf(p Server) Disk {
	r := p.Record()
	return Disk{Failed: r.Damaged || r.Last.DiskFailed, Corrupt: p.Corrupt()}
}

// diskOfPeer returns the faults that have broken a server on which a program may depend: it has sent packets to that one, or
// to a server that has, such as a gateway.
func (w *Watch) diskOfPeer(p Server) Disk {
	reached := slices.Clone(p.Record().Peers)
	for i := 0; i < len(reached); i++ { // the list grows
		peer := w.Server(reached[i])
		disk := w.brokenBy(peer)
		if disk.Bad() {
			return disk
		}
		if peer.Record() == nil {
			continue
		}
		for _, next := range peer.Record().Peers {
			if !slices.Contains(reached, next) {
				reached = append(reached, next)
			}
		}
	}
	return Disk{}
}

// brokenBy returns the faults that may keep a server from working. One that has recovered from an error excuses nobody.
func (w *Watch) brokenBy(s Server) Disk {
	if s.Record() == nil { // the errors of a node's disk are not recorded, but they are why nodes halt
		return Disk{Failed: s.HaltedWithDisk(), Corrupt: s.Corrupt()}
	}
	disk := diskOf(s)
	disk.Failed = disk.Failed && w.unsettled(s)
	return disk
}
