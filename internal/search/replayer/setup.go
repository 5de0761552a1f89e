package replayer

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
)

// A file keeps all parameters of its run, and its faults. But what a system has to survive is for today's Setup to say.

// withinSetup returns the saved run as today's Setup allows it, which is r itself if it allows all of it. First is any run of the
// file. RuledOut says which fault was left out, if one was.
func (r savedRun) withinSetup(how Options, first *runner.Result) (fitted savedRun, ruledOut string) {
	world := first
	if world.General() { // the parameters and faults of a bundled scenario are the user's choice
		return r, ""
	}
	other := *r.Repro
	stated := world.OwnValues()
	other.Parameters = r.todaysParameters(stated, how.Parameters)

	// A test with a plan of its own may have any fault in it.
	if how.HasPlan {
		return r.orElse(&other), ""
	}
	allowance := world.Allowance()
	refusal := func(e faults.Entry) error { return allowance.CheckEffects(faults.Plan{e}) }
	if stated["faults"] != r.Stated["faults"] && how.Parameters["faults"] == "" {
		id := cmp.Or(faults.ProfileID(stated["faults"]), faults.ProfileMix)
		profile, _ := faults.FindProfile(id)
		allowance = profile.Allowance(world.Shape())
		refusal = func(e faults.Entry) error {
			if string(id) != r.Parameters["faults"] && !mayDraw(allowance, e.Fault) {
				return fmt.Errorf("Setup.Faults is %q, which does not have the fault \"%v\"", id, e)
			}
			return allowance.CheckEffects(faults.Plan{e})
		}
		other.Parameters["faults"] = string(id)
	}

	allowed := func(plan faults.Plan) faults.Plan {
		return slices.DeleteFunc(append(faults.Plan{}, plan...), func(e faults.Entry) bool {
			err := refusal(e)
			if err != nil {
				ruledOut = cmp.Or(ruledOut, err.Error())
			}
			return err != nil
		})
	}
	other.Plan = allowed(r.Plan)
	if r.Listed != nil {
		other.Listed = new(*r.Listed)
		other.Listed.Plan = allowed(r.Listed.Plan)
	}
	if ruledOut != "" {
		return savedRun{&other}, ruledOut
	}
	return r.orElse(&other), ""
}

// orElse returns r if another repro has the same parameters, and otherwise that.
func (r savedRun) orElse(other *store.Repro) savedRun {
	if maps.Equal(other.Parameters, r.Parameters) {
		return r
	}
	return savedRun{other}
}

// todaysParameters returns those of the file with the bound and the clients that the Setup has stated since. Given are the
// parameters of today's search.
func (r savedRun) todaysParameters(stated, given runner.Values) runner.Values {
	parameters := runner.Values{}
	maps.Copy(parameters, r.Parameters)
	switch {
	case given["bound"] != "":
		parameters["bound"] = given["bound"]
	case stated["bound"] == r.Stated["bound"]:
	case stated["bound"] == "":
		delete(parameters, "bound")
	default:
		parameters["bound"] = stated["bound"]
	}

	// A system may need all its clients. The steps of the file need theirs, so there are never fewer.
	saved, _ := strconv.Atoi(r.Parameters["clients"]) // 0 if there is none
	today, _ := strconv.Atoi(stated["clients"])
	if saved > 0 && today > saved && stated["clients"] != r.Stated["clients"] {
		parameters["clients"] = stated["clients"]
	}
	return parameters
}

// mayDraw reports whether a profile has a fault, or one with the same effect. Shrinking aims faults in other ways.
func mayDraw(allowance faults.Allowance, fault faults.Fault) bool {
	effect := faults.KindOf(fault)
	switch f := fault.(type) {
	case faults.Place:
		effect = faultkind.ID(f.Then)
	case faults.Point:
		effect = faultkind.ID(f.Then)
	}
	return allowance.Allows(fault) || slices.Contains(allowance.Kinds(), effect)
}
