package playground

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steer"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// version is the latest of the format of an experiment, which the address of the page stores.
const version = 3 // which adds the value "calm SEED" of "choices"

// An Experiment is a run as the page describes it. The fields of version 1 have the names of a repro file.
type Experiment struct {
	Version    int               `json:"seedbed-playground,omitzero"` // 0 stands for the first
	Scenario   string            `json:"scenario"`
	Parameters map[string]string `json:"parameters,omitempty"`
	Mistake    string            `json:"mistake,omitempty"`
	Seed       uint64            `json:"seed"`
	Choices    choice.Mode       `json:"choices,omitzero"`
	Overrides  []choice.Override `json:"overrides,omitempty"`
	Plan       faults.Plan       `json:"plan,omitempty"`
	Drawn      bool              `json:"drawn"` // the profile draws the plan

	// These need version 2.
	Script  *Script  `json:"script,omitempty"`
	Actions []Action `json:"actions,omitempty"` // in the order in which the user has added them
	// Linearizable stands for the parameter linearizable=always, with settings that don't promise it.
	Linearizable bool `json:"linearizable,omitempty"`
}

// A Script makes a run easy to follow. Its clients send only these requests and those of the actions, and then what
// they always send after the faults.
type Script struct {
	// Latency, if it is not 0, is the least time that a message takes until the faults end. The most is half as
	// much again.
	Latency  faults.Duration `json:"latency,omitzero"`
	Requests []Action        `json:"requests,omitempty"`

	// NoCheckQuorum gives a person time to act: see [steer.Script].
	NoCheckQuorum bool `json:"noCheckQuorum,omitempty"`
	// ClaimOf is the ID of the variant whose claim the correct one makes, if it is not that of the start.
	ClaimOf string `json:"claimOf,omitempty"`
}

// maxLatency keeps correct clusters live: no message is in flight for long after the faults.
const maxLatency = 100 * time.Millisecond

// UnmarshalJSON refuses an experiment of a newer version.
func (e *Experiment) UnmarshalJSON(data []byte) error {
	if err := jsonfile.CheckVersion(data, "playground", version); err != nil {
		return err
	}
	type fields Experiment // without this method
	return json.Unmarshal(data, (*fields)(e))
}

// setVersion sets the oldest version that can express the experiment, so that older playgrounds open what they can.
func (e *Experiment) setVersion() {
	switch {
	case e.Choices.IsCalm:
		e.Version = 3
	case e.steered() || e.Linearizable:
		e.Version = 2
	default:
		e.Version = 1
	}
}

// steered reports whether the run needs more than a [runner.Config].
func (e *Experiment) steered() bool { return e.Script != nil || len(e.Actions) > 0 }

func (e *Experiment) config() runner.Config {
	c := runner.Config{
		Seed: e.Seed, Parameters: e.Parameters, Mistake: e.Mistake, Choices: e.Choices, Overrides: e.Overrides,
		LimitPlan: true, Mixed: true,
	}
	if e.Linearizable {
		c.Parameters = e.clone().Parameters
		c.Parameters["linearizable"] = "always"
	}
	if !e.Drawn {
		c.Plan = append(faults.Plan{}, e.Plan...)
	}
	return c
}

// planned returns the experiment with the plan that was drawn for it.
func (e *Experiment) planned(r *runner.Result) *Experiment {
	same := *e
	if len(e.Actions) == 0 { // otherwise the plan of the run has their faults too
		same.Plan = r.Plan
	}
	same.Choices, same.Drawn = r.Config.Choices, false
	return &same
}

// extended returns a scenario that also calls extend when it builds a world.
func extended(s *runner.Scenario, extend func(*sim.World, runner.Values, *runner.Setup)) *runner.Scenario {
	other := *s
	other.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
		setup := s.Build(w, values, mistake)
		extend(w, values, &setup)
		return setup
	}
	return &other
}

// A trial is a recorded run of an experiment.
type trial struct {
	*Experiment
	*runner.Result
	scenario *runner.Scenario // with which the run can be repeated, if the context has the script
	script   *steer.Script    // nil if the seed draws the operations
	start    *start

	menu    menu
	span    time.Duration // the length of the fault phase
	effects []effect      // of the actions
	invalid error         // an action does not fit the world

	skipsReady bool // the Setup has a Ready, which the run does without
}

// try runs an experiment.
func try(ctx context.Context, known []*runner.Scenario, e *Experiment) (*trial, error) {
	s, err := runner.Find(known, e.Scenario)
	if err != nil {
		return nil, err
	}
	if err := e.checkActions(); err != nil {
		return nil, err
	}
	t := &trial{Experiment: e, start: startOf(s), effects: make([]effect, len(e.Actions))}
	if e.Script != nil {
		t.script = &steer.Script{NoCheckQuorum: e.Script.NoCheckQuorum}
	}
	t.scenario = extended(s, t.prepare)
	config := e.config()
	config.Record = true
	if len(e.Actions) > 0 { // a fault of the user that exceeds a limit is refused, and not left out
		config.Plan, config.LimitPlan = t.withFaults(config.Plan), false
	}
	t.Result, err = t.scenario.RunIn(ctx, config, surroundings.Run{Script: t.script})
	if t.invalid != nil {
		return nil, t.invalid
	}
	return t, err
}

// prepare schedules the script and the actions in a world that has been built.
func (t *trial) prepare(w *sim.World, values runner.Values, setup *runner.Setup) {
	t.skipsReady = setup.Ready != nil
	setup.Ready = nil // a person decides when faults and requests come, at times of the run
	if t.span = setup.Span; values["span"] != "" {
		t.span = values.Duration("span")
	} else if t.span == 0 {
		t.span = 5 * time.Second // the default of a Setup
	}
	t.menu = newMenu(t.start, (*engine.World)(w), values, &setup.Workload)
	for i, a := range t.Actions {
		if time.Duration(a.At) >= t.span {
			t.invalid = fmt.Errorf("action %d: at: %v: want less than %v, when the faults end", i+1, a.At, t.span)
			return
		}
		t.scheduleMessage((*engine.World)(w), i)
	}
	if t.Script == nil {
		return
	}
	t.invalid = t.scheduleRequests()
	if latency := time.Duration(t.Script.Latency); latency > 0 {
		slow := network.Uniform(latency, latency*3/2)
		imposed := w.Network().Impose(network.Condition{Latency: &slow})
		w.At(t.span, func() { w.Network().Remove(imposed) })
	}
}

// checkActions finds what is wrong with the script and the actions in any world.
func (e *Experiment) checkActions() error {
	if e.Drawn && len(e.Actions) > 0 {
		return errors.New("a run with actions needs a plan: want drawn to be false")
	}
	for i, a := range e.Actions {
		if err := a.check(e.Script != nil); err != nil {
			return fmt.Errorf("action %d: %w", i+1, err)
		}
	}
	if e.Script == nil {
		return nil
	}
	if latency := time.Duration(e.Script.Latency); latency < 0 || latency > maxLatency {
		return fmt.Errorf("script: latency: %v: want 0s to %v", latency, maxLatency)
	}
	if slices.ContainsFunc(e.Script.Requests, func(a Action) bool { return a.Do != "request" || a.At < 0 }) {
		return errors.New("script: want only requests, at 0s or later")
	}
	return nil
}
