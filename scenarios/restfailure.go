package scenarios

import (
	"context"
	"fmt"
	"sort"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/evidence"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/guest/surroundings"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// A restFailure is a run that has skipped its rest, and has not held. Further runs find out whether that counts.
type restFailure struct {
	*Scenario
	ctx    context.Context
	config Config
	around surroundings.Run
	hasty  *Result
}

// These are omissions.
const (
	notRested    = "what happens long after the clients have finished, since "
	thingsExpire = "whether things last for minutes, since some disappear even without a fault"
)

// resolve is the end of settleSkips.
func (f *restFailure) resolve() (*Result, surroundings.Run, error) {
	if !f.failsAtTheEnd(f.hasty) {
		return f.waitForIt()
	}
	// That mostly has nothing to do with the rest.
	prompt, around, err := f.withoutRest("")
	if err != nil || prompt.Verdict != checkers.Holds {
		return prompt, around, err
	}
	control, err := f.failedControl(f.hasty, f.around)
	switch {
	case err != nil:
		return nil, around, err
	case control == nil:
		return f.waitForIt()
	case f.hasty.rest.mayExpire:
		prompt.evidence.Omit(thingsExpire)
	case f.hasty.rest.thorough:
		return f.waitForAll()
	}
	return f.unrested(prompt), around, nil
}

// failsAtTheEnd reports whether a run has failed in the checks that follow its rest. A ready workload has made its own
// before the rest too, and has a control of its own.
func (f *restFailure) failsAtTheEnd(result *Result) bool {
	r, _ := runOf(result.World)
	return result.Verdict != checkers.Holds && result.rest.over && r.review == nil
}

// failedControl returns the same run without faults if that excuses a failure at the end, and otherwise nil. The test has not
// asked for minutes, in which things may expire.
func (f *restFailure) failedControl(failed *Result, around surroundings.Run) (*Result, error) {
	r, _ := runOf(failed.World)
	switch {
	case failed.rest.mayExpire: // perhaps at random times, so the control gets more of it
		around = f.around
		around.Rest = 4 * min(f.hasty.rest.length, sim.MaxTime/4)
		around.SeeksExpiry = true
	case r.setup.Rest > 0 || isInexcusable(failed):
		return nil, nil
	}
	control, err := f.try(faults.Plan{}, around)
	if err != nil || control.Verdict != checkers.Violated || isInexcusable(control) {
		return nil, err
	}
	return control, nil
}

// waitForIt makes the run again, and really waits for as long as it has needed to go wrong.
func (f *restFailure) waitForIt() (*Result, surroundings.Run, error) {
	length, err := f.shortestRest()
	if err != nil {
		return nil, f.around, err
	}
	result, around, err := f.wait(length, restEvents)
	switch {
	case err != nil || result.Verdict != checkers.Holds || result.rest.began == 0 || length >= f.hasty.rest.length:
		return result, around, err
	case f.hasty.rest.thorough && result.rest.lasted >= length:
		return f.waitForAll()
	}
	return f.unrested(result), around, nil
}

// waitForAll is for a service that fails when it skips time, as one does that checks its heartbeats. That would hide all
// that comes later in its rest. So some of its runs wait for the whole of that.
func (f *restFailure) waitForAll() (*Result, surroundings.Run, error) {
	result, around, err := f.wait(f.hasty.rest.length, patientEvents)
	if err != nil || result.Verdict != checkers.Violated || !f.failsAtTheEnd(result) {
		return result, around, err
	}
	control, err := f.failedControl(result, around)
	if err != nil || control == nil {
		return result, around, err
	}
	if result.rest.mayExpire {
		return f.withoutRest(thingsExpire)
	}
	result, around, err = f.withoutRest(fmt.Sprintf(notRested+"the check %q fails then even without a fault. "+
		"If that is a bug, set Setup.Rest to any length, which makes it count", result.Violations[0].Checker))
	if err == nil {
		result.excuse = fmt.Sprintf("seed %d has had no rest. %s", f.config.Seed, accountOf(control))
	}
	return result, around, err
}

// wait makes the run with a rest that skips no time, and that ends early if it has so many events.
func (f *restFailure) wait(length time.Duration, events uint64) (*Result, surroundings.Run, error) {
	around := f.around
	around.Patient, around.Rest, around.RestEvents = true, length, events
	result, around, err := f.settleBuilds(f.ctx, f.config, around)
	switch {
	case err != nil || result.rest.began == 0:
	case result.Verdict == checkers.Unknown: // as when a nightly job starts a child process
		return f.withoutRest(notRested + "the verdict is unknown then: " + redact.Text(prose.FirstLines(result.Reason, 1)))
	case result.Verdict != checkers.Holds:
	case result.rest.lasted < length:
		result.evidence.Omit(notRested + "a run fails if it skips that time, and the servers are too busy to wait for it. " +
			"Shorten their leases and retries in the test, and Setup.Rest")
		f.unrested(result)
	case length >= f.hasty.rest.length:
		result.evidence.AddItem(evidence.Item{What: evidence.Rested(f.hasty.rest.length), Count: 1})
	}
	return result, around, err
}

// unrested returns a result that has not had its whole rest. The summary of the search counts the others, even if there are none.
func (f *restFailure) unrested(result *Result) *Result {
	result.evidence.AddItem(evidence.Item{What: evidence.Rested(f.hasty.rest.length)})
	return result
}

// withoutRest makes the run without a rest, and adds an omission unless that is "".
func (f *restFailure) withoutRest(omission string) (*Result, surroundings.Run, error) {
	around := f.around
	around.Rest = noRest
	result, around, err := f.settleSkips(f.ctx, f.config, around)
	if err == nil && omission != "" {
		f.unrested(result).evidence.Omit(omission)
	}
	return result, around, err
}

// shortestRest returns how much of its rest the run needs to go wrong. Waiting is costly, and skipping is not.
func (f *restFailure) shortestRest() (length time.Duration, err error) {
	const shortest = 2 * time.Second
	if !f.hasty.rest.over { // it has not come to the checks at the end, and will stop by itself
		return f.hasty.rest.lasted.Truncate(time.Second) + shortest, nil
	}
	lengths := growing(2*shortest, 2, f.hasty.rest.length)
	goesWrong := func(i int) bool {
		if err != nil {
			return true
		}
		var result *Result
		around := f.around
		around.Rest = lengths[i]
		result, err = f.try(f.config.Plan, around)
		return err != nil || result.Verdict != checkers.Holds
	}
	first := sort.Search(len(lengths)-1, goesWrong)
	return lengths[first], err
}

// try makes a run that nobody will read, and so takes all shortcuts.
func (f *restFailure) try(plan faults.Plan, around surroundings.Run) (*Result, error) {
	config := f.config
	config.Plan = plan
	config.Record, config.Calls, config.Decisions = false, false, nil
	around.AllVariables, around.Processes.New = false, false
	return f.settle(f.ctx, config, around)
}
