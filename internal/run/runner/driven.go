package runner

import (
	"context"
	"reflect"

	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/sim"
)

// A testDriver is a test that builds and runs its world by itself, in place of the phases of a scenario.
type testDriver struct {
	shape faults.Shape // of the plans that it accepts

	// drive injects the plan. It returns the message with which the test has failed, or "", and an error if the run
	// does not count.
	drive func(*sim.World, faults.Plan) (complaint string, err error)
}

// SetDriver lets a test drive the runs of the scenario, so that they can be shrunk and compared like any other.
func (s *Scenario) SetDriver(shape faults.Shape, drive func(*sim.World, faults.Plan) (string, error)) {
	s.driver = &testDriver{shape, drive}
}

// A drivenRun is a run of a [testDriver] in progress.
type drivenRun struct {
	checkResults
	shape    faults.Shape
	plan     faults.Plan
	injector *faults.Injector // of that plan; nil if the test has changed or dropped it
}

// Injected is called by [faults.Inject].
func (r *drivenRun) Injected(in *faults.Injector, plan faults.Plan) {
	if r.injector == nil && reflect.DeepEqual(plan, r.plan) {
		r.injector = in
	}
}

// runDriven is [Scenario.runOnce] for a scenario with a driver.
func (s *Scenario) runDriven(ctx context.Context, config Config, around surroundings.Run) (*Result, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if err := config.Plan.Check(s.driver.shape); err != nil {
		return nil, err
	}
	// The world has no context, since the test would take an interruption for a failure of its servers.
	source, overridden, _ := config.source()
	w := config.newWorld(context.Background(), source)
	defer w.Close()
	r := &drivenRun{shape: s.driver.shape, plan: append(faults.Plan{}, config.Plan...)}
	around.Driver, around.Origin, around.AllVariables = r, s.ID+s.origin, true
	surroundings.Set(w, around)
	watch.Guard(w, false)
	s.Build((*sim.World)(w), nil, "") // which lets the shrinker watch the world
	complaint, err := s.driver.drive((*sim.World)(w), append(faults.Plan{}, r.plan...))
	if err != nil {
		return nil, err
	}
	result := &Result{Scenario: s.ID, Config: config, Plan: r.plan}
	result.Adopt(w, complaint)
	result.overridden, result.span = overridden, s.driver.shape.Span
	if r.injector == nil { // nothing is known about the effects of the entries
		r.injector = new(faults.Injector)
		r.injector.Prepare(w, w.Servers(), r.plan, nil)
	}
	result.injector, result.Injected = r.injector, r.injector.Injected()
	return result, nil
}
