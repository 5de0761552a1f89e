package scenarios

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// askEvery is the time between two calls of [Replicas.Ask] for one replica.
const askEvery = 100 * time.Millisecond

// A chase is the wait for the replicas of one sequence to catch up.
type chase struct {
	*Replicas
	judged   []*replica
	goal     report // the furthest report when the wait began, so that the sequence may go on growing
	awaited  int    // replicas that have not answered Ask yet; the goal can rise until then
	lives    []uint32
	finished bool
}

// catchUp checks [Setup.CatchUp], after the clients have finished.
func (r *run) catchUp() {
	w := r.world
	if len(r.setup.CatchUp) == 0 || r.over() {
		return
	}
	r.catchingUp = true
	r.healRest()
	began := w.Now()
	var chases []*chase
	for _, replicas := range r.setup.CatchUp {
		chases = append(chases, r.chase(replicas))
	}
	done := func() bool { return !slices.ContainsFunc(chases, func(c *chase) bool { return !c.done() }) }
	r.await(began, done, func() (last time.Duration) {
		for _, c := range chases {
			for _, s := range c.judged {
				if c.behind(s) {
					last = max(last, s.advanced)
				}
			}
		}
		return last
	})
	for _, c := range chases {
		if c.finished = true; !r.over() {
			r.judgeChase(c, began)
		}
	}
}

// healRest ends the faults of the servers outside the core too, if all of them can work again. Then they belong to it.
func (r *run) healRest() {
	s := &r.setup
	if len(r.core) == len(r.servers) || s.RestDown || s.Heal != nil || len(r.injector.DamagedDisks()) > 0 {
		return
	}
	r.core = r.servers
	r.injector.Heal(r.core)
	r.watchReplicas(max(r.world.Now(), r.delaysEnd()))
}

// mustCatchUp reports whether nothing excuses a replica that stays behind.
func (r *run) mustCatchUp(s *replica) bool {
	return slices.Contains(r.core, s.id) && !slices.Contains(r.setup.MayExit, s.id) &&
		!slices.Contains(r.injector.DamagedDisks(), s.id)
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

func (r *run) chase(replicas *Replicas) *chase {
	c := &chase{Replicas: replicas}
	for _, s := range c.members() {
		if !r.mustCatchUp(s) {
			continue
		}
		c.judged, c.lives = append(c.judged, s), append(c.lives, c.life(s))
		c.raiseGoal(s)
		if c.Ask != nil {
			c.awaited++
			s.reported = false // what a client has heard earlier may be of another life
			// With spaces, /etc/hosts would give it the name of the replica too.
			r.world.Go("observer-of-"+s.name, func(p *sim.Process) { c.observe(p, s) })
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

// judgeChase reports the replicas that are behind. One that halts may be right to refuse its disk after that has
// failed. Each replica has a situation, which shows if it is excused in all runs, or if nothing is ever reported.
func (r *run) judgeChase(c *chase, began time.Duration) {
	w := r.world
	var late []*replica
	for i, s := range c.judged {
		halts := w.HaltReason(s.id) != nil || c.life(s) != c.lives[i]
		if c.behind(s) && !(halts && r.disksFailed()) {
			late = append(late, s)
		}
	}
	for _, s := range c.members() {
		w.Sometimes(s.name+" catches up with "+c.sequence,
			slices.Contains(c.judged, s) && !c.behind(s) && c.goal.position > 0)
	}
	if len(late) > 0 {
		w.Violate("liveness", "a replica stays behind", "%s, %v after the faults ended and the clients finished%s\n%s",
			c.where(late[0]), (w.Now() - began).Round(time.Millisecond), c.lead(c.goal), c.table())
	}
}

// disksFailed reports whether a fault of the run may have made a disk return errors.
func (r *run) disksFailed() bool {
	return slices.ContainsFunc(faults.Kinds(), func(k faults.Kind) bool {
		return k.Family == "disks" && k.ID != "diskslow" && k.ID != "powerloss" && r.injector.Injected()[k.ID] > 0
	})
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
