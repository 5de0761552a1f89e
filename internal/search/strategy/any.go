package strategy

import (
	"cmp"
	"iter"
	"slices"
	"strconv"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/choice"
)

// anyInput draws for each seed the parameters of the run, and either a profile or a plan of
// faults, from all that are allowed. Parameters that the hunt sets stay as they are.
type anyInput struct {
	hunt *Options
	seeds
}

func newAnyInput(h *Options) (Search, error) { return anyInput{h, seeds{h.Config, h.From}}, nil }

func (a anyInput) Generation() iter.Seq[runner.Config] {
	return func(yield func(runner.Config) bool) {
		for config := range a.seeds.Generation() {
			if !yield(a.draw(config)) {
				return
			}
		}
	}
}

// draw returns the configuration of one run.
func (a anyInput) draw(config runner.Config) runner.Config {
	for _, p := range a.hunt.Scenario.Parameters {
		if p.Default == "" && p.OneOf == nil {
			continue // a Setup decides this size, and nothing says which others its world can bear
		}
		if runner.IsDemand(p) {
			continue
		}
		value := anyValue(p, config.Seed)
		if p.ID == "faults" && !a.hunt.Scenario.General() {
			profile := faults.ProfileID(value)
			value = string(cmp.Or(withoutRequests[profile], profile))
		}
		config = withDefault(a.hunt.Scenario, config, p.ID, value)
	}
	d := choice.NewStream(choice.Seed(config.Seed), "any input", "plan")
	if _, set := a.hunt.Config.Parameters["faults"]; set || config.Plan != nil || d.N(2) == 0 {
		return config
	}
	if shape, ok := a.hunt.Scenario.Shape(config); ok {
		config.Plan, config.LimitPlan = faults.DrawAny(d, shape), true
	}
	return config
}

// withoutRequests has a substitute for each profile that draws kinds of fault as if Setup.With had them, such as write
// errors although the test excludes full disks. The substitutes keep to what the test has said. Without a
// database, the profile of that name stands for "connection".
var withoutRequests = map[faults.ProfileID]faults.ProfileID{
	faults.ProfileRecovery: faults.ProfileDisk, faults.ProfileConnection: faults.ProfileNetwork,
	faults.ProfileDatabase: faults.ProfileChaos,
}

// anyValue draws a value of a parameter. Values that make a run larger are at most eight
// times the default, so that most runs are short.
func anyValue(p runner.Parameter, seed uint64) string {
	const largest = 8
	d := choice.NewStream(choice.Seed(seed), "any input", p.ID)
	switch {
	case p.Int != nil:
		high := p.Int.Max
		if standard, err := strconv.Atoi(p.Default); err == nil && p.Size {
			high = min(high, largest*standard)
		}
		return strconv.FormatInt(faults.AnyInt(d, int64(p.Int.Min), int64(high)), 10)
	case p.Duration != nil:
		high := p.Duration.Max
		if standard, err := time.ParseDuration(p.Default); err == nil {
			high = min(high, largest*standard)
		}
		return time.Duration(faults.AnyInt(d, int64(p.Duration.Min), int64(high))).String()
	default:
		words := p.OneOf
		// Nothing says whether the world has programs, or allows clocks that stay wrong. The mix is made of the others.
		if p.ID == "faults" {
			left := []faults.ProfileID{
				faults.ProfileDeploy, faults.ProfileRestart, faults.ProfileClockStep, faults.ProfileCloud, faults.ProfileMix,
			}
			words = slices.DeleteFunc(slices.Clone(words),
				func(word string) bool { return slices.Contains(left, faults.ProfileID(word)) })
		}
		return words[d.N(uint64(len(words)))]
	}
}
