package playground

import (
	"maps"
	"slices"

	"seedbed.example/sim/history"
)

// corrected returns the experiment that differs from this one only in that it has no bug, or safe settings in place of
// weaker ones. It returns nil if the experiment is correct already.
func (t *trial) corrected() *Experiment {
	v := t.start.variantOf(t.Experiment)
	weaker := v != nil && v.mistake == "" && v.id != correctVariant
	if t.Mistake == "" && !weaker {
		return nil
	}
	e := t.planned(t.Result).clone()
	e.Mistake, e.Linearizable = "", false
	// A bug brings its own defaults, which must not leave with it.
	m, _ := t.scenario.Mistake(t.Mistake)
	for _, need := range m.Needs {
		e.Parameters[need.Parameter] = t.Values[need.Parameter]
	}
	if weaker {
		for name := range v.parameters {
			delete(e.Parameters, name)
		}
	}
	if v != nil && e.Script != nil {
		e.Script.ClaimOf = v.id
	}
	return e
}

// faulty is the reverse of [trial.corrected]. It returns nil for an experiment that did not come about in that way.
func (t *trial) faulty() *Experiment {
	v := t.correctedVariant()
	if v == nil {
		return nil
	}
	e := t.clone()
	e.Mistake, e.Linearizable, e.Script.ClaimOf = v.mistake, v.linearizable, ""
	maps.Copy(e.Parameters, v.parameters)
	return e
}

// correctedVariant returns the variant whose claim a correct experiment makes, or nil.
func (t *trial) correctedVariant() *variant {
	if t.Mistake != "" || t.Linearizable || t.Script == nil || t.Script.ClaimOf == correctVariant {
		return nil
	}
	i := slices.IndexFunc(t.start.variants, func(v variant) bool { return v.id == t.Script.ClaimOf })
	if i < 0 {
		return nil
	}
	return &t.start.variants[i]
}

// finalOperations returns those that the workload has added after the last request of the script and the actions.
func (t *trial) finalOperations() []history.Operation {
	if t.script == nil || !t.script.Followed {
		return nil
	}
	requested := 0
	for _, r := range t.script.Requests {
		if r.Begun && r.After < 0 { // it has not ended, so later operations may be its further tries
			return nil
		}
		requested = max(requested, r.After)
	}
	return t.World.History().Operations()[requested:]
}

// clone returns a copy whose parameters and script can be changed.
func (e *Experiment) clone() *Experiment {
	other := *e
	other.Parameters = make(map[string]string)
	maps.Copy(other.Parameters, e.Parameters)
	if e.Script != nil {
		script := *e.Script
		other.Script = &script
	}
	return &other
}
