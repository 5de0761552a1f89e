package conduct

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/module"
	"seedbed.example/internal/core/callstack"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/sim/history"
)

// A Play is a script, with what it needs from its run.
type Play struct {
	Script   func(*Script)
	Limits   *Limits       // that it must keep, or nil
	Patience time.Duration // for how long [Script.RunAmong] waits

	// Queue gives an operation to a client of the workload. The error says why it can't take that.
	Queue func(client engine.NodeID, op Operation) error
}

// An Operation is one that a script asks of a client: the Input for a store, or else the Number of one of its own.
type Operation struct {
	Input  history.Input
	Number int
}

// A Script is sim.Script, which has its documentation. It hands its steps to a conductor one at a time, and checks that
// each is taken.
type Script struct {
	c    *conductor
	play Play

	fitter *fitter // nil unless the run has a guess

	refusal string   // says which step the system has refused, and why
	lost    []*input // by its steps

	// These are for the next step.
	draws  []steplist.Draw
	crash  *steplist.Step // that is to interrupt it, if it is a step of that node
	nextID int            // 0 for a new one
}

// mostScriptSteps is how many steps one call of a script may take. A system that needs more does not come to rest.
const mostScriptSteps = 20_000

// endOfScript is the panic that leaves a script early.
type endOfScript struct{}

// PlayScript is [Log.Play] for a script. It returns the place and the reason if the system has refused a step, as the script
// has allowed it to, and otherwise "".
func (l *Log) PlayScript(play Play) (refusal string) {
	s := l.runScript(play)
	s.c.end()
	return s.refusal
}

// runScript returns a script that has ended. Its conductor still holds the messages and timers.
func (l *Log) runScript(play Play) *Script {
	limits := play.Limits
	if limits == nil {
		everything := steplist.Freedoms{Loss: true, Duplicate: true, Delay: true, Pause: true, ClientPause: true, Crash: true, Kill: true}
		limits = &Limits{everything, engine.MaxTime, func([]engine.NodeID) bool { return true }}
	}
	s := &Script{c: l.newConductor(*limits), play: play}
	l.scripted, s.c.timersWait = true, play.Limits == nil
	if l.list.Guess != nil {
		s.fitter = newFitter(s, l.list)
	}
	s.c.begin()
	for _, in := range s.waiting() { // an earlier script may have left some
		if play.Limits == nil && !in.local() {
			in.latest = engine.Never
		}
	}
	l.world.CatchPanic("the script", s.run)

	// Unlike a list, a script loses only the messages that it says it loses.
	for _, in := range s.waiting() {
		in.optional = in.optional && in.latest < l.world.Now()
	}
	return s
}

func (s *Script) run() {
	defer func() {
		thrown := recover()
		// With a guess, the function of the script may meet a state that it was not written for.
		if thrown != nil && thrown != (endOfScript{}) && s.fitter == nil {
			panic(thrown)
		}
	}()
	if s.fitter != nil {
		s.fitter.takeExtras(0, nil) // of the start
	}
	s.finishStep()
	s.play.Script(s)
	if s.crash != nil {
		s.cannot("the script ends before the step of %s that was to be interrupted", s.name(engine.NodeID(s.crash.Node)))
	}
}

// World returns the world of the script.
func (s *Script) World() *engine.World { return s.c.world }

func (s *Script) name(id engine.NodeID) string { return s.c.world.Name(id) }

// enter is called first by each step.
func (s *Script) enter() {
	if s.c.log.ended || s.c.world.Handling() != nil {
		panic("sim: a node or a client has called a method of a Script, or the script has ended: only the function of the script can call them")
	}
	s.c.mostSteps = len(s.c.log.taken) + mostScriptSteps
}

// take lets the conductor take a step, and reports whether it has.
func (s *Script) take(step steplist.Step, do func(*steplist.Step)) (taken bool) {
	c, l := s.c, s.c.log
	step.ID, step.Draws = s.newID(), s.draws
	if s.fitter != nil {
		s.fitter.adjust(&step)
	}
	c.rest, s.draws = []steplist.Step{step}, nil
	if s.crash != nil && s.crash.Node == step.Node && step.Do != steplist.Drop {
		s.crash.ID, s.crash.Draws = s.newID(), step.Draws
		c.rest, s.crash = append(c.rest, *s.crash), nil
	}

	earlier, inputsBefore := len(l.taken), c.inputs
	do(&c.rest[0])
	l.expected = nil
	steps := c.rest
	c.rest = nil
	if s.fitter != nil {
		s.fitter.finish(step, inputsBefore)
	}
	s.finishStep()

	wasTaken := func(step steplist.Step) bool {
		return slices.ContainsFunc(l.taken[earlier:], func(t steplist.Taken) bool { return t.ID == step.ID })
	}
	if wasTaken(step) && len(steps) > 1 && !wasTaken(steps[1]) {
		s.cannot("%s has finished its step, and was never %s its operation %d", s.name(engine.NodeID(step.Node)), steps[1].Within, steps[1].N)
	}
	return wasTaken(step)
}

func (s *Script) newID() (id int) {
	id, s.nextID = s.nextID, 0
	if id == 0 {
		s.c.log.lastID++
		id = s.c.log.lastID
	}
	return id
}

// finishStep ends the script if the run has ended. Otherwise it lets each process finish its waits for the disk, so that those are
// a part of its step as they are for a state machine. A script that keeps limits has a step for each.
func (s *Script) finishStep() {
	c := s.c
	for _, b := range c.backlogs {
		for c.timersWait && b.actor.WaitsForDisk() && !b.actor.Paused && c.running() {
			c.takeInput(b, &steplist.Step{Do: steplist.Timer, Name: engine.DiskWait}, b.firstTimer)
			c.log.expected = nil
		}
	}
	if len(c.world.Violations()) > 0 || c.world.Monitor().Stopped() {
		panic(endOfScript{})
	}
}

// cannot ends the script at a step that can't be taken.
func (s *Script) cannot(format string, args ...any) {
	s.skipIfGuessing()
	what := fmt.Sprintf(format, args...)
	if !s.c.log.outline.MayRefuse {
		s.fail(what, s.describeWaiting())
	}
	s.refusal = atItsLine(what)
	panic(endOfScript{})
}

// fail ends the script with a violation, which names its line.
func (s *Script) fail(what, details string) {
	s.skipIfGuessing()
	s.c.world.Violate(checkname.Script, what, "%s", atItsLine(what+details))
	panic(endOfScript{})
}

// atItsLine returns a problem with the line that the script has reached. Many steps may share the line of a helper, so the callers of
// that follow.
func atItsLine(problem string) string {
	frames := callstack.Frames(callstack.Callers(0))
	library := callstack.Library(frames)
	var lines []string
	for _, f := range frames {
		if strings.HasSuffix(f.Function, ".(*Script).run") || strings.HasPrefix(f.Function, module.Path+"/internal/run/") { // its callers
			break
		}
		if callstack.IsOwn(f, library) {
			lines = append(lines, fmt.Sprintf("%s:%d", filepath.Base(f.File), f.Line))
		}
	}
	text := callstack.OwnLineOf(frames) + ": " + problem
	if len(lines) > 1 {
		text += " (called from " + strings.Join(lines[1:], " < ") + ")"
	}
	return text
}

// MayRefuse is sim.Script.MayRefuse.
func (s *Script) MayRefuse() { s.c.log.outline.MayRefuse = true }

// Expect is sim.Script.Expect.
func (s *Script) Expect(what string, ok bool) {
	s.enter()
	if !ok && s.fitter == nil { // it is about the steps as they are written
		s.fail("it is not true that "+what, "")
	}
}

// Node is sim.Script.Node. A wrong name is a mistake of the test, and never a refusal.
func (s *Script) Node(name string) engine.NodeID {
	var names []string
	for _, a := range s.c.world.Actors() {
		if a.Name == name {
			return a.ID()
		}
		names = append(names, a.Name)
	}
	s.fail(fmt.Sprintf("no node has the name %q", name), ": want one of "+strings.Join(names, ", "))
	return 0
}

// Answer is sim.Script.Answer.
func (s *Script) Answer(domain, subject string, values ...uint64) {
	for n, value := range values {
		s.draws = append(s.draws, steplist.Draw{Domain: domain, Subject: subject, N: n, Value: value})
	}
}
