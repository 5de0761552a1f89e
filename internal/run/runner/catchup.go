package runner

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/claims"
	"seedbed.example/sim"
)

// askEvery is the time between two calls of [Replicas.Ask] for one replica.
const askEvery = 100 * time.Millisecond

// A replicaJudge decides whether a replica that is behind after the faults, or that loops, violates liveness.
type replicaJudge struct {
	*basis
	cluster  *cluster
	progress *progress
	core     *core

	catchingUp bool // the clients have finished, and the run waits for [Setup.CatchUp]
}

// A chase is the wait for the replicas of one sequence to catch up.
type chase struct {
	*Replicas
	judged   []*replica
	goal     report // the furthest report when the wait began, so that the sequence may go on growing
	awaited  int    // replicas that have not answered Ask yet; the goal can rise until then
	finished bool
}

// catchUp checks [Setup.CatchUp], after the clients have finished.
func (r *recovery) catchUp() {
	w := r.world
	if len(r.setup.CatchUp) == 0 || r.phases.over() {
		return
	}
	r.replicaJudge.catchingUp = true
	if r.setup.Heal == nil { // with one, the other servers are not judged, and are healed only if a replica needs them
		r.core.healOthers()
	}
	began, lives := w.Now(), r.setup.CatchUp[0].lives()
	var chases []*chase
	for _, replicas := range r.setup.CatchUp {
		chases = append(chases, r.replicaJudge.chase(replicas))
	}
	done := func() bool { return !slices.ContainsFunc(chases, func(c *chase) bool { return !c.done() }) }
	progress := func() time.Duration {
		last := r.core.othersHealed
		for _, c := range chases {
			for _, s := range c.judged {
				if c.behind(s) {
					last = max(last, s.advanced)
				}
			}
		}
		return last
	}
	caughtUp := r.awaiter.await(began, done, progress)
	if !caughtUp && !r.phases.over() && r.core.healOthers() {
		r.awaiter.await(w.Now(), done, progress)
	}

	// A server that keeps halting may be up at this moment, but then it has restarted.
	var halting []sim.NodeID
	for i, id := range w.Servers()[:len(lives)] {
		if w.HaltReason(id) != nil || r.setup.CatchUp[0].life(id) != lives[i] {
			halting = append(halting, id)
		}
	}
	for _, c := range chases {
		c.finished = true
		if !r.phases.over() {
			r.replicaJudge.judgeChase(c, max(began, r.core.othersHealed), halting)
		}
	}
}

// exemption returns why a replica need not catch up, whatever the others do, or "". The words continue the sentence of
// [Replicas.excuse].
func (j *replicaJudge) exemption(s *replica) string {
	return j.claims.ExcusesReplica(claims.Replica{
		ID:      s.id,
		Damaged: slices.Contains(j.injector.DamagedDisks(), s.id) && life.Of(j.world, s.id).HasDamagedDisk(), // a fault may miss
		Healed:  slices.Contains(j.core.healed, s.id),
	})
}

// obstacle returns what may keep even correct replicas from getting further, or "". The words continue the sentence of
// [Replicas.excuse].
func (j *replicaJudge) obstacle(halting []sim.NodeID) string {
	working, others := j.cluster.dependencies()
	for _, id := range others {
		inCore := slices.Contains(j.core.healed, id)
		if !inCore && !j.setup.RestDown && j.world.Network().SinglesOut(int(id)) {
			return "while Setup.Heal leaves a fault on the links of a server outside the core"
		}
		// RestDown leaves no server to spare, and may have left one in the core that was to exit.
		mayHalt := life.Of(j.world, id).HasDamagedDisk() || j.setup.RestDown && slices.Contains(j.setup.MayExit, id)
		lost := !inCore && j.setup.RestDown || mayHalt && slices.Contains(halting, id)
		if !lost {
			working = append(working, id)
		}
	}
	if !j.claims.HaveQuorums(j.cluster.currentGroups(), working) {
		return "while so many servers halt that fewer work than Setup.Core asks for"
	}
	return ""
}

// excuse counts a replica that may be behind and is not blamed, and says why.
func (r *Replicas) excuse(why string) {
	w := r.world
	watch.Examined(w).Count("", evidence.ExcusedReplicas, 1)
	watch.Examined(w).Omit("whether a replica of " + r.sequence + " catches up " + why)
}

// lives returns the incarnation of each server of the world.
func (r *Replicas) lives() (all []uint32) {
	for _, id := range r.world.Servers() {
		all = append(all, r.life(id))
	}
	return all
}

// members returns all replicas, also those that have reported nothing.
func (r *Replicas) members() (all []*replica) {
	names := r.names
	if len(names) == 0 {
		names = r.serverNames()
	}
	for _, name := range names {
		all = append(all, r.replica(name))
	}
	return all
}

func (j *replicaJudge) chase(replicas *Replicas) *chase {
	c := &chase{Replicas: replicas}
	for _, s := range c.members() {
		if j.exemption(s) != "" {
			continue
		}
		c.judged = append(c.judged, s)
		c.raiseGoal(s)
		if c.Ask != nil {
			c.awaited++
			s.reported = false // what a client has heard earlier may be of another life
			// With spaces, /etc/hosts would give it the name of the replica too.
			(*sim.World)(j.world).Go("observer-of-"+s.name, func(p *sim.Process) { c.observe(p, s) })
		}
	}
	return c
}

func (c *chase) raiseGoal(s *replica) {
	if s.furthest.position > c.goal.position {
		c.goal = s.furthest
	}
}

// observe asks a replica until the wait is over.
func (c *chase) observe(p *sim.Process, s *replica) {
	for first := true; !c.finished; p.Sleep(askEvery) {
		position, value, err := c.Ask(p, s.name)
		if s.failure = err; err != nil {
			continue
		}
		answer := c.report(s.name, position, value)
		if c.move(answer); value != "" {
			c.compare(answer)
		}
		if first {
			first, c.awaited = false, c.awaited-1
			c.raiseGoal(s)
		}
	}
}

func (c *chase) behind(s *replica) bool {
	return c.position(s) < c.goal.position || c.Ask != nil && !c.current(s)
}

func (c *chase) done() bool { return c.awaited == 0 && !slices.ContainsFunc(c.judged, c.behind) }

// judgeChase reports the replicas that are behind, or counts them as excused. Each replica has a situation, which shows if
// it is excused in all runs, or if nothing is ever reported.
func (j *replicaJudge) judgeChase(c *chase, began time.Duration, halting []sim.NodeID) {
	w := j.world
	var late []*replica
	for _, s := range c.members() {
		why := j.exemption(s)
		unasked := why != "" && c.Ask != nil // so nobody knows where it is
		behind := unasked || c.behind(s)
		w.Sometimes(s.name+" catches up with "+c.sequence, why == "" && !behind && c.goal.position > 0)
		if !behind {
			continue
		}
		if why == "" && slices.Contains(halting, s.id) && life.Of(w, s.id).HasDamagedDisk() { // it may be right to refuse that
			why = "if it halts after its disk was damaged"
		}
		why = cmp.Or(why, j.obstacle(halting))
		if why == "" {
			late = append(late, s)
		} else {
			c.excuse(why)
		}
	}
	if len(late) > 0 {
		w.Violate(checkname.Liveness, "a replica stays behind", "%s, %v after fault injection stopped and the clients finished%s\n%s",
			c.where(late[0]), (w.Now() - began).Round(time.Millisecond), c.lead(c.goal), c.table())
	}
}

// where says how far a replica is.
func (r *Replicas) where(s *replica) string {
	switch {
	case r.current(s):
		return fmt.Sprintf("%s is at position %d of %s%s", s.name, s.last.position, r.sequence, quoted(s.last.value))
	case s.failure != nil:
		return fmt.Sprintf("%s does not answer (%v)", s.name, s.failure)
	case r.Ask != nil:
		return s.name + " does not answer"
	case s.reported:
		return fmt.Sprintf("%s has reported no position of %s since it restarted", s.name, r.sequence)
	}
	return fmt.Sprintf("%s has never reported a position of %s", s.name, r.sequence)
}

// lead continues a sentence with the position that another replica has reached.
func (r *Replicas) lead(goal report) string {
	if goal.replica == nil {
		return ""
	}
	return fmt.Sprintf("; %s reached position %d%s at %v",
		goal.replica.name, goal.position, quoted(goal.value), goal.at.Round(time.Microsecond))
}

func quoted(value string) string {
	if value == "" {
		return ""
	}
	text, _ := excerpts(value, "")
	return " (" + text + ")"
}

// table has a line for each replica.
func (r *Replicas) table() string {
	var lines []string
	for _, s := range r.members() {
		state := "" // the status is the user's code
		r.world.CatchPanic("the status of servers", func() { state = status(r.world, s.id) })
		lines = append(lines, fmt.Sprintf("%s: position %d, %s", s.name, r.position(s), state))
	}
	return strings.Join(lines, "\n")
}
