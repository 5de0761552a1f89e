package runner

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"seedbed.example/internal/base/audience"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/plugin/watch/evidence"
)

// A recovery is the phase after the faults. They end on the core, and then the clients must finish, the replicas must catch
// up, and the servers must stay up. It has no state of its own.
type recovery struct {
	*basis
	phases       *phases
	cluster      *cluster
	overtime     *overtime
	patience     *patience
	rest         *rest
	progress     *progress
	core         *core
	coreTrial    *coreTrial
	formation    *formation
	replicaJudge *replicaJudge
	awaiter      *awaiter
	checks       *checkResults
}

// awaitClients ends the faults on the core, after which every client must finish in time.
func (r *recovery) awaitClients() {
	w, s := r.world, &r.setup
	isForming := r.formation.isIncomplete()
	if isForming {
		watch.Examined(w).Omit("whether a majority suffices, in runs whose cluster had not formed before the faults. Setup.Ready makes them wait")
	}
	r.core.begin(r.coreTrial.tried && r.healsAll || isForming)
	r.phases.recovered = true
	if r.overtime.planned() {
		w.Notify() // see Client.AwaitHeal
	}
	if len(w.Clients()) == 0 && s.Done == nil {
		return
	}
	// The time that a server takes to shut down is a part of its fault.
	progress := func() time.Duration { return max(r.progress.lastAnswer(), life.StopsEnd(w), r.core.grew) }
	finished := r.awaiter.await(r.phases.faultsEnd, r.progress.done, progress)
	if finished && s.Done != nil {
		watch.Examined(w).Count("", evidence.Done, 1)
	}
	if finished && r.claims.MayBeLate {
		since := max(r.phases.faultsEnd, life.StopsEnd(w), r.core.grew)
		r.patience.noteRecovery(longestGap(since, w.Now(), r.progress.moments()))
	}
	if finished || r.phases.over() {
		return
	}
	if r.core.lostQuorumToDisks() {
		watch.Examined(w).Omit("progress, in runs where a group had come to need a server whose disk was damaged")
		return
	}
	if !r.phases.over() { // Setup.Groups may have panicked
		r.reportUnfinished(max(r.phases.faultsEnd, progress()))
	}
}

// reportUnfinished violates liveness. Since is the time of the last progress, or else that at which the faults have ended.
func (r *recovery) reportUnfinished(since time.Duration) {
	w := r.world
	who, report := "clients", ""
	if r.progress.clientsFinished() {
		who = "servers"
	}
	w.CatchPanic("the status of servers", func() { report = waiting(w) })
	missing := r.progress.missing()
	last := ""
	if since > r.phases.faultsEnd {
		last = fmt.Sprintf("the last progress was at %v; ", since)
	} else if w.History().Len() > 0 && r.progress.lastAnswer() == 0 {
		last = "no operation was ever answered; "
		report += r.checks.firstError()
	}
	when := fmt.Sprintf("fault injection stopped at %v for %s; %s%v later",
		r.phases.faultsEnd, r.cluster.names(r.core.healed), last, max(r.patience.length(), (w.Now()-since).Truncate(time.Second)))
	r.recordUnfinished(when, missing, report)
	w.Violate(checkname.Liveness, "", "%s some %s still had not finished%s\n%s", when, who, cmp.Or(missing, "."), report)
}

// recordUnfinished tells the report of a recorded run who has not finished. That report ends with the states of the
// servers, so it needs no lines which only say that they are up.
func (r *recovery) recordUnfinished(when, missing, details string) {
	w := r.world
	if w.Trace() == nil || len(w.Violations()) > 0 {
		return
	}
	var clients []string
	dead := r.injector.DeadClient().Client
	for _, id := range w.Clients() {
		if w.Awaits(id) && id != r.rest.waiter && id != dead {
			clients = append(clients, w.Name(id))
		}
	}
	what := "the servers still had not finished" + cmp.Or(missing, audience.ForAuthor(": Setup.Done returns false")+".")
	if len(clients) > 0 {
		what = sketch.And(clients) + " still had not finished."
	}
	text := when + " " + what + "\n" + details + "\n"
	for _, id := range w.Servers() {
		text = strings.Replace(text, "\n"+w.Name(id)+": up\n", "\n", 1)
	}
	deaf := r.injector.Deaf()
	switch {
	case dead != 0:
		text += w.Name(dead) + " has died in an operation. The others must make progress without it, so what it holds has to expire."
		text += audience.ForAuthor(` If the clients of this system never die, add "clientdeath" to Setup.Without.`)
	case len(deaf) > 0:
		text += w.Name(deaf[0]) + " can still send, but hears no other server, and that never ends. " +
			"The others must make progress without it, so a leader that gets no answers has to step down."
		text += audience.ForAuthor(" A larger Setup.Core would only hide this, unless the system is meant to need all servers.")
	case r.setup.RestDown || !r.injector.HasLastingFaults():
	case r.setup.Groups != nil:
		text += "The faults of the other servers never end. A quorum of each group must make progress despite them."
		text += r.coreTrial.advice()
	case r.setup.Core == 0:
		text += "The faults of the other servers never end. A majority must make progress despite them."
		text += r.coreTrial.advice()
		_, counted := r.cluster.dependencies()
		text += audience.ForAuthor(fmt.Sprintf("\nIf your system needs every server, set Setup.Core to %d. "+
			"If it should work with a majority, that would hide a bug.", len(counted)))
		const largestGroup = 5
		if len(counted) > largestGroup {
			text += audience.ForAuthor("\nA system that needs a quorum in each of several groups sets Setup.Groups.")
		}
	}
	recordFinding(w, withBlockedGoroutines(w, text))
}
