package simtest

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
)

// A beater sends the time to the other of two servers, and passes on how old each beat is that it gets.
type beater struct {
	w       *sim.World
	env     sim.Env
	observe func(age time.Duration)
}

func (b *beater) Start(env sim.Env) {
	b.env = env
	b.beat()
}

func (b *beater) beat() {
	b.env.Send(3-b.env.ID(), b.w.Now())
	b.env.After(100*time.Millisecond, b.beat)
}

func (b *beater) Receive(_ sim.NodeID, m sim.Message) {
	if sent, intact := m.(time.Duration); intact {
		b.observe(b.w.Now() - sent)
	}
}

// beatShape is for a network that is synchronous.
var beatShape = faults.Shape{Nodes: 2, Span: 2 * time.Second, MaxDelay: 50 * time.Millisecond}

func drawDelays(rt *rapid.T) faults.Plan { return Plan(rt, beatShape, "clog", "delay", "reorder") }

// beatProperty is that no beat is older than a limit.
func beatProperty(draw func(*rapid.T) faults.Plan, limit time.Duration) func(*rapid.T, *sim.World) {
	return func(rt *rapid.T, w *sim.World) {
		observe := func(age time.Duration) {
			w.Always("a beat keeps MaxDelay", age <= beatShape.MaxDelay)
			w.Always("a beat is fresh", age <= limit)
		}
		for _, name := range []string{"a", "b"} {
			w.AddNode(name, func() sim.Node { return &beater{w: w, observe: observe} })
		}
		faults.Inject(w, w.Servers(), draw(rt))
		w.RunFor(beatShape.Span)
	}
}

func TestPlanKeepsMaxDelay(t *testing.T) {
	Rapid(t, beatProperty(drawDelays, beatShape.MaxDelay))
}

func TestPlanOfACustomGeneratorKeepsMaxDelay(t *testing.T) {
	nested := func(rt *rapid.T) faults.Plan { return rapid.Custom(drawDelays).Draw(rt, "faults") }
	Rapid(t, beatProperty(nested, beatShape.MaxDelay))
}

// plansOf returns some plans of [Plan].
func plansOf(n int, shape faults.Shape, kinds ...string) (plans []faults.Plan) {
	generator := rapid.Custom(func(rt *rapid.T) faults.Plan { return Plan(rt, shape, kinds...) })
	for seed := range n {
		plans = append(plans, generator.Example(seed))
	}
	return plans
}

func TestPlanKeepsTheOtherLimitsOfItsShape(t *testing.T) {
	for _, shape := range []faults.Shape{
		{MaxDown: 1, MaxDrift: 1000, MaxOffset: 10 * time.Millisecond, MaxDelay: 50 * time.Millisecond},
		{Reliable: []sim.NodeID{3}, AllNeeded: true, Points: []string{"saved"}, Without: []string{"pause", "loss"}},
		{Connections: true, SystemCalls: true, Threads: true, Versions: []int{4, 4, 4}},
		{Connections: true, SystemCalls: true, Threads: true, Versions: []int{4, 4, 4}, Without: []string{"stop", "crash"}, With: []string{"upgrade"}},
	} {
		shape.Nodes, shape.Span = 3, 5*time.Second
		checked := shape
		if checked.MaxDrift == 0 {
			checked.MaxDrift = faults.DefaultMaxDrift
		}
		for _, plan := range plansOf(300, shape) {
			if err := plan.Check(checked); err != nil {
				t.Fatalf("%+v: %v", shape, err)
			}
			if !(faults.Profile{}).Allowance(shape).Expects(plan) {
				t.Fatalf("%+v: this plan skips a version, or has an effect that is excluded:\n%v", shape, plan)
			}
		}
	}
}

var shapeWithAction = faults.Shape{Nodes: 2, Span: time.Second, Actions: []string{"backup"}}

func TestPlanHasActionsOnlyIfTheyAreAskedFor(t *testing.T) {
	hasAction := func(plan faults.Plan) bool {
		return slices.ContainsFunc(plan, func(e faults.Entry) bool { return faults.KindOf(e.Fault) == "action" })
	}
	if slices.ContainsFunc(plansOf(50, shapeWithAction), hasAction) {
		t.Error("a plan of all kinds has an action, which nothing would carry out")
	}
	if !slices.ContainsFunc(plansOf(50, shapeWithAction, "crash", "action"), hasAction) {
		t.Error("no plan has an action, although the kinds name it")
	}
}

// actionProperty is a toy of testdata/script/rapid.txt.
func actionProperty(rt *rapid.T, w *sim.World) {
	Plan(rt, shapeWithAction)
	w.Go("client", func(p *sim.Process) { p.Always("it runs", true) })
	w.RunFor(time.Second)
}
