package conduct_test

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// deliverPing returns the step that delivers ping 1 or ping 2.
func deliverPing(n int) steplist.Step {
	return steplist.Step{Do: steplist.Deliver, Node: answerer, From: asker, Name: "ping", N: n - 1}
}

// deliverPong returns the step that delivers the pong which an earlier step has sent.
func deliverPong(by int) steplist.Step {
	return steplist.Step{Do: steplist.Deliver, Node: asker, From: answerer, Name: "pong", By: by}
}

var (
	fireTimer       = steplist.Step{Do: steplist.Timer, Node: asker, Name: "expire"}
	crashAnswerer   = steplist.Step{Do: steplist.Crash, Node: answerer}
	restartAnswerer = steplist.Step{Do: steplist.Restart, Node: answerer}
)

func notBefore(at time.Duration, s steplist.Step) steplist.Step {
	s.At = steplist.Time(at)
	return s
}

func again(s steplist.Step) steplist.Step {
	s.Again = true
	return s
}

func dropped(s steplist.Step) steplist.Step {
	s.Do = steplist.Drop
	return s
}

// listOf numbers some steps from 1.
func listOf(steps ...steplist.Step) *steplist.List {
	steps = slices.Clone(steps)
	for i := range steps {
		steps[i].ID = i + 1
	}
	return &steplist.List{Steps: steps}
}

// played returns a pair at the end of a list.
func played(t *testing.T, limits conduct.Limits, list *steplist.List) *pair {
	p := newPair(t, sim.Options{}, list)
	conduct.Of(p.World).Play(limits)
	return p
}

func takenIDs(p *pair) (ids []int) {
	for _, step := range conduct.Of(p.World).Taken() {
		ids = append(ids, step.ID)
	}
	return ids
}

func TestRunFollowsAListWithinItsFreedoms(t *testing.T) {
	lossy := steplist.Freedoms{Loss: true, Delay: true}
	for _, test := range []struct {
		name     string
		freedoms steplist.Freedoms
		list     *steplist.List
		want     []string // by the end of the list
	}{
		{
			"messages arrive in the order of the list", lossy,
			listOf(deliverPing(2), deliverPing(1), deliverPong(2), deliverPong(1)),
			[]string{"ping 2 at 1ms", "ping 1 at 1ms", "pong 1 at 2ms", "pong 2 at 2ms"},
		},
		{
			"a step waits for its time", lossy,
			listOf(notBefore(5*time.Millisecond, deliverPing(1))),
			[]string{"ping 1 at 5ms"},
		},
		{
			"without delays a message is punctual", steplist.Freedoms{Loss: true},
			listOf(notBefore(5*time.Millisecond, deliverPing(1))),
			[]string{"ping 1 at 1ms"},
		},
		{
			"a delay has a limit", steplist.Freedoms{Loss: true, Delay: true, MaxDelay: 3 * time.Millisecond},
			listOf(notBefore(5*time.Millisecond, deliverPing(1))),
			[]string{"ping 1 at 3ms"},
		},
		{
			"a message without a step is left out", lossy,
			listOf(fireTimer),
			[]string{"timeout at 10ms"},
		},
		{
			"without faults a message arrives although it has no step", steplist.Freedoms{},
			listOf(fireTimer),
			[]string{"ping 1 at 1ms", "ping 2 at 1ms", "pong 1 at 2ms", "pong 2 at 2ms", "timeout at 10ms"},
		},
		{
			"without pauses a timer fires although it has no step", lossy,
			listOf(deliverPing(1), notBefore(20*time.Millisecond, deliverPong(1))),
			[]string{"ping 1 at 1ms", "timeout at 10ms", "pong 1 at 20ms"},
		},
		{
			"a paused node fires its timer late", steplist.Freedoms{Loss: true, Pause: true},
			listOf(notBefore(20*time.Millisecond, fireTimer)),
			[]string{"timeout at 20ms"},
		},
		{
			"a paused node keeps the order of its inbox", steplist.Freedoms{Loss: true, Delay: true, Pause: true},
			listOf(notBefore(15*time.Millisecond, deliverPing(1)), deliverPong(1)),
			[]string{"ping 1 at 15ms", "timeout at 16ms", "pong 1 at 16ms"},
		},
		{
			"a message is duplicated once at most", steplist.Freedoms{Loss: true, Duplicate: true},
			listOf(deliverPing(2), again(deliverPing(2)), again(deliverPing(2))),
			[]string{"ping 2 at 1ms", "ping 2 at 1ms", "ping 1 at 1ms"}, // the last step takes another message
		},
		{
			"without duplicates each message arrives once", lossy,
			listOf(deliverPing(1), deliverPing(2), again(deliverPing(2))),
			[]string{"ping 1 at 1ms", "ping 2 at 1ms"},
		},
		{
			"if the sending step is gone, the newest such message is taken", lossy,
			listOf(deliverPing(1), deliverPing(2), deliverPong(99)),
			[]string{"ping 1 at 1ms", "ping 2 at 1ms", "pong 2 at 2ms"},
		},
		{
			"a dropped message never arrives", lossy,
			listOf(dropped(deliverPing(1)), deliverPing(1), deliverPing(1)),
			[]string{"ping 2 at 1ms"},
		},
		{
			"without losses no message is dropped", steplist.Freedoms{Delay: true},
			listOf(dropped(deliverPing(1)), deliverPing(1)),
			[]string{"ping 1 at 1ms"},
		},
		{
			"a node handles nothing between its crash and its restart", steplist.Freedoms{Loss: true, Delay: true, Crash: true},
			listOf(crashAnswerer, deliverPing(1), notBefore(4*time.Millisecond, restartAnswerer), deliverPing(2)),
			[]string{"ping 2 at 4ms"},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			played(t, within(test.freedoms), test.list).wantEvents(t, test.want...)
		})
	}
}

func TestStepThatDoesNotFitIsSkipped(t *testing.T) {
	for name, step := range map[string]steplist.Step{
		"no such node":             {Do: steplist.Timer, Node: 3},
		"no such timer":            {Do: steplist.Timer, Node: asker, Name: "retry"},
		"no such type of message":  {Do: steplist.Deliver, Node: answerer, From: asker, Name: "pang"},
		"a message not yet sent":   deliverPong(0),
		"a restart of a live node": restartAnswerer,
		"a crash without crashes":  crashAnswerer,
		"a time beyond the limit":  notBefore(2*time.Second, deliverPing(2)),
	} {
		t.Run(name, func(t *testing.T) {
			p := played(t, within(steplist.Freedoms{Loss: true, Delay: true}), listOf(step, deliverPing(1)))
			p.wantEvents(t, "ping 1 at 1ms")
			ids := takenIDs(p)
			if !slices.Equal(ids, []int{2}) || len(p.Violations()) > 0 {
				t.Errorf("the steps %v were taken, with the violations %v; want only step 2", ids, p.Violations())
			}
		})
	}
}

func TestListCrashesNoMoreNodesThanMayBeDown(t *testing.T) {
	limits := within(steplist.Freedoms{Crash: true})
	limits.MayBeDown = func(servers []engine.NodeID) bool { return len(servers) == 1 }
	p := played(t, limits, listOf(crashAnswerer, steplist.Step{Do: steplist.Crash, Node: asker}))
	if p.Up(answerer) || !p.Up(asker) {
		t.Errorf("up: the answerer %v, the asker %v; want only the first crash", p.Up(answerer), p.Up(asker))
	}
}

func TestCrashInterruptsTheStepBeforeIt(t *testing.T) {
	for phase, want := range map[steplist.Phase][]string{
		steplist.Before: {"ping 1 at 1ms"},
		steplist.After:  {"ping 1 at 1ms", "pong 1 at 2ms"},
	} {
		t.Run(string(phase)+" its send", func(t *testing.T) {
			crash := steplist.Step{Do: steplist.Crash, Node: answerer, Within: phase, N: 1}
			p := played(t, within(steplist.Freedoms{Loss: true, Crash: true}), listOf(deliverPing(1), crash, deliverPong(1)))
			p.wantEvents(t, want...)
			if p.Up(answerer) {
				t.Error("the answerer has not crashed")
			}
		})
	}
}

// Ping 2 could have arrived by the end of the list, so it is lost. The pong is still on its way.
func TestWorldGoesOnAfterTheList(t *testing.T) {
	p := played(t, within(steplist.Freedoms{Loss: true}), listOf(deliverPing(1)))
	p.RunFor(time.Second)
	p.wantEvents(t, "ping 1 at 1ms", "pong 1 at 2ms", "timeout at 10ms")
}

func TestAccountHasTheFaultsThatAListImplies(t *testing.T) {
	all := steplist.Freedoms{Loss: true, Delay: true, Duplicate: true}
	for name, test := range map[string]struct {
		list *steplist.List
		want []string
	}{
		"none":      {listOf(deliverPing(1), deliverPing(2)), nil},
		"loss":      {listOf(deliverPing(1)), []string{steplist.Loss}},
		"delay":     {listOf(notBefore(5*time.Millisecond, deliverPing(1)), dropped(deliverPing(2))), []string{steplist.Delay, steplist.Loss}},
		"duplicate": {listOf(deliverPing(1), deliverPing(2), again(deliverPing(1))), []string{steplist.Duplicate}},
	} {
		var kinds []string
		for _, mishap := range conduct.Of(played(t, within(all), test.list).World).Account().Mishaps {
			kinds = append(kinds, mishap.Kind)
		}
		if !slices.Equal(kinds, test.want) {
			t.Errorf("%s: the mishaps are %v, want %v", name, kinds, test.want)
		}
	}
}

func TestGuessTakesAMessageThatWasRenamed(t *testing.T) {
	reply := deliverPong(1)
	reply.Name = "reply"
	list := listOf(deliverPing(1), reply)
	limits := within(steplist.Freedoms{Loss: true})
	played(t, limits, list).wantEvents(t, "ping 1 at 1ms")

	list.Guess = new(steplist.Guess)
	played(t, limits, list).wantEvents(t, "ping 1 at 1ms", "pong 1 at 2ms")
}

// observed returns a pair that has run by itself, and has noted its steps.
func observed(t *testing.T, seed choice.Seed) *pair {
	p := newPair(t, sim.Options{Choices: seed}, &steplist.List{Observe: true})
	conduct.Of(p.World).Open()
	p.RunFor(time.Second)
	return p
}

func TestLogNotesEachStepWithItsCause(t *testing.T) {
	got := steplist.StepsOf(conduct.Of(observed(t, 1).World).Taken())
	for i := range got {
		got[i].Draws = nil
	}
	want := listOf(deliverPing(1), deliverPing(2), deliverPong(1), deliverPong(2), fireTimer).Steps
	if !reflect.DeepEqual(got, want) {
		t.Errorf("the steps are\n\t%+v\nwant\n\t%+v", got, want)
	}
}

func TestNotingStepsDoesNotChangeTheRun(t *testing.T) {
	plain := newPair(t, sim.Options{Choices: choice.Seed(1)}, nil)
	plain.RunFor(time.Second)
	noted := observed(t, 1)
	if noted.Hash() != plain.Hash() || !slices.Equal(noted.drawn, plain.drawn) {
		t.Errorf("the run has the hash %v and the numbers %v, want %v and %v", noted.Hash(), noted.drawn, plain.Hash(), plain.drawn)
	}
}

func TestNotedStepsRepeatTheRunWithoutItsSeed(t *testing.T) {
	original := observed(t, 1)
	if original.drawn[0] == original.drawn[1] {
		t.Fatalf("the numbers %v don't tell the pings apart", original.drawn)
	}
	steps := steplist.Timed(conduct.Of(original.World).Taken())
	limits := within(steplist.Freedoms{Loss: true})

	repeated := played(t, limits, &steplist.List{Steps: steps})
	repeated.wantEvents(t, original.events...)
	if !slices.Equal(repeated.drawn, original.drawn) {
		t.Errorf("the answerer has drawn %v, want %v", repeated.drawn, original.drawn)
	}

	// A number stays with its step when an earlier step is deleted.
	shorter := played(t, limits, &steplist.List{Steps: steps[1:]})
	if !slices.Equal(shorter.drawn, original.drawn[1:]) {
		t.Errorf("without the first ping, the answerer has drawn %v, want %v", shorter.drawn, original.drawn[1:])
	}
}
