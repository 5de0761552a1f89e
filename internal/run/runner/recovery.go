package runner

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/audience"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/guests"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// recover runs the recovery phase: the faults among a core of the servers end, and
// every client must finish in time.
func (r *run) recover() {
	w, s := r.world, &r.setup
	r.core = r.drawCore()
	r.heal(r.core)
	r.watchGroups()
	if r.clients != nil {
		r.clients.recovered = true
	}
	if r.overtime.planned() {
		w.Notify() // see Client.AwaitHeal
	}
	if len(w.Clients()) == 0 && s.Done == nil {
		return
	}
	// The time that a server takes to shut down is a part of its fault.
	progress := func() time.Duration { return max(r.lastAnswer(), life.StopsEnd(w), r.coreGrew) }
	finished := r.await(s.Span, r.done, progress)
	if finished && s.Done != nil {
		watch.Examined(w).Count("", evidence.Done, 1)
	}
	if !finished && !r.over() && r.lostQuorumToDisks() {
		watch.Examined(w).Omit("progress, in runs where a group had come to need a server whose disk was damaged")
		return
	}
	if !finished && !r.over() {
		since := max(s.Span, progress())
		who, report := "clients", ""
		if r.clientsFinished() {
			who = "servers"
		}
		w.CatchPanic("the status of servers", func() { report = waiting(w) })
		missing := r.missing()
		last := ""
		if since > s.Span {
			last = fmt.Sprintf("the last progress was at %v; ", since)
		} else if w.History().Len() > 0 && r.lastAnswer() == 0 {
			last = "no operation was ever answered; "
			report += r.firstError()
		}
		when := fmt.Sprintf("fault injection stopped at %v for %s; %s%v later", s.Span, r.names(r.core), last, r.patience())
		r.recordUnfinished(when, missing, report)
		w.Violate("liveness", "", "%s some %s still had not finished%s\n%s", when, who, cmp.Or(missing, "."), report)
	}
}

// heal ends the faults among some servers.
func (r *run) heal(core []sim.NodeID) {
	w, s := r.world, &r.setup
	r.injector.Heal(core)
	r.watchReplicas(max(r.coreGrew, r.delaysEnd()))
	for _, id := range r.servers {
		if s.RestDown && !slices.Contains(core, id) {
			w.Crash(id)
		}
	}
	if s.Heal != nil {
		w.CatchPanic("Setup.Heal", func() { s.Heal(core) })
	}
}

// missing returns what [Setup.Missing] says, as the end of a sentence, or "".
func (r *run) missing() (text string) {
	if r.setup.Missing == nil || !r.clientsFinished() {
		return ""
	}
	r.world.CatchPanic("Setup.Missing", func() { text = strings.TrimSpace(r.setup.Missing()) })
	if text == "" {
		return ""
	}
	return ": " + text
}

// recordUnfinished tells the report of a recorded run who has not finished. That report ends with the states of the
// servers, so it needs no lines which only say that they are up.
func (r *run) recordUnfinished(when, missing, details string) {
	w := r.world
	if w.Trace() == nil || len(w.Violations()) > 0 {
		return
	}
	var clients []string
	for _, id := range w.Clients() {
		if w.Awaits(id) && id != r.rest.waiter {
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
	case len(deaf) > 0:
		text += w.Name(deaf[0]) + " can still send, but hears no other server, and that never ends. " +
			"The others must make progress without it, so a leader that gets no answers has to step down."
		text += audience.ForAuthor(" A larger Setup.Core would only hide this, unless the system is meant to need all servers.")
	case r.setup.RestDown || !r.injector.HasLastingFaults():
	case r.setup.Groups != nil:
		text += "The faults of the other servers never end. A quorum of each group must make progress despite them."
		text += r.adviceOnActions()
	case r.setup.Core == 0:
		text += "The faults of the other servers never end. A majority must make progress despite them."
		text += r.adviceOnActions()
		text += audience.ForAuthor(fmt.Sprintf("\nOnly a system that promises no progress unless all servers work sets Setup.Core to %d. "+
			"In any other, that would hide a bug.", len(r.servers)))
		const largestGroup = 5
		if len(r.servers) > largestGroup {
			text += audience.ForAuthor("\nA system that needs a quorum in each of several groups sets Setup.Groups.")
		}
	}
	r.recordFinding(strings.TrimSpace(text) + "\n" + blockedGoroutines(w))
}

// recordFinding gives the report of a recorded run a text that it prints in place of the violation's message.
func (r *run) recordFinding(text string) {
	record.Of(r.world).Sketches.Finding = sketch.Finding{Text: strings.TrimSpace(text)}
}

// expectStarts tells the world by when its programs must work: first for [Setup.Ready], and then for the clients.
func (r *run) expectStarts() {
	w, s := r.world, &r.setup
	guests.Of(w).ExpectStarts(r.readyLimit(), s.Bound, s.MayExit)
	r.whenReady(func() { guests.Of(w).ExpectStarts(s.Span+s.Bound, s.Bound, s.MayExit) })
}

// names returns the names of servers, or "nodes [1 2]" if they are named by their numbers.
func (r *run) names(servers []sim.NodeID) string {
	var names []string
	numbered := true
	for _, id := range servers {
		name := r.world.Name(id)
		names, numbered = append(names, name), numbered && name == "node "+id.String()
	}
	if numbered {
		return fmt.Sprint("nodes ", servers)
	}
	return strings.Join(names, ", ")
}

// lastAnswer returns when the last operation was answered, or a client progressed without one.
func (r *run) lastAnswer() (last time.Duration) {
	if r.clients != nil {
		last = r.clients.progressed
	}
	var succeeded requests
	for _, op := range r.world.History().Operations() {
		if op.Outcome != history.Unknown && succeeded.isProgress(&op) {
			last = max(last, op.Return)
		}
	}
	return last
}

// done reports whether all clients have finished, and then the servers.
func (r *run) done() (finished bool) {
	if !r.clientsFinished() || r.over() {
		return false
	}
	if r.setup.Done == nil {
		return true
	}
	r.world.CatchPanic("Setup.Done or Missing", func() { finished = r.setup.Done() })
	return finished
}

// waiting describes the clients that have not finished, a line for each call that they
// wait in, and then each server.
func waiting(w *engine.World) string {
	var calls []string // in the order of the clients
	clients := make(map[string][]string)
	for _, id := range w.Clients() {
		if in := life.Of(w, id).State().Waiting; in != "" {
			in += waitsAt(w, id)
			if clients[in] == nil {
				calls = append(calls, in)
			}
			clients[in] = append(clients[in], w.Name(id))
		}
	}
	var lines []string
	for _, in := range calls {
		verb := "waits"
		if len(clients[in]) > 1 {
			verb = "wait"
		}
		lines = append(lines, fmt.Sprintf("%s %s in %s", strings.Join(clients[in], ", "), verb, in))
	}
	for _, id := range w.Servers() {
		lines = append(lines, fmt.Sprintf("%s: %s", w.Name(id), status(w, id)))
	}
	return strings.Join(lines, "\n")
}

// blockedGoroutines says where the goroutines of the servers wait, in lines that end with a newline. It is for reports
// only: the message of a violation is saved and compared, and must not change with each line number.
func blockedGoroutines(w *engine.World) string {
	var distinct []string
	servers, ranks := make(map[string][]string), make(map[string]int)
	for _, id := range w.Servers() {
		software := life.Of(w, id).Software
		if software == nil {
			continue
		}
		lines, rank := software.Threads()
		if len(lines) == 0 || !w.Up(id) {
			continue
		}
		places := "  " + strings.Join(lines, "\n  ")
		if servers[places] == nil {
			distinct = append(distinct, places)
		}
		servers[places] = append(servers[places], w.Name(id))
		ranks[places] = rank
	}
	// A report cuts the end of a long list.
	sorted.StableFunc(distinct, func(a, b string) int { return cmp.Compare(ranks[a], ranks[b]) })
	var text strings.Builder
	for _, places := range distinct {
		fmt.Fprintf(&text, "Blocked goroutines of %s:\n%s\n", sketch.And(servers[places]), places)
	}
	return text.String()
}

// waitsAt returns the words that say in which line of the test a process waits, or "".
func waitsAt(w *engine.World, id sim.NodeID) string {
	lines := w.WaitsAt(int(id))
	if lines == "" {
		return ""
	}
	return ", at " + lines
}

// status describes a server: by its own method Status, if it has one.
func status(w *engine.World, id sim.NodeID) string {
	if !w.Up(id) {
		if reason := w.HaltReason(id); reason != nil {
			if program, ok := reason.(interface{ LastOutput() string }); ok {
				return fmt.Sprintf("down, it halted: %v\n%s", reason, program.LastOutput())
			}
			return "down, it halted: " + reason.Error()
		}
		return "down"
	}
	if node, ok := w.Node(id).(interface{ Status() string }); ok {
		return node.Status()
	}
	if ended := life.Of(w, id).State().Ended; ended != "" {
		return ended
	}
	if in := life.Of(w, id).State().Waiting; in != "" {
		return "waits in " + in + waitsAt(w, id)
	}
	return "up"
}
