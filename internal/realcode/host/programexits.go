package host

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/realcode/crashloop"
	"seedbed.example/internal/realcode/seeded"
	"seedbed.example/internal/realcode/startup"
	"seedbed.example/sim/choice"
)

// lives is what is known of the starts of a machine's program.
type lives struct {
	crashloop.Record

	needs  startup.Record
	latest interface { // the process that has started last
		lastOutput() *lastLines
		missingCalls() []string
		hiddenFile() string
	}
	piped bool // it is a program of [Host.AddPiped]

	leftOut string // see child.Binary.LeftOut

	previous  program                 // whose kernel the one that starts takes over
	installer *Command                // whose files were copied to the disk last
	installed map[string]*seeded.File // see [linux.Kernel.Install]

	delays   *choice.Stream // see [actor.startChoices]
	delaysOf uint32         // the life that they are for

	client    engine.NodeID // that has last sent it a packet; 0 if none has
	abandoned bool          // its first exit with an error came when that client had finished, and it may need that one
}

// fail records an exit with an error.
func (l *lives) fail(w *Host, e crashloop.Exit) {
	if l.Failures == 0 {
		l.abandoned = l.client != 0 && w.Finished(l.client)
	}
	e.Orphan = e.Orphan || l.abandoned
	l.Fail(e)
}

// gone reports whether a node is a program that has ended without an error or lacks such a one, or a client that has
// finished.
func (w *Host) gone(a *actor) bool {
	return a.lives != nil && (a.lives.Ended || a.lives.Failures > 0 && a.lives.Last.Orphan || w.Finished(a.ID()))
}

// reaches notes that a program sends a packet, and reports whether the receiver is gone.
func (w *Host) reaches(from, to *actor) (gone bool) {
	if from.Process != nil && to.lives != nil {
		to.lives.client, to.lives.HadClient = from.ID(), true
	}
	if to.Client == 0 && to != from {
		from.lives.Contact(int(to.ID()))
	}
	return w.gone(to)
}

// AwaitPrograms checks that no program of a machine keeps exiting with an error. Call it at the end of a run, as
// package scenarios does. If a program has exited so, AwaitPrograms calls heal, which must end all faults. It then runs
// the world until the program has stayed up for bound or has ended without an error. If the program exits with an error
// later than bound after the call, that violates liveness.
//
// A program may be right to refuse to start if its disk has failed or is corrupt, if it needs a server that a disk keeps
// from working, or if it lacks a program that has ended or a client that has finished. Those cases are no violation,
// and neither is any if heal is nil. But each machine has a condition "NAME stays up", as of [sim.World.Sometimes], which
// shows if that is so in all runs. If a program keeps exiting after a system call that the simulated Linux lacks, the
// run ends with the checker "unsupported".
//
// It also violates liveness if a server of [Host.Program] exits with 0 at the very beginning of the run, as after
// printing its usage. The machines in mayExit are not judged at all.
func (w *Host) AwaitPrograms(bound time.Duration, heal func(), mayExit ...engine.NodeID) {
	if !w.machines {
		return
	}
	watch := loopWatch{Host: w, bound: min(bound, engine.MaxTime/4)}
	w.allowExits(mayExit)
	for _, a := range w.actors() {
		if a.lives != nil && !a.IsProcess() && !slices.Contains(mayExit, a.ID()) {
			watch.programs = append(watch.programs, a)
		}
	}
	if heal != nil {
		watch.reportBrief()
		watch.awaitFirstExit()
		watch.awaitStarts(heal)
	}
	// An excuse can hide a program that never works. A hunt notices if this situation occurs in none of its runs.
	for _, p := range watch.programs {
		w.Sometimes(p.Name+evidence.StaysUp, !watch.unsettled(p))
	}
}

// excuseExits counts a possible crash loop. A single exit is how many programs answer an error, and is not worth a line.
func (w *Host) excuseExits(p *actor, disk crashloop.Disk) {
	w.Examined.Count("", evidence.ExcusedExits, 1)
	r := p.lives
	if r.Failures > 1 {
		w.Examined.AddDiskExcuse(evidence.NewDiskExcuse("a possible crash loop", p.Name, r.Last.Cause, disk.Faults()))
	}
}

// BlockedGoroutines says where the goroutines of a machine or a Go program wait, and who holds the mutexes that they want.
// It returns nil for other nodes, and does not change the run.
func (w *Host) BlockedGoroutines(id int) []life.Wait {
	p, ok := w.actor(engine.NodeID(id)).program.(interface{ describeGoroutines() []life.Wait })
	if !ok {
		return nil
	}
	return p.describeGoroutines()
}
